// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/upgrade/upgradewaits.h"

#include "backends/engine/volumes/longhorn.h"
#include "model/base/text.h"
#include "model/plan/diagnosis.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::minutes kRebuildPatience {30};

Async<QString> findUnhealthy(
    ClusterPointer cluster, KubernetesClient kubernetes, std::stop_token stop)
{
    CASTELLO_CO_TRY(all, kubernetes.kubernetesNodes(stop));
    for (const Machine &machine : std::as_const(cluster->machines)) {
        const auto own = std::ranges::find(all, machine.name, &KubernetesNode::name);
        if (own == all.end() || !own->isReady) {
            co_return Text::tr("waiting for %1 to be Ready").arg(machine.name);
        }
    }
    for (const Machine &machine : cluster->controlPlanes()) {
        CASTELLO_CO_TRY(
            isHealthy, cluster->runningTalos(machine)->isServiceHealthy(u"etcd"_s, stop));
        if (!isHealthy) {
            co_return Text::tr("waiting for etcd to be healthy on %1").arg(machine.name);
        }
        CASTELLO_CO_TRY(stage, cluster->runningTalos(machine)->stage(stop));
        if (!stage.isReady) {
            co_return withTalosWords(
                Text::tr("waiting for %1 to be Ready").arg(machine.name), stage.unmetConditions);
        }
    }
    CASTELLO_CO_TRY(volumes, volumesLackingReplicas(kubernetes.objects(), stop));
    co_return volumes.isEmpty()
        ? QString()
        : Text::tr("waiting for Longhorn to rebuild the replicas of %1").arg(volumes.join(u", "));
}

} // namespace

Remedy checkHealthAndDeploy(const Cluster &cluster)
{
    return {Text::tr("Fix the cause of this error and deploy again. To find the cause, run"),
        cluster.suggest(Suggestion::Health)};
}

Async<void> awaitHealthyCluster(ClusterPointer cluster, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const LookForObstacle look = [=] { return findUnhealthy(cluster, *kubernetes, stop); };
    co_return co_await awaitNoObstacle(cluster,
        look,
        kRebuildPatience,
        Note(Text::tr("the upgrade continues only in a healthy cluster, and timed out %1"),
            checkHealthAndDeploy(*cluster)),
        context,
        stop);
}

Async<UpgradeMark> readUpgradeMark(ClusterPointer cluster, QString machine, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const std::function read = [=] { return kubernetes->kubernetesNode(machine, stop); };
    CASTELLO_CO_TRY(own, persist<std::optional<KubernetesNode>>(cluster, read, stop));
    co_return UpgradeMark::parse(own.value_or(KubernetesNode()).upgradeMark);
}

Async<void> writeUpgradeMark(
    ClusterPointer cluster, QString machine, UpgradeMark mark, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const std::function write
        = [=] { return kubernetes->markUpgrade(machine, mark.toString(), stop); };
    co_return co_await persist<void>(cluster, write, stop);
}

} // namespace castello::steps
