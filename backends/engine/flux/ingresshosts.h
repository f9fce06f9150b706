// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QMap>

namespace castello {

/// One host that Traefik is to serve.
struct IngressHost
{
    QString path; ///< the first
    /// Why one of its paths leads to no pod, translated; empty = all do. A request would not tell:
    /// without the Service Traefik says 404, as a healthy application may.
    QString fault {};
};

/// By host. Not those of another controller or of cert-manager's solvers, and no wildcard.
[[nodiscard]] QMap<QString, IngressHost> ingressHosts(const QList<QJsonObject> &ingresses,
    const QList<QJsonObject> &services,
    const QList<QJsonObject> &endpointSlices,
    bool allowsExternalNames = false);

} // namespace castello
