// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/upgrade/upgradeobserver.h"

#include "model/plan/upgraderoute.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Every version that is served lists every object; by which one it was written its managers say.
bool isWrittenBy(const QJsonObject &object, const RemovedApi &api)
{
    return api.successor.isEmpty()
        || std::ranges::any_of(
            object[u"metadata"][u"managedFields"].toArray(), [&api](const QJsonValue &entry) {
                return entry[u"apiVersion"] == api.apiVersion
                    && !entry[u"manager"].toString().contains(
                        QRegularExpression(u"^(kube-|api-priority)"_s));
            });
}

Async<QList<RemovedApiUse>> findInCluster(
    KubernetesObjects objects, QList<RemovedApi> apis, std::stop_token stop)
{
    QList<RemovedApiUse> uses;
    for (const RemovedApi &api : std::as_const(apis)) {
        const KubernetesRef kind {api.apiVersion, api.kind};
        CASTELLO_CO_TRY(found, objects.list(kind, stop));
        for (const QJsonObject &object : std::as_const(found)) {
            if (const KubernetesRef ref = refOf(object); isWrittenBy(object, api)) {
                uses.append({api, ref.space.isEmpty() ? ref.name : ref.space + u'/' + ref.name});
            }
        }
    }
    co_return uses;
}

} // namespace

Async<void> observeUpgrade(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    for (const Machine &machine : std::as_const(cluster->machines)) {
        const ObservedMachine seen = world->machines.value(machine.id);
        if (!seen.upgrade.bootId.isEmpty() && seen.stage == ObservedMachine::Stage::Running) {
            const auto boot = co_await cluster->runningTalos(machine)->bootId(stop);
            world->machines[machine.id].bootId = boot.value_or(QString());
        }
    }
    const QList<RemovedApi> apis = apisRemovedBetween(
        livingKubernetes(cluster->castle, *world), cluster->castle.versions.kubernetes);
    if (apis.isEmpty() || !world->isKubernetesReachable) {
        co_return {};
    }
    CASTELLO_CO_TRY(uses, findInCluster(cluster->kubernetes()->objects(), apis, stop));
    world->removedApis = uses;
    co_return {};
}

} // namespace castello
