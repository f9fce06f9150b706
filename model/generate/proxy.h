// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

#include <QMap>

namespace castello {

/// `http_proxy`, `https_proxy` and `no_proxy`; empty without `cluster.proxy`. The castle's networks
/// and everything inside the cluster are reached directly.
[[nodiscard]] QMap<QString, QString> proxyEnvironment(const Castle &castle);

/// The same as the items of a container's `env`.
[[nodiscard]] QList<YamlValue> proxyVariables(const Castle &castle);

} // namespace castello
