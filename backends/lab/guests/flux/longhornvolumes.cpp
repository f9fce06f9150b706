// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/longhornvolumes.h"

#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/objects/conditions.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kReplicas = 3;

ObjectKey longhornKey(const QString &kind, const QString &name)
{
    return {u"longhorn.io/v1beta2"_s, kind, u"longhorn-system"_s, name};
}

bool isReadyThere(const KubernetesCluster &kubernetes, const QString &machine)
{
    const KubernetesNode *object = kubernetes.findNode(machine);
    return object != nullptr && object->ready == KubernetesNode::Ready::Yes;
}

void keepVolume(ObjectStore &objects,
    const QJsonObject &claim,
    const QString &name,
    qsizetype replicas,
    qsizetype alive,
    Scheduler::Time now)
{
    const ObjectKey key = longhornKey(u"Volume"_s, name);
    const auto volume = objects.apply(
        {{u"apiVersion"_s, key.apiVersion},
            {u"kind"_s, key.kind},
            {u"metadata"_s, QJsonObject {{u"name"_s, name}, {u"namespace"_s, key.space}}},
            {u"spec"_s,
                QJsonObject {{u"size"_s, QString::number(kVolumeBytes)},
                    {u"numberOfReplicas"_s, replicas}}}},
        u"longhorn-manager"_s,
        true,
        now);
    QJsonObject status = volume->value(u"status").toObject();
    const QString robustness = alive == 0 ? u"faulted"_s
        : alive < replicas                ? u"degraded"_s
                                          : u"healthy"_s;
    if (robustness == u"degraded" && status.value(u"robustness") != robustness) {
        status[u"lastDegradedAt"] = timeText(now);
    }
    status[u"robustness"] = robustness;
    status[u"state"] = alive == 0 ? u"detached"_s : u"attached"_s;
    status[u"kubernetesStatus"]
        = QJsonObject {{u"namespace"_s, keyOf(claim).space}, {u"pvcName"_s, keyOf(claim).name}};
    objects.setStatus(key, status);
    objects.setStatus(keyOf(claim), {{u"phase"_s, u"Bound"_s}});
}

void keepDisk(ObjectStore &objects,
    const QString &machine,
    const QJsonObject &replicas,
    bool isFull,
    Scheduler::Time now)
{
    const ObjectKey key = longhornKey(u"Node"_s, machine);
    QJsonObject disk = (*objects.find(key))[u"status"][u"diskStatus"][u"default-disk"].toObject();
    disk[u"storageMaximum"] = kLonghornDiskBytes;
    disk[u"storageAvailable"] = isFull
        ? 0
        : std::max(
              kLonghornDiskBytes - (replicas.size() + 1) * kVolumeBytes, kLonghornDiskBytes / 2);
    disk[u"scheduledReplica"] = replicas;
    const QString full
        = u"Disk default-disk (/var/mnt/longhorn) on the node %1 is not schedulable for more replica"_s
              .arg(machine);
    disk = withCondition(disk,
        isFull ? Condition {u"Schedulable"_s, u"False"_s, u"DiskPressure"_s, full}
               : Condition {u"Schedulable"_s, u"True"_s, {}, {}},
        now);
    objects.setStatus(key, {{u"diskStatus"_s, QJsonObject {{u"default-disk"_s, disk}}}});
}

} // namespace

void keepLonghornVolumes(ObjectStore &objects,
    const KubernetesCluster &kubernetes,
    const Mishaps &mishaps,
    Scheduler::Time now)
{
    const QStringList machines = longhornMachines(objects);
    if (machines.isEmpty()) {
        return;
    }
    const QStringList holders = machines.mid(0, kReplicas);
    QMap<QString, QJsonObject> replicas;
    for (const QJsonObject &claim : objects.list(u"v1"_s, u"PersistentVolumeClaim"_s)) {
        const QString name = u"pvc-"_s + claim[u"metadata"][u"uid"].toString();
        const bool isLost
            = mishaps.hits(Mishap::LostReplicas, keyOf(claim).space + u'/' + keyOf(claim).name);
        const auto alive = std::ranges::count_if(
            holders, [&](const QString &it) { return !isLost && isReadyThere(kubernetes, it); });
        const QJsonObject *volume = objects.find(longhornKey(u"Volume"_s, name));
        // No instance manager starts on a cordoned machine. Source: longhorn-manager 1.12.1,
        // instance_manager_controller.go.
        const bool isCordoned
            = std::ranges::any_of(kubernetes.members(), [&](const KubernetesNode &it) {
                  return it.isUnschedulable && holders.contains(it.info.name);
              });
        const bool isStuck = (isCordoned || mishaps.hits(Mishap::StuckRebuild)) && volume != nullptr
            && (*volume)[u"status"][u"robustness"] == "degraded"_L1;
        keepVolume(objects,
            claim,
            name,
            holders.size(),
            isStuck ? std::min(alive, holders.size() - 1) : alive,
            now);
        for (const QString &holder : holders) {
            replicas[holder].insert(
                u"%1-r-%2"_s.arg(name).arg(holders.indexOf(holder), 8, 16, QChar(u'0')),
                kVolumeBytes);
        }
    }
    for (const QString &machine : machines) {
        keepDisk(objects,
            machine,
            replicas.value(machine),
            mishaps.hits(Mishap::FullLonghornDisk, machine),
            now);
    }
}

} // namespace castello::lab
