// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/guestpark.h"
#include "backends/lab/guests/resources/families.h"
#include "model/yaml/yamlreader.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

bool isMemberOf(const TalosMachine &machine, const ClusterIdentity &identity)
{
    return machine.stage() == TalosMachine::Stage::Running && machine.address()
        && machine.disk().config->identity == identity;
}

} // namespace

// Of each no more than shows that it was applied. Source: Talos v1.14 controllers/k8s/manifest.go.
QList<TalosResource> manifests(const ResourceView &view)
{
    QList<TalosResource> list;
    const auto add = [&list](const QString &id, const QString &objects) {
        list.append({u"controlplane"_s,
            u"Manifests.kubernetes.talos.dev"_s,
            id,
            readYamlDocuments(objects.toUtf8())->first()});
    };
    const QString configMap
        = u"[{apiVersion: v1, kind: ConfigMap, metadata: {name: %1, namespace: kube-system}, data: {talos: %2}}]"_s;
    if (!view.machine.isControlPlane()) {
        return list;
    }
    if (const QString proxy = view.machine.disk().config->images.value(u"kube-proxy"_s);
        !proxy.isEmpty()) {
        add(u"10-kube-proxy"_s,
            u"[{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: kube-proxy, namespace: "
            u"kube-system}, "
            "spec: {template: {spec: {containers: [{name: kube-proxy, image: '%1'}]}}}}]"_s.arg(
                proxy));
    }
    add(u"11-core-dns"_s, configMap.arg(u"coredns"_s, view.machine.image().version));
    add(u"99-inline"_s, configMap.arg(u"inline"_s, view.machine.image().version));
    return list;
}

QList<TalosResource> members(const ResourceView &view)
{
    QList<TalosResource> list;
    if (view.machine.stage() != TalosMachine::Stage::Running) {
        return list;
    }
    for (const auto &[vmid, other] : view.park.machines()) {
        if (!isMemberOf(*other, view.machine.disk().config->identity)) {
            continue;
        }
        list.append({u"cluster"_s,
            u"Members.cluster.talos.dev"_s,
            other->hostname(),
            YamlValue::mapping({{u"nodeId"_s, other->hardware().smbiosUuid.toString(QUuid::Id128)},
                {u"addresses"_s, YamlValue::sequence({other->address()->toString()})},
                {u"hostname"_s, other->hostname()},
                {u"machineType"_s, other->isControlPlane() ? u"controlplane"_s : u"worker"_s},
                {u"operatingSystem"_s, u"Talos (%1)"_s.arg(other->image().version)}})});
    }
    return list;
}

QList<TalosResource> etcdMembers(const ResourceView &view)
{
    const MachineDisk &disk = view.machine.disk();
    if (!disk.cluster || !disk.cluster->etcd.find(disk.etcdMember)) {
        return {};
    }
    return {{u"etcd"_s,
        u"EtcdMembers.etcd.talos.dev"_s,
        u"local"_s,
        YamlValue::mapping({{u"memberId"_s, QString::number(disk.etcdMember, 16)}})}};
}

QList<TalosResource> kubernetesStatuses(const ResourceView &view)
{
    const TalosCluster *cluster = view.machine.cluster(view.park);
    const KubernetesNode *object
        = cluster ? cluster->kubernetes.findNode(view.machine.hostname()) : nullptr;
    if (!object) {
        return {};
    }
    return {{u"k8s"_s,
        u"NodeStatuses.kubernetes.talos.dev"_s,
        object->info.name,
        YamlValue::mapping({{u"nodename"_s, object->info.name},
            {u"nodeReady"_s, object->ready == KubernetesNode::Ready::Yes},
            {u"unschedulable"_s, object->isUnschedulable}})}};
}

} // namespace castello::lab
