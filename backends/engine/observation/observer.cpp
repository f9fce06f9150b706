// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/observation/observer.h"

#include "backends/engine/core/site.h"
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/machines/cutoffhosts.h"
#include "backends/engine/machines/machineobserver.h"
#include "backends/engine/secrets/ownfiles.h"
#include "backends/engine/secrets/rekey.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/plan/ownership.h"

#include <algorithm>

namespace castello {

Async<ClusterPointer> observe(
    SitePointer site, std::optional<ObservedWorld> before, std::stop_token stop)
{
    CASTELLO_CO_TRY(world, observeProviders(site, before, stop));
    if (before) {
        world.templates = before->templates;
        world.images = before->images;
        world.imagePaths = before->imagePaths;
    }
    const auto cluster = std::make_shared<Cluster>(site, world);
    CASTELLO_CO_TRY(hasAccess, loadAccess(site, stop));
    world.areSecretsShared = areSecretsShared(*site);
    if (hasAccess && !cluster->vms.isEmpty()) {
        CASTELLO_CO_CHECK(observeMachines(cluster, &world, stop));
        if (world.isBootstrapped) {
            rememberOwnBundle(*site);
            CASTELLO_CO_CHECK(observeKubernetes(cluster, &world, stop));
        }
    }
    CASTELLO_CO_CHECK(observeCutOffHosts(cluster, &world, stop));
    if (site->workloads) {
        world.gitOps = before && before->gitOps ? *before->gitOps : ObservedGitOps();
        CASTELLO_CO_CHECK(
            observeFluxParts(cluster, world.isKubernetesReachable, &*world.gitOps, stop));
    }
    if (world.vms != cluster->world.vms) { // by what their machines said
        cluster->ownership = classifyOwnership(site->castleId, site->castle.name, world.vms);
    }
    cluster->world = world;
    co_return cluster;
}

} // namespace castello
