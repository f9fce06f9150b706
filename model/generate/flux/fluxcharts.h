// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/fluxcomponents.h"
#include "model/secrets/secret.h"

/// The castle's `charts`.

namespace castello {

[[nodiscard]] QString namespaceOfChart(const Castle &castle, const QString &key);

/// Their keys, each after those that it waits for. Without those that wait for each other, or for
/// such a one.
[[nodiscard]] QStringList chartsInOrder(const Castle &castle);

/// Namespace, source and release. Claims that the chart makes outlive it.
[[nodiscard]] QList<YamlValue> chartObjects(const Castle &castle, const QString &key);

/// The chart that creates the namespace of this chart: of those that share it, the first to be
/// installed.
[[nodiscard]] QString namespaceOwner(const Castle &castle, const QString &key);

/// Whether Flux gets a login for the chart's repository, which needs the cluster's SOPS key.
[[nodiscard]] bool hasChartLogin(const Castle &castle, const QString &key);
[[nodiscard]] QString chartLoginFile(const Castle &castle, const QString &key);
/// The Secret for `USER:PASSWORD`, not yet encrypted.
[[nodiscard]] YamlValue chartLoginSecret(
    const Castle &castle, const QString &key, const Secret &login);

} // namespace castello
