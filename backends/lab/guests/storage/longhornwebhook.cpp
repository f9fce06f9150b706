// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/lab/guests/storage/longhornwebhook.h"

#include "backends/lab/guests/storage/longhornvolumes.h"

#include <QJsonArray>
#include <QUrlQuery>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

bool isLonghorns(const QJsonObject &object, QStringView kind)
{
    return keyOf(object).apiVersion == longhornKey({}, {}).apiVersion && keyOf(object).kind == kind;
}

QString refusalIfMissing(const ObjectStore &objects, const ObjectKey &needed)
{
    return objects.find(needed)
        ? QString()
        : u"cannot get %1 %2: not found"_s.arg(needed.kind.toLower(), needed.name);
}

QString refusalOfBackup(const ObjectStore &objects, const QJsonObject &backup)
{
    const QJsonValue labels = backup[u"metadata"][u"labels"];
    const QString name = labels[u"backup-target"].toString();
    const QJsonObject *target = objects.find(longhornKey(u"BackupTarget"_s, name));
    if (target == nullptr || !(*target)[u"status"][u"available"].toBool()) {
        return u"backup target %1 is not available"_s.arg(name);
    }
    const QJsonObject *volume
        = objects.find(longhornKey(u"Volume"_s, labels[u"backup-volume"].toString()));
    const QString own
        = volume ? (*volume)[u"spec"][u"backupTargetName"].toString(u"default"_s) : name;
    if (own != name) {
        return u"volume backup target %1 and label backup target %2 does not match"_s.arg(
            own, name);
    }
    return refusalIfMissing(
        objects, longhornKey(u"Snapshot"_s, backup[u"spec"][u"snapshotName"].toString()));
}

QString refusalOfVolume(const ObjectStore &objects, const QJsonValue &spec)
{
    const QUrlQuery source(spec[u"fromBackup"].toString().section(u'?', 1));
    if (spec[u"frontend"].toString().isEmpty()) {
        return u"invalid volume frontend specified"_s;
    }
    if (source.isEmpty()) {
        return {};
    }
    return refusalIfMissing(objects, longhornKey(u"Backup"_s, source.queryItemValue(u"backup"_s)))
        + refusalIfMissing(objects, backupVolumeKey(source.queryItemValue(u"volume"_s)));
}

bool isAvailableReplica(const QJsonValue &spec)
{
    return !spec[u"healthyAt"].toString().isEmpty() && spec[u"failedAt"].toString().isEmpty()
        && !spec[u"evictionRequested"].toBool();
}

} // namespace

QString refusalToCreate(const ObjectStore &objects, const QJsonObject &object)
{
    if (isLonghorns(object, u"Snapshot")) {
        return refusalIfMissing(
            objects, longhornKey(u"Volume"_s, object[u"spec"][u"volume"].toString()));
    }
    if (isLonghorns(object, u"Backup")) {
        return refusalOfBackup(objects, object);
    }
    return isLonghorns(object, u"Volume") ? refusalOfVolume(objects, object[u"spec"]) : QString();
}

QString refusalToPatch(const QJsonObject &object, const QJsonObject &patch)
{
    if (!isLonghorns(object, u"Node")) {
        return {};
    }
    const QJsonValue spec = object[u"spec"];
    const auto after
        = [&](QStringView key) { return patch[u"spec"][key].toBool(spec[key].toBool()); };
    if (after(u"evictionRequested") && after(u"allowScheduling")) {
        return u"need to disable scheduling on node for node eviction"_s;
    }
    const QJsonObject disks = patch[u"spec"][u"disks"].toObject();
    for (const QString &name : disks.keys()) {
        if (disks[name].isNull()
            && (spec[u"disks"][name][u"allowScheduling"].toBool()
                || object[u"status"][u"diskStatus"][name][u"storageScheduled"].toInteger() != 0)) {
            return u"Please disable the disk %1 and remove all replicas first"_s.arg(name);
        }
    }
    return {};
}

QString refusalToDelete(const ObjectStore &objects, const QJsonObject &object)
{
    const QJsonValue spec = object[u"spec"];
    const auto countReplicas = [&objects](const auto &matches) {
        return std::ranges::count_if(longhornObjects(objects, u"Replica"_s),
            [&matches](const QJsonObject &it) { return matches(it[u"spec"]); });
    };
    if (isLonghorns(object, u"Node")) {
        const QString name = keyOf(object).name;
        const auto replicas
            = countReplicas([&](const QJsonValue &it) { return it[u"nodeID"] == name; });
        const QString reason = object[u"status"][u"conditions"][0][u"reason"].toString();
        if (reason != u"KubernetesNodeGone" || spec[u"allowScheduling"].toBool() || replicas > 0) {
            return u"could not delete node %1 with reason %2 and %3 replica"_s.arg(name, reason)
                .arg(replicas);
        }
    }
    const auto isSibling = [&spec](const QJsonValue &it) {
        return it[u"volumeName"] == spec[u"volumeName"] && isAvailableReplica(it);
    };
    if (isLonghorns(object, u"Replica") && isAvailableReplica(spec)
        && countReplicas(isSibling) == 1) {
        return u"no other healthy replica available for volume "_s + spec[u"volumeName"].toString();
    }
    return {};
}

} // namespace castello::lab
