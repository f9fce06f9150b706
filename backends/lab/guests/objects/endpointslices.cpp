// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/endpointslices.h"

#include <QJsonArray>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kServiceName = u"kubernetes.io/service-name"_s;

ObjectKey sliceOf(const ObjectKey &service)
{
    return {
        u"discovery.k8s.io/v1"_s, u"EndpointSlice"_s, service.space, service.name + u"-4xq7z"_s};
}

QJsonArray selectedPods(const ObjectStore &objects,
    const KubernetesCluster &kubernetes,
    const QString &space,
    const QJsonObject &selector)
{
    QJsonArray endpoints;
    for (const QJsonObject &deployment : objects.list(u"apps/v1"_s, u"Deployment"_s, space)) {
        const QJsonValue labels = deployment[u"spec"][u"template"][u"metadata"][u"labels"];
        if (std::ranges::any_of(selector.keys(),
                [&](const QString &key) { return labels[key] != selector[key]; })) {
            continue;
        }
        const QString app = keyOf(deployment).name;
        for (const Pod &pod : kubernetes.pods()) {
            if (pod.app == app && pod.space == space && !pod.kubernetesNode.isEmpty()) {
                endpoints.append(
                    QJsonObject {{u"conditions"_s, QJsonObject {{u"ready"_s, pod.isReady}}},
                        {u"nodeName"_s, pod.kubernetesNode}});
            }
        }
    }
    return endpoints;
}

} // namespace

void keepEndpointSlices(
    ObjectStore &objects, const KubernetesCluster &kubernetes, Scheduler::Time now)
{
    QList<ObjectKey> kept;
    for (const QJsonObject &service : objects.list(u"v1"_s, u"Service"_s)) {
        const QJsonObject selector = service[u"spec"][u"selector"].toObject();
        if (selector.isEmpty()) {
            continue;
        }
        const ObjectKey key = keyOf(service);
        const QJsonArray endpoints = selectedPods(objects, kubernetes, key.space, selector);
        kept.append(sliceOf(key));
        if (const QJsonObject *known = objects.find(kept.last());
            !known || known->value(u"endpoints") != endpoints) {
            const QJsonObject metadata {{u"labels"_s, QJsonObject {{kServiceName, key.name}}}};
            (void)objects.apply(
                objectOf(kept.last(), {{u"metadata"_s, metadata}, {u"endpoints"_s, endpoints}}),
                u"kube-controller-manager"_s,
                true,
                now);
        }
    }
    for (const QJsonObject &slice : objects.list(u"discovery.k8s.io/v1"_s, u"EndpointSlice"_s)) {
        if (const ObjectKey key = keyOf(slice);
            key.name.endsWith(sliceOf({}).name) && !kept.contains(key)) {
            objects.remove(key);
        }
    }
}

bool hasReadyEndpoint(const ObjectStore &objects, const ObjectKey &service)
{
    const QJsonObject *slice = objects.find(sliceOf(service));
    return slice != nullptr
        && std::ranges::any_of(slice->value(u"endpoints").toArray(),
            [](const QJsonValue &it) { return it[u"conditions"][u"ready"].toBool(); });
}

} // namespace castello::lab
