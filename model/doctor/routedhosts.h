// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QStringList>

namespace castello {

/// The host names of an Ingress, an HTTPRoute or a Traefik IngressRoute, as printable texts. A rule
/// without a host name gives `*`. Any other object has none.
[[nodiscard]] QStringList routedHosts(const QJsonObject &object);

} // namespace castello
