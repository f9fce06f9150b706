// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/lab/guests/storage/longhornnodes.h"

#include "backends/lab/guests/objects/conditions.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

Condition readinessOf(const KubernetesCluster &kubernetes, const QString &machine)
{
    if (isReadyThere(kubernetes, machine)) {
        return {u"Ready"_s, u"True"_s, {}, {}};
    }
    return {u"Ready"_s,
        u"False"_s,
        kubernetes.findNode(machine) ? u"KubernetesNodeNotReady"_s : u"KubernetesNodeGone"_s,
        {}};
}

/// `found` is the UUID on the disk; empty while the machine is not ready.
Condition diskReadinessOf(const QString &recorded, const QString &found)
{
    if (found.isEmpty()) {
        return {u"Ready"_s, u"False"_s, u"NodeNotReady"_s, u"Waiting for the node to be ready"_s};
    }
    if (found != recorded) {
        return {u"Ready"_s,
            u"False"_s,
            u"DiskFilesystemChanged"_s,
            u"record diskUUID doesn't match the one on the disk"_s};
    }
    return {u"Ready"_s, u"True"_s, {}, {}};
}

QJsonObject withUsage(
    const StorageWorld &world, QJsonObject disk, const QString &machine, bool isLost)
{
    QJsonObject replicas;
    for (const QJsonObject &replica : longhornObjects(world.objects, u"Replica"_s)) {
        if (!isLost && replica[u"spec"][u"diskID"] == disk.value(u"diskUUID")) {
            replicas.insert(keyOf(replica).name, kVolumeBytes);
        }
    }
    const bool isFull = world.mishaps.hits(Mishap::FullLonghornDisk, machine);
    disk[u"storageMaximum"] = kLonghornDiskBytes;
    disk[u"storageAvailable"] = isFull
        ? 0
        : std::max(
              kLonghornDiskBytes - (replicas.size() + 1) * kVolumeBytes, kLonghornDiskBytes / 2);
    disk[u"storageScheduled"] = replicas.size() * kVolumeBytes;
    disk[u"scheduledReplica"] = replicas;
    const QString full
        = u"Disk default-disk (/var/mnt/longhorn) on the node %1 is not schedulable for more replica"_s
              .arg(machine);
    return withCondition(disk,
        isFull ? Condition {u"Schedulable"_s, u"False"_s, u"DiskPressure"_s, full}
               : Condition {u"Schedulable"_s, u"True"_s, {}, {}},
        world.now);
}

} // namespace

UsableDisks updateLonghornNodes(const StorageWorld &world, const QList<LabelledMachine> &machines)
{
    UsableDisks usable;
    for (const QJsonObject &object : longhornObjects(world.objects, u"Node"_s)) {
        const QString name = keyOf(object).name;
        const QJsonValue spec = object[u"spec"];
        const auto machine = std::ranges::find(machines, name, &LabelledMachine::name);
        const bool isUp = isReadyThere(world.kubernetes, name) && machine != machines.cend();
        const QString found = isUp ? machine->diskUuid : QString();
        QJsonObject disks;
        for (const QString &key : spec[u"disks"].toObject().keys()) {
            QJsonObject disk = object[u"status"][u"diskStatus"][key].toObject();
            if (disk.value(u"diskUUID").toString().isEmpty()) {
                disk[u"diskUUID"] = found;
            }
            const Condition ready = diskReadinessOf(disk.value(u"diskUUID").toString(), found);
            disks[key] = withUsage(world,
                withCondition(disk, ready, world.now),
                name,
                ready.reason == u"DiskFilesystemChanged");
            if (ready.status == u"True") {
                // No instance manager starts on a cordoned machine.
                usable[found] = {name,
                    spec[u"allowScheduling"].toBool()
                        && spec[u"disks"][key][u"allowScheduling"].toBool()
                        && !world.kubernetes.findNode(name)->isUnschedulable,
                    spec[u"evictionRequested"].toBool()};
            }
        }
        QJsonObject status = withCondition(
            object[u"status"].toObject(), readinessOf(world.kubernetes, name), world.now);
        status[u"diskStatus"] = disks;
        world.objects.setStatus(keyOf(object), status);
    }
    return usable;
}

} // namespace castello::lab
