// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Disks of hosts and machines, and Longhorn's volumes.
// Source: longhorn-manager 1.12, k8s/pkg/apis/longhorn/v1beta2, volume.go and node.go.
#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/health/assess.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kNearlyFull = 95; ///< per cent

QString shareText(qint64 used, qint64 size)
{
    return Text::tr("%1% of %2 used").arg(used * 100 / size).arg(bytesText(size));
}

HealthItem hostDisk(const HostRef &host, const HostCapacity &capacity)
{
    constexpr qint64 kMebibyte = 1024 * 1024;
    HealthItem item {HealthKind::Disk, host.toString(), {}, {hostPath(host)}};
    item.words = shareText(capacity.usedDisk.count * kMebibyte, capacity.disk.count * kMebibyte);
    if (capacity.usedDisk.count * 100 >= capacity.disk.count * kNearlyFull) {
        item.set(HealthState::Degraded,
            u"NearlyFull"_s,
            item.words,
            {Text::tr("The host's storage for disks is nearly full."),
                Text::tr("Delete snapshots or VMs from the storage, or enlarge it.")});
        item.consequence = Text::tr("If thin-provisioned storage fills up, every VM on it stalls.");
    }
    return item;
}

HealthItem systemDisk(
    const ObservedCastle &seen, const InspectedMachine &machine, const ObjectCondition &pressure)
{
    HealthItem item {HealthKind::Disk, machine.name + u"/system"_s, {}, machine.items};
    item.since = pressure.since;
    if (const UsageSeries usage = seen.usage[u"machine/"_s + machine.name]; usage.limit.disk > 0) {
        item.words = shareText(usage.points.last().disk, usage.limit.disk);
    }
    if (pressure.isTrue()) {
        item.set(HealthState::Failed,
            u"DiskPressure"_s,
            pressure.message,
            {Text::tr("The system disk is full of images, logs or files of pods."),
                {Text::tr("Increase systemDisk of the machine's group and deploy, or find the pods "
                          "that fill the disk"),
                    SuggestedCommand {Suggestion::Top}}});
        item.consequence
            = Text::tr("The kubelet evicts pods, and no new pods are scheduled on this node.");
    }
    return item;
}

QList<HealthItem> longhornDisks(const InspectedMachine &machine, const QJsonObject &object)
{
    QList<HealthItem> items;
    const QJsonObject disks = object[u"status"][u"diskStatus"].toObject();
    for (const QString &name : disks.keys()) {
        HealthItem item {HealthKind::Disk,
            machine.name + u'/' + (disks.size() == 1 ? u"longhorn"_s : name),
            {},
            machine.items + QStringList {u"components.longhorn"_s}};
        const qint64 size = disks[name][u"storageMaximum"].toInteger();
        const qint64 left = disks[name][u"storageAvailable"].toInteger();
        const ObjectCondition ready = findCondition(disks[name], u"Ready");
        const ObjectCondition room = findCondition(disks[name], u"Schedulable");
        item.since = room.since;
        if (size > 0 && size < (qint64(1) << 54) && left >= 0 && left <= size) {
            item.words = shareText(size - left, size);
            item.usedPercent = int((size - left) * 100 / size);
        }
        if (ready.isFalse()) {
            item.set(HealthState::Failed,
                ready.reason,
                ready.message,
                {Text::tr(
                     "Longhorn cannot use the disk: it is not mounted, or it has been replaced."),
                    Text::tr("Check that the VM has its data disk; the kernel log shows whether "
                             "the disk was mounted.")});
            item.consequence = Text::tr("The replicas on this disk are unavailable.");
        } else if (room.isFalse() && room.reason == u"DiskPressure") {
            item.set(HealthState::Degraded,
                room.reason,
                room.message,
                {Text::tr("Longhorn's disk is full, or fully reserved for replicas."),
                    Text::tr("Delete snapshots or volumes, or enlarge the data disk of the "
                             "machine's group and deploy.")});
            item.consequence = Text::tr("No new replicas are placed on this disk, and existing "
                                        "replicas may fail as they grow.");
        }
        items.append(item);
    }
    return items;
}

