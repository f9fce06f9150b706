// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/kubernetesobjects.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QSet>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kSystem = u"kube-system"_s;

QJsonArray conditionsOf(const KubernetesNode &object)
{
    using Ready = KubernetesNode::Ready;
    QJsonArray conditions;
    const auto add = [&](const QString &type,
                         bool holds,
                         const QString &reason,
                         const QString &message,
                         Scheduler::Time since) {
        const bool isKnown = object.ready != Ready::Unknown;
        conditions.append(QJsonObject {{u"type"_s, type},
            {u"status"_s,
                !isKnown    ? u"Unknown"_s
                    : holds ? u"True"_s
                            : u"False"_s},
            {u"reason"_s, isKnown ? reason : u"NodeStatusUnknown"_s},
            {u"message"_s, isKnown ? message : u"Kubelet stopped posting node status."_s},
            {u"lastTransitionTime"_s, timeText(since)},
            {u"lastHeartbeatTime"_s, timeText(since)}}); // it beats in a Lease
    };
    const bool isFull = object.diskPressure.isOn();
    const bool isReady = object.ready == Ready::Yes;
    add(u"MemoryPressure"_s,
        false,
        u"KubeletHasSufficientMemory"_s,
        u"kubelet has sufficient memory available"_s,
        object.readySince);
    add(u"DiskPressure"_s,
        isFull,
        isFull ? u"KubeletHasDiskPressure"_s : u"KubeletHasNoDiskPressure"_s,
        isFull ? u"kubelet has disk pressure"_s : u"kubelet has no disk pressure"_s,
        std::max(object.diskPressureSince, object.readySince));
    add(u"Ready"_s,
        isReady,
        isReady ? u"KubeletReady"_s : u"KubeletNotReady"_s,
        isReady ? u"kubelet is posting ready status"_s : u"container runtime network not ready"_s,
        object.readySince);
    return conditions;
}

/// Source: the messages of kubelet 1.34. Why a pull failed stands only in its event.
QJsonObject containerStatusOf(const Pod &pod)
{
    if (pod.cannotMount) { // only its events say why
        return {{u"name"_s, pod.container},
            {u"image"_s, pod.image},
            {u"ready"_s, false},
            {u"state"_s,
                QJsonObject {{u"waiting"_s, QJsonObject {{u"reason"_s, u"ContainerCreating"_s}}}}}};
    }
    const bool runs = pod.failure == Pod::Failure::None;
    const bool isMissing = pod.failure == Pod::Failure::MissingImage;
    const QJsonObject waiting {
        {u"reason"_s, isMissing ? u"ImagePullBackOff"_s : u"CrashLoopBackOff"_s},
        {u"message"_s,
            isMissing ? u"Back-off pulling image \"%1\""_s.arg(pod.image)
                      : u"back-off 10s restarting failed container=%1 pod=%2_%3(%4)"_s.arg(
                            pod.container, pod.name, pod.space, pod.uid)}};
    return {{u"name"_s, pod.container},
        {u"image"_s, pod.image},
        {u"ready"_s, runs},
        {u"restartCount"_s, pod.failure == Pod::Failure::Crashing ? 1 : 0},
        {u"state"_s,
            runs ? QJsonObject {{u"running"_s,
                       QJsonObject {{u"startedAt"_s, timeText(pod.created)}}}}
                 : QJsonObject {{u"waiting"_s, waiting}}}};
}

QJsonArray taintsOf(const KubernetesNode &object)
{
    QJsonArray taints;
    const auto add = [&taints](const QString &key, const QString &effect) {
        taints.append(QJsonObject {{u"key"_s, key}, {u"effect"_s, effect}});
    };
    if (object.info.isControlPlane) {
        add(u"node-role.kubernetes.io/control-plane"_s, u"NoSchedule"_s);
    }
    if (object.isUnschedulable) {
        add(u"node.kubernetes.io/unschedulable"_s, u"NoSchedule"_s);
    }
    if (object.isOutOfService) {
        add(u"node.kubernetes.io/out-of-service"_s, u"NoExecute"_s);
    }
    if (object.ready == KubernetesNode::Ready::No) {
        add(u"node.kubernetes.io/not-ready"_s, u"NoSchedule"_s);
    } else if (object.ready == KubernetesNode::Ready::Unknown) {
        add(u"node.kubernetes.io/unreachable"_s, u"NoSchedule"_s);
        add(u"node.kubernetes.io/unreachable"_s, u"NoExecute"_s);
    }
    return taints;
}

