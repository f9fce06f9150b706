// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/engine/volumes/replicaobserver.h"

#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

Async<ObservedReplicas> askForReplicas(ClusterPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::open(cluster, {}, stop));
    CASTELLO_CO_TRY(volumes, access.objects.list(longhornRef(u"Volume"_s), stop));
    CASTELLO_CO_TRY(replicas, access.objects.list(longhornRef(u"Replica"_s), stop));
    CASTELLO_CO_TRY(longhornNodes, access.objects.list(longhornRef(u"Node"_s), stop));
    QMap<QString, QDateTime> vms;
    for (const ObservedVm &vm : std::as_const(cluster->vms)) {
        if (vm.claim) {
            vms.insert(vm.claim->machineName, vm.claim->bornAt.value_or(QDateTime()));
        }
    }
    const LonghornObjects objects {volumes, replicas, longhornNodes};
    co_return readReplicas(objects, vms, cluster->now());
}

Async<ObservedReplicas> lookAtReplicas(VolumeAccess access)
{
    return steps::persist<ObservedReplicas>(
        access.cluster,
        [access] { return askForReplicas(access.cluster, access.stop); },
        access.stop);
}

Async<void> observeReplicas(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    const bool mayHaveData = std::ranges::any_of(std::as_const(cluster->vms),
        [](const ObservedVm &vm) { return vm.claim && !vm.claim->configDigest.isEmpty(); });
    if (!cluster->castle.components.longhorn || !mayHaveData) {
        co_return {};
    }
    world->replicas = {.isUnknown = true};
    constexpr int kAttempts = 2; // one lost answer is no reason to plan without Longhorn
    for (int i = 0; i < kAttempts && world->isKubernetesReachable && world->replicas.isUnknown;
        ++i) {
        world->replicas = (co_await askForReplicas(cluster, stop)).value_or(world->replicas);
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    co_return {};
}

} // namespace castello
