// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/storage/longhornreplicas.h"

#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/objects/conditions.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kReplicas = 3;

void keepRobustness(ObjectStore &objects,
    const ObjectKey &key,
    qsizetype replicas,
    qsizetype alive,
    Scheduler::Time now)
{
    if (objects.find(key)->value(u"spec")[u"numberOfReplicas"].toInt() != replicas) {
        objects.patch(key, {{u"spec"_s, QJsonObject {{u"numberOfReplicas"_s, replicas}}}});
    }
    QJsonObject status = objects.find(key)->value(u"status").toObject();
    const QString robustness = alive == 0 ? u"faulted"_s
        : alive < replicas                ? u"degraded"_s
                                          : u"healthy"_s;
    if (robustness == u"degraded" && status.value(u"robustness") != robustness) {
        status[u"lastDegradedAt"] = timeText(now);
    }
    status[u"robustness"] = robustness;
    status[u"state"] = alive == 0 ? u"detached"_s : u"attached"_s;
    objects.setStatus(key, status);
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

void keepLonghornReplicas(ObjectStore &objects,
    const KubernetesCluster &kubernetes,
    const LonghornVolumes &volumes,
    const Mishaps &mishaps,
    Scheduler::Time now)
{
    const QStringList machines = longhornMachines(objects);
    if (machines.isEmpty()) {
        return;
    }
    const QStringList holders = machines.mid(0, kReplicas);
    QMap<QString, QJsonObject> replicas;
    for (const auto &[name, data] : volumes.all().asKeyValueRange()) {
        const bool isLost = data.hasRestoreFailed || mishaps.hits(Mishap::LostReplicas, data.claim);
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
        keepRobustness(objects,
            longhornKey(u"Volume"_s, name),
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
