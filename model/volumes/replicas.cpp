// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/volumes/replicas.h"

#include "model/health/assess.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Source: longhorn-manager 1.12.1, AutoSalvageTimeLimit.
constexpr qint64 kSalvageSeconds = 60;

/// Longhorn reports the disk of a lost VM as ready until Kubernetes marks the machine as down, or
/// until the successor has started and checks it.
constexpr qint64 kStaleDiskStatusSeconds = 180;

struct DiskState
{
    bool isReady = false;
    bool isLikelyGone = false; ///< its VM was not found, or has been recreated
};

/// By UUID. Disks that are known to be lost are left out.
using DiskStates = QMap<QString, DiskState>;

LonghornNode readLonghornNode(const QJsonObject &object,
    const QMap<QString, QDateTime> &vms,
    const QDateTime &now,
    DiskStates &states)
{
    const QJsonValue metadata = object[u"metadata"];
    LonghornNode read {metadata[u"name"].toString(),
        findCondition(object[u"status"], u"Ready").isTrue(),
        metadata[u"annotations"][kEvictionMark].isString(),
        object[u"spec"][u"disks"].toObject(),
        true};
    const QDateTime vm = vms.value(read.name);
    read.predatesVm = timeOf(metadata[u"creationTimestamp"]) < vm
        && timeOf(metadata[u"annotations"][kDisksMark]) != vm;
    const bool isStatusCurrent = vms.contains(read.name)
        && (!read.predatesVm || vm.secsTo(now) >= kStaleDiskStatusSeconds);
    for (const QString &disk : read.disks.keys()) {
        const QJsonValue status = object[u"status"][u"diskStatus"][disk];
        const ObjectCondition ready = findCondition(status, u"Ready");
        read.areDisksReady &= ready.isTrue();
        // A disk that is not mounted has the same reason, so the VM's age must confirm the loss.
        if (read.predatesVm && ready.reason == u"DiskFilesystemChanged") {
            read.lostDisks.append(disk);
        } else {
            const bool isReady = ready.isTrue() && read.isReady && isStatusCurrent;
            states.insert(status[u"diskUUID"].toString(),
                {isReady, !vms.contains(read.name) || (read.predatesVm && !isReady)});
        }
    }
    return read;
}

/// If the disks with the newest data are gone, Longhorn salvages the newest of the other replicas.
/// Source: longhorn-manager, volume_controller.go, ReconcileVolumeState.
QList<VolumeReplica> readVolumeReplicas(const QList<QJsonObject> &objects, const DiskStates &disks)
{
    bool isAnyHealthy = false;
    QDateTime lastFailure;
    for (const QJsonObject &object : objects) {
        const QJsonValue spec = object[u"spec"];
        const auto disk = disks.constFind(spec[u"diskID"].toString());
        if (timeOf(spec[u"healthyAt"]).isValid() && disk != disks.cend() && !disk->isLikelyGone) {
            isAnyHealthy |= !timeOf(spec[u"failedAt"]).isValid();
            lastFailure = std::max(lastFailure, timeOf(spec[u"failedAt"]));
        }
    }
    QList<VolumeReplica> replicas;
    for (const QJsonObject &object : objects) {
        const QJsonValue spec = object[u"spec"];
        const QDateTime failedAt = timeOf(spec[u"failedAt"]);
        const QString disk = spec[u"diskID"].toString();
        const bool hasData = timeOf(spec[u"healthyAt"]).isValid() && disks.contains(disk)
            && !object[u"metadata"][u"deletionTimestamp"].isString()
            && (!failedAt.isValid()
                || (!isAnyHealthy && failedAt.secsTo(lastFailure) <= kSalvageSeconds));
        replicas.append({object[u"metadata"][u"name"].toString(),
            spec[u"nodeID"].toString(),
            hasData,
            hasData && !failedAt.isValid() && disks.value(disk).isReady,
            failedAt});
    }
    return replicas;
}

} // namespace

QStringList ReplicatedVolume::holders() const
{
    QStringList machines;
    for (const VolumeReplica &replica : replicas) {
        if (replica.hasData && !machines.contains(replica.machine)) {
            machines.append(replica.machine);
        }
    }
    return machines;
}

int ReplicatedVolume::availableOutside(const QString &machine) const
{
    return int(std::ranges::count_if(replicas,
        [&machine](const VolumeReplica &it) { return it.isAvailable && it.machine != machine; }));
}

const LonghornNode *ObservedReplicas::find(const QString &machine) const
{
    const auto found = std::ranges::find(longhornNodes, machine, &LonghornNode::name);
    return found == longhornNodes.cend() ? nullptr : &*found;
}

QStringList ObservedReplicas::dispensableOn(const QString &machine) const
{
    QStringList names;
    for (const ReplicatedVolume &volume : volumes) {
        for (const VolumeReplica &replica : volume.replicas) {
            if (replica.machine == machine && !replica.isAvailable
                && volume.availableOutside(machine) > 0) {
                names.append(replica.name);
            }
        }
    }
    return names;
}

qsizetype ObservedReplicas::countOn(const QString &machine) const
{
    qsizetype count = 0;
    for (const ReplicatedVolume &volume : volumes) {
        count += std::ranges::count(volume.replicas, machine, &VolumeReplica::machine);
    }
    return count;
}

ObservedReplicas readReplicas(
    const LonghornObjects &objects, const QMap<QString, QDateTime> &vms, const QDateTime &now)
{
    ObservedReplicas seen;
    DiskStates disks;
    for (const QJsonObject &object : objects.longhornNodes) {
        seen.longhornNodes.append(readLonghornNode(object, vms, now, disks));
    }
    QMap<QString, QList<QJsonObject>> replicas;
    for (const QJsonObject &object : objects.replicas) {
        replicas[object[u"spec"][u"volumeName"].toString()].append(object);
    }
    for (const QJsonObject &object : objects.volumes) {
        if (object[u"metadata"][u"deletionTimestamp"].isString()) {
            continue;
        }
        const QJsonValue spec = object[u"spec"];
        const QJsonValue status = object[u"status"];
        const QString name = object[u"metadata"][u"name"].toString();
        const QString offline = spec[u"offlineRebuilding"].toString();
        seen.volumes.append({name,
            nameOfVolume(object),
            spec[u"size"].toString().toLongLong(),
            timeOf(status[u"lastBackupAt"]),
            spec[u"numberOfReplicas"].toInt(),
            spec[u"dataLocality"] == "strict-local"_L1,
            findCondition(status, u"Scheduled").isFalse(),
            status[u"state"] == "detached"_L1 && offline != u"enabled" && offline != u"disabled",
            readVolumeReplicas(replicas.value(name), disks)});
    }
    std::ranges::sort(seen.volumes, {}, &ReplicatedVolume::name);
    return seen;
}

} // namespace castello
