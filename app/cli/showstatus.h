// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "backends/engine/core/cluster.h"
#include "backends/opening/target.h"
#include "model/health/publishing.h"

#include <QJsonArray>

namespace castello::cli {

/// One line a machine: those that the castle asks for, then ours that it does not, then what is in
/// dispute.
void showStatus(const Console &console,
    const Cluster &cluster,
    const Target &target,
    const QList<Publishing> &publishing = {});

/// What Flux has brought about, a line each; returns the same for --json.
QJsonArray showFluxParts(const Console &console, const QList<ObservedKustomization> &parts);

} // namespace castello::cli
