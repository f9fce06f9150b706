// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/flux/fluxrequests.h"

namespace castello {

/// What came of asking for each host of a cluster's Ingresses.
struct WebsiteAnswers
{
    QString ingress; ///< the name or address that was dialled; empty = Traefik has none
    QStringList answering {};
    /// Their pods are ready and Traefik was reached, with a certificate that this computer does not
    /// trust: nothing was sent.
    QStringList untrusted {};
    QStringList failing {}; ///< each with its reason
    /// The hosts of HTTPRoutes and IngressRoutes, and the wildcard hosts of Ingresses.
    QStringList unchecked {};
    QString detail {}; ///< why the last of those that gave no answer gave none
};

/// Sees that each host leads to ready pods (ingresshosts.h), and sends it `HEAD` by HTTPS through
/// the provider's balancer or Traefik's address, wherever its name leads; until none is failing or
/// ten minutes are over. Without Traefik nobody is asked.
/// Precondition: hasAccess. Errors: those of the Kubernetes API; Cancelled.
[[nodiscard]] Async<WebsiteAnswers> awaitWebsites(
    ClusterPointer cluster, steps::Say say, std::stop_token stop);

} // namespace castello
