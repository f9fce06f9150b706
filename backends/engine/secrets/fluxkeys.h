// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "backends/kubernetes/kubernetesobjects.h"
#include "model/castle/castle.h"

#include <QJsonObject>

/// What Flux gets of us so that it can read the workloads repository, and nothing else. Each key
/// lies as an encrypted Kubernetes Secret beside the castle's other secrets, below `bootstrap/`:
/// `sops -d FILE | kubectl apply -f -` plants it by hand.

namespace castello {

struct FluxKeys
{
    QList<QJsonObject> secrets; ///< to be applied as they are; never to be shown
    /// What the repository's server must know so that the cluster may read; empty = anybody may.
    QByteArray deployKey;
    Secret privateDeployKey {};
};

/// The files of the keys that the castle needs, from its folder.
[[nodiscard]] QStringList fluxKeyFiles(const Castle &castle);

/// The Secret on the cluster by which Flux reads the repository.
[[nodiscard]] KubernetesRef deployKeySecret();

/// Reads the keys. Without a deploy key it takes the one that the cluster has already (`planted`,
/// which may be empty), for its server knows that; and else makes one. Errors: NotFound when the
/// castle names a cluster identity that is not here; those of encryptionOf and the files.
[[nodiscard]] Async<FluxKeys> ensureFluxKeys(
    SitePointer site, QJsonObject planted, std::stop_token stop);

/// The age recipient of the identity that the cluster gets, which is made when there is none: what
/// `secrets.cluster` of the castle must say. Errors: as above.
[[nodiscard]] Async<QString> ensureClusterIdentity(SitePointer site, std::stop_token stop);

} // namespace castello