QJsonObject metadata(
    const QString &name, const QString &uid, quint64 resourceVersion, Scheduler::Time created)
{
    return {{u"name"_s, name},
        {u"uid"_s, uid},
        {u"resourceVersion"_s, QString::number(resourceVersion)},
        {u"creationTimestamp"_s, timeText(created)}};
}

QString daemonSetUid(const QString &name)
{
    return QUuid::createUuidV5(QUuid(), name).toString(QUuid::WithoutBraces);
}

QJsonObject ownerOf(const Pod &pod, const KubernetesCluster &cluster)
{
    QJsonObject owner {
        {u"apiVersion"_s, u"apps/v1"_s}, {u"controller"_s, true}, {u"blockOwnerDeletion"_s, true}};
    switch (pod.owner) {
    case Pod::Owner::DaemonSet:
        owner[u"kind"] = u"DaemonSet"_s;
        owner[u"name"] = pod.app;
        owner[u"uid"] = daemonSetUid(pod.app);
        break;
    case Pod::Owner::ReplicaSet:
        owner[u"kind"] = u"ReplicaSet"_s;
        owner[u"name"] = pod.name.section(u'-', 0, -2);
        owner[u"uid"] = daemonSetUid(pod.app);
        break;
    case Pod::Owner::Machine: {
        const KubernetesNode *object = cluster.findNode(pod.kubernetesNode);
        owner[u"apiVersion"] = u"v1"_s;
        owner[u"kind"] = u"Node"_s;
        owner[u"name"] = pod.kubernetesNode;
        owner[u"uid"] = object ? object->uid : QString();
        break;
    }
    }
    return owner;
}

} // namespace

QJsonObject toJson(const KubernetesNode &object)
{
    const KubernetesNodeInfo &info = object.info;
    QJsonObject meta = metadata(info.name, object.uid, object.resourceVersion, object.created);
    QJsonObject labels {{u"kubernetes.io/hostname"_s, info.name},
        {u"kubernetes.io/os"_s, u"linux"_s},
        {u"kubernetes.io/arch"_s, u"amd64"_s}};
    if (info.isControlPlane) {
        labels[u"node-role.kubernetes.io/control-plane"] = u""_s;
    }
    for (const auto &[name, value] : info.labels.asKeyValueRange()) {
        labels[name] = value;
    }
    meta[u"labels"] = labels;
    QJsonObject annotations;
    for (const auto &[key, value] : object.annotations.asKeyValueRange()) {
        annotations[key] = value;
    }
    if (!annotations.isEmpty()) {
        meta[u"annotations"] = annotations;
    }
    QJsonObject spec;
    if (const QJsonArray taints = taintsOf(object); !taints.isEmpty()) {
        spec[u"taints"] = taints;
    }
    if (object.isUnschedulable) {
        spec[u"unschedulable"] = true;
    }
    const QJsonObject capacity {{u"cpu"_s, QString::number(info.cores)},
        {u"memory"_s, QString::number(info.memory.count * 1024) + u"Ki"_s},
        {u"pods"_s, u"110"_s}};
    const QJsonArray addresses {
        QJsonObject {{u"type"_s, u"InternalIP"_s}, {u"address"_s, info.address.toString()}},
        QJsonObject {{u"type"_s, u"Hostname"_s}, {u"address"_s, info.name}}};
    const QJsonObject nodeInfo {{u"kubeletVersion"_s, info.kubeletVersion},
        {u"osImage"_s, info.osImage},
        {u"operatingSystem"_s, u"linux"_s},
        {u"architecture"_s, u"amd64"_s},
        {u"systemUUID"_s, info.systemUuid},
        {u"machineID"_s, QString(info.systemUuid).remove(u'-')},
        {u"containerRuntimeVersion"_s, u"containerd://2.1.4"_s},
        {u"kernelVersion"_s, u"6.18.5-talos"_s}};
    return {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Node"_s},
        {u"metadata"_s, meta},
        {u"spec"_s, spec},
        {u"status"_s,
            QJsonObject {{u"conditions"_s, conditionsOf(object)},
                {u"addresses"_s, addresses},
                {u"capacity"_s, capacity},
                {u"allocatable"_s, capacity},
                {u"nodeInfo"_s, nodeInfo}}}};
}

