// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/doctor/fluxdoctor.h"
#include "model/doctor/fluxorder.h"

namespace castello {

/// At the unit's own manifest.
[[nodiscard]] FluxFinding findingAbout(const QList<FluxUnit> &units,
    qsizetype unit,
    Severity severity,
    const char *rule,
    const QString &summary,
    const QString &remedy);

/// Paths that lead nowhere, files that are no YAML or that nobody decrypts, dependencies that are
/// not there.
[[nodiscard]] QList<FluxFinding> checkReferences(const QList<FluxUnit> &units);

[[nodiscard]] QList<FluxFinding> checkCycles(
    const QList<FluxUnit> &units, const FluxOrdering &order);

/// Custom resources that may be applied before their definitions are there, or their webhook
/// answers. Precondition: no cycles.
[[nodiscard]] QList<FluxFinding> checkDefinitions(
    const QList<FluxUnit> &units, const FluxOrdering &order, const QStringList &preinstalledGroups);

} // namespace castello