QString usersOf(const QJsonObject &volume)
{
    QStringList pods;
    for (const QJsonValue user :
        volume[u"status"][u"kubernetesStatus"][u"workloadsStatus"].toArray()) {
        pods.append(user[u"podName"].toString());
    }
    return pods.isEmpty() ? QString()
                          : u' ' + Text::tr("Pods that use the volume: %1.").arg(someOf(pods));
}

/// A volume's Replica objects. The robustness of a detached volume is `unknown`, whatever they say.
struct ReplicaTally
{
    int healthy = 0;
    QStringList failedOn;
    bool isRebuilding = false;
};

QMap<QString, ReplicaTally> tallyReplicas(const ObservedCastle &seen)
{
    QMap<QString, ReplicaTally> byVolume;
    for (const QJsonObject &replica : seen.objects[Watched::Replicas]) {
        const QJsonValue spec = replica[u"spec"];
        ReplicaTally &tally = byVolume[spec[u"volumeName"].toString()];
        if (!spec[u"failedAt"].toString().isEmpty()) {
            tally.failedOn.append(spec[u"nodeID"].toString());
        } else if (!spec[u"healthyAt"].toString().isEmpty()) {
            ++tally.healthy;
        } else {
            tally.isRebuilding |= !spec[u"nodeID"].toString().isEmpty();
        }
    }
    return byVolume;
}

Diagnosis diagnosisOfReplicas(const ObservedCastle &seen, const ReplicaTally &replicas)
{
    if (replicas.isRebuilding) {
        return {Text::tr("A replica has failed, and Longhorn is rebuilding it."),
            Text::tr("Do not restart any machine until the volume is healthy again.")};
    }
    for (const QString &machine : replicas.failedOn) {
        if (seen.kubernetesNode(machine).value(u"spec")[u"unschedulable"].toBool()) {
            return {Text::tr("The replica on %1 has stopped, and Longhorn does not rebuild it "
                             "while that node is cordoned.")
                        .arg(machine),
                {Text::tr("Uncordon the node"),
                    SuggestedCommand {Suggestion::Uncordon, {}, {machine}}}};
        }
    }
    return {Text::tr("A replica has failed, and no rebuild is running. Longhorn may wait ten "
                     "minutes, or until a detached volume is used."),
        Text::tr("Do not restart any machine until the volume is healthy again.")};
}

/// A cordoned node has none, and a machine that is down is reported by itself.
QList<HealthItem> instanceManagerItems(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    for (const QJsonObject &manager : seen.objects[Watched::InstanceManagers]) {
        const QString machine = manager[u"spec"][u"nodeID"].toString();
        const auto trouble
            = troubleOfInstanceManager(manager, seen.objects[Watched::Events].values());
        if (!trouble || seen.isDown(machine)
            || seen.kubernetesNode(machine).value(u"spec")[u"unschedulable"].toBool()) {
            continue;
        }
        HealthItem item {HealthKind::Service,
            trouble->part,
            {},
            seen.machines[machine].items + QStringList {u"components.longhorn"_s}};
        if (trouble->isUnderWay()) {
            item.state = HealthState::Progressing;
        } else {
            item.set(HealthState::Failed,
                trouble->state,
                trouble->words,
                diagnose(*trouble).value_or(
                    Diagnosis {Text::tr("Longhorn's instance manager does not run."),
                        Text::tr("Check the resource's events and logs for the cause.")}));
            item.consequence = Text::tr("Longhorn cannot attach, back up or restore volumes on %1.")
                                   .arg(machine);
        }
        items.append(item);
    }
    return items;
}

