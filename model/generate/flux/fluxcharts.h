// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/fluxcomponents.h"

/// The castle's `charts`.

namespace castello {

[[nodiscard]] QString namespaceOfChart(const Castle &castle, const QString &key);

/// Their keys, each after those that it waits for. Without those that wait for each other, or for
/// such a one.
[[nodiscard]] QStringList chartsInOrder(const Castle &castle);

/// Namespace, source and release. Claims that the chart makes outlive it.
[[nodiscard]] QList<YamlValue> chartObjects(const Castle &castle, const QString &key);

} // namespace castello