QJsonObject toJson(const Pod &pod, const KubernetesCluster &cluster)
{
    QJsonObject meta = metadata(pod.name, pod.uid, pod.resourceVersion, pod.created);
    meta[u"namespace"] = pod.space;
    meta[u"labels"] = QJsonObject {{u"k8s-app"_s, pod.app}};
    meta[u"ownerReferences"] = QJsonArray {ownerOf(pod, cluster)};
    if (pod.owner == Pod::Owner::Machine) {
        meta[u"annotations"] = QJsonObject {{u"kubernetes.io/config.mirror"_s, pod.uid},
            {u"talos.dev/config-version"_s, pod.configVersion}};
    }
    QJsonObject container {{u"name"_s, pod.container}, {u"image"_s, pod.image}};
    if (pod.port != 0) {
        container[u"ports"]
            = QJsonArray {QJsonObject {{u"containerPort"_s, pod.port}, {u"protocol"_s, u"TCP"_s}}};
    }
    const QJsonArray containers {container};
    QJsonObject spec {{u"containers"_s, containers}};
    QJsonArray volumes;
    for (const QString &claim : pod.claims) {
        volumes.append(QJsonObject {{u"name"_s, claim},
            {u"persistentVolumeClaim"_s, QJsonObject {{u"claimName"_s, claim}}}});
    }
    if (!volumes.isEmpty()) {
        spec[u"volumes"] = volumes;
    }
    const bool isPlaced = !pod.kubernetesNode.isEmpty();
    QJsonObject status = withCondition(
        {{u"phase"_s,
            isPlaced && pod.failure != Pod::Failure::MissingImage ? u"Running"_s : u"Pending"_s}},
        {u"Ready"_s, pod.isReady ? u"True"_s : u"False"_s, {}, {}},
        pod.readySince);
    if (isPlaced) {
        spec[u"nodeName"] = pod.kubernetesNode;
        status[u"containerStatuses"] = QJsonArray {containerStatusOf(pod)};
    } else {
        status = withCondition(status,
            {u"PodScheduled"_s,
                u"False"_s,
                u"Unschedulable"_s,
                u"0/%1 nodes are available"_s.arg(cluster.members().size())},
            pod.created);
    }
    return {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Pod"_s},
        {u"metadata"_s, meta},
        {u"spec"_s, spec},
        {u"status"_s, status}};
}

QStringList daemonSets(const KubernetesCluster &cluster)
{
    QSet<QString> names;
    for (const Pod &pod : cluster.pods()) {
        if (pod.owner == Pod::Owner::DaemonSet) {
            names.insert(pod.app);
        }
    }
    QStringList sorted(names.cbegin(), names.cend());
    sorted.sort();
    return sorted;
}

QJsonObject daemonSetJson(const QString &name, const KubernetesCluster &cluster)
{
    const auto count = std::ranges::count(cluster.pods(), name, &Pod::app);
    QJsonObject meta = metadata(name, daemonSetUid(name), 1, {});
    meta[u"namespace"] = kSystem;
    return {{u"apiVersion"_s, u"apps/v1"_s},
        {u"kind"_s, u"DaemonSet"_s},
        {u"metadata"_s, meta},
        {u"status"_s,
            QJsonObject {{u"desiredNumberScheduled"_s, qint64(count)},
                {u"currentNumberScheduled"_s, qint64(count)},
                {u"updatedNumberScheduled"_s, qint64(count)},
                {u"numberAvailable"_s, qint64(count)},
                {u"numberReady"_s, qint64(count)}}}};
}

QJsonObject listJson(const QString &apiVersion,
    const QString &kind,
    quint64 resourceVersion,
    const QJsonArray &items)
{
    return {{u"apiVersion"_s, apiVersion},
        {u"kind"_s, kind},
        {u"metadata"_s, QJsonObject {{u"resourceVersion"_s, QString::number(resourceVersion)}}},
        {u"items"_s, items}};
}

QJsonObject statusJson(int code, const QString &reason, const QString &message)
{
    QJsonObject status {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Status"_s},
        {u"metadata"_s, QJsonObject()},
        {u"status"_s, code < 400 ? u"Success"_s : u"Failure"_s}};
    if (code >= 400) {
        status[u"message"] = message;
        status[u"reason"] = reason;
        status[u"code"] = code;
    }
    return status;
}

} // namespace castello::lab