HealthItem volumeItem(const ObservedCastle &seen,
    const QJsonObject &volume,
    const QStringList &places,
    const ReplicaTally &replicas)
{
    const QJsonValue status = volume[u"status"];
    HealthItem item {HealthKind::Volume, nameOfVolume(volume)};
    item.items = seen.itemsIn(item.name.section(u'/', 0, 0)) << u"components.longhorn"_s;
    const QString robustness = status[u"robustness"].toString();
    const ObjectCondition scheduled = findCondition(status, u"Scheduled");
    const int wanted = volume[u"spec"][u"numberOfReplicas"].toInt();
    QStringList lost = places;
    lost.removeIf([&seen](const QString &machine) { return !seen.isDown(machine); });
    item.downMachines = lost;
    item.lastBackup = timeOf(status[u"lastBackupAt"]);
    const Diagnosis ofMachines {
        Text::tr("Replicas are stored on machines that are down: %1.").arg(someOf(lost)),
        Text::tr("Bring the machines that are down back online; do not destroy them, they hold the "
                 "volume's data.")};
    if (robustness == u"faulted" || (!places.isEmpty() && lost.size() == places.size())) {
        item.set(HealthState::Failed,
            u"faulted"_s,
            scheduled.message,
            !lost.isEmpty()
                ? ofMachines
                : Diagnosis {Text::tr("Every replica has failed, often on a full or broken disk."),
                      Text::tr("Salvage a replica in the Longhorn UI, or restore a backup.")});
        item.consequence
            = Text::tr("The volume's data cannot be read or written.") + usersOf(volume);
    } else if (robustness == u"degraded" || scheduled.isFalse() || !lost.isEmpty()
        || (robustness != u"healthy" && !replicas.failedOn.isEmpty()
            && replicas.healthy < wanted)) {
        item.set(HealthState::Degraded,
            u"degraded"_s,
            scheduled.message,
            !lost.isEmpty() ? ofMachines
                : scheduled.isFalse()
                ? Diagnosis {Text::tr(
                                 "Too few machines have free space for the volume's replicas."),
                      Text::tr("Add a worker with a data disk, or reduce the number of replicas.")}
                : diagnosisOfReplicas(seen, replicas));
        const qsizetype left
            = std::clamp<qsizetype>(places.size() - lost.size(), 1, std::max(wanted - 1, 1));
        item.consequence
            = (left == 1
                      ? Text::tr("The volume has no redundancy: if the last replica fails, the "
                                 "data is lost.")
                      : Text::tr("At most %1 of %2 replicas hold its data.").arg(left).arg(wanted))
            + usersOf(volume);
        item.since = robustness == u"degraded" ? timeOf(status[u"lastDegradedAt"]) : QDateTime();
    } else {
        item.words = Text::tr("%n replica(s), %1", nullptr, wanted)
                         .arg(printable(status[u"state"].toString()));
        item.words += u"; "_s
            + (item.lastBackup.isValid()
                    ? Text::tr("volume last backed up %1")
                          .arg(QLocale().toString(
                              item.lastBackup.toLocalTime(), QLocale::ShortFormat))
                    : Text::tr("no backup"));
    }
    return item;
}

HealthItem backupTargetItem(const QJsonObject &target)
{
    HealthItem item {
        HealthKind::Volume, u"default"_s, u"BackupTarget"_s, {u"components.backups"_s}};
    item.words = quoted(target[u"spec"][u"backupTargetURL"].toString());
    if (const ObjectCondition away = findCondition(target[u"status"], u"Unavailable");
        away.isTrue()) {
        item.set(HealthState::Failed,
            u"Unavailable"_s,
            away.message,
            {Text::tr("Longhorn cannot use the backup target."),
                Text::tr("Check that the backup target is running and allows access from the "
                         "machines; if its keys have changed, deploy again.")});
        item.consequence
            = Text::tr("No volumes are backed up, and Castello refuses to destroy the cluster.");
        item.since = away.since;
    } else if (!target[u"status"][u"available"].toBool()) {
        item.set(HealthState::Unknown,
            u"NotRead"_s,
            item.words,
            {Text::tr("Longhorn has not read the backup target yet."),
                Text::tr("If this lasts, check Longhorn's pods and instance managers.")});
        item.consequence = Text::tr("Volumes cannot be backed up or restored until it has.");
    }
    return item;
}

