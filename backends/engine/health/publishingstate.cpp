// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/publishingstate.h"

#include "backends/engine/core/site.h"
#include "backends/kubernetes/kubernetesstreams.h"
#include "model/generate/flux/imageupdates.h"

namespace castello {

Async<QList<Publishing>> observePublishing(ClusterPointer cluster, std::stop_token stop)
{
    if (!followsImages(cluster->castle) || !cluster->world.isKubernetesReachable) {
        co_return QList<Publishing>();
    }
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    ObservedCastle seen {cluster->castle};
    const QList kinds {Watched::Pods,
        Watched::ImageRepositories,
        Watched::ImagePolicies,
        Watched::ImageAutomations};
    for (const Watched kind : kinds) {
        const auto list = co_await listWatched(kubernetes->route(), kind, stop);
        if (list) {
            seen.objects.insert(kind, list->objects);
        } else if (list.error().code != ErrorCode::NotFound) { // else Flux is not installed yet
            co_return std::unexpected(list.error());
        }
    }
    QList<Publishing> all = publishingOf(seen);
    for (Publishing &publishing : all) {
        if (auto &command = publishing.health.diagnosis.remedy.command) {
            command->scope = cluster->site->scope;
        }
    }
    co_return all;
}

} // namespace castello