HealthItem claimDisk(const UsageSeries &claim)
{
    HealthItem item {HealthKind::Disk, claim.name, u"PersistentVolumeClaim"_s, claim.items};
    item.words = shareText(claim.points.last().disk, claim.limit.disk);
    if (claim.points.last().disk * 100 >= claim.limit.disk * kNearlyFull) {
        item.set(HealthState::Degraded,
            u"NearlyFull"_s,
            item.words,
            {Text::tr("The volume is nearly full."),
                Text::tr("Increase the storage request of the PVC, or delete data.")});
        item.consequence = Text::tr("The application cannot write to the volume once it is full.");
    }
    return item;
}

} // namespace

QMap<QString, QStringList> replicaPlaces(const ObservedCastle &seen)
{
    QMap<QString, QStringList> places;
    for (const QJsonObject &object : seen.objects[Watched::LonghornMachines]) {
        for (const QJsonValue disk : object[u"status"][u"diskStatus"].toObject()) {
            for (const QString &replica :
                disk[u"scheduledReplica"].toObject().keys()) { // VOLUME-r-ID
                places[replica.section(u"-r-"_s, 0, -2)].append(
                    object[u"metadata"][u"name"].toString());
            }
        }
    }
    return places;
}

QString nameOfVolume(const QJsonObject &volume)
{
    const QJsonValue claim = volume[u"status"][u"kubernetesStatus"];
    // A volume that was kept remembers the claim, which another one may have by now.
    const bool isClaimed
        = !claim[u"pvcName"].toString().isEmpty() && claim[u"lastPVCRefAt"].toString().isEmpty();
    return isClaimed ? claim[u"namespace"].toString() + u'/' + claim[u"pvcName"].toString()
                     : volume[u"metadata"][u"name"].toString();
}

QList<HealthItem> storageHealth(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    for (const auto &[host, capacity] : seen.hosts.asKeyValueRange()) {
        if (capacity.isOnline && capacity.disk.count > 0
            && !seen.providerTroubles.contains(host.provider)) {
            items.append(hostDisk(host, capacity));
        }
    }
    if (seen.kubernetesTrouble) {
        return items;
    }
    for (const InspectedMachine &machine : seen.machines) {
        const auto pressure
            = findCondition(seen.kubernetesNode(machine.name).value(u"status"), u"DiskPressure");
        if (!pressure.status.isEmpty() && !seen.isDown(machine.name)) {
            items.append(systemDisk(seen, machine, pressure));
            items += longhornDisks(machine,
                seen.objects[Watched::LonghornMachines].value(
                    u"longhorn-system/"_s + machine.name));
        }
    }
    const QMap<QString, QStringList> places = replicaPlaces(seen);
    const QMap<QString, ReplicaTally> replicas = tallyReplicas(seen);
    for (const QJsonObject &volume : seen.objects[Watched::Volumes]) {
        const QString name = volume[u"metadata"][u"name"].toString();
        items.append(volumeItem(seen, volume, places[name], replicas[name]));
    }
    items += instanceManagerItems(seen);
    if (const QJsonObject target
        = seen.objects[Watched::BackupTargets].value(u"longhorn-system/default"_s);
        seen.castle.components.backups && !target.isEmpty()) {
        items.append(backupTargetItem(target));
    }
    for (const UsageSeries &series : seen.usage) {
        if (series.kind == UsageSeries::Kind::Claim && series.limit.disk > 0
            && series.isCurrent(seen.now)) {
            items.append(claimDisk(series));
        }
    }
    return items;
}

} // namespace castello
