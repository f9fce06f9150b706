// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: longhorn-manager 1.12.1, volume_controller.go and backup_volume_controller.go.
#include "backends/engine/volumes/restore.h"

#include "backends/engine/volumes/claims.h"
#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QUrlQuery>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kBackupPatience = 5min; ///< Longhorn learns of a target's backups one by one

/// Empty while Longhorn has not read the volume's folder. The listed one where the target has no
/// backup of that volume.
Async<QString> newestBackupName(VolumeAccess access, KeptVolume kept)
{
    const QString &listed = kept.backup;
    CASTELLO_CO_TRY(folders, access.list(longhornRef(u"BackupVolume"_s)));
    for (const QJsonObject &folder : std::as_const(folders)) {
        const QJsonValue status = folder[u"status"];
        if (folder[u"spec"][u"volumeName"] == kept.volume
            && folder[u"spec"][u"backupTargetName"] == kept.targetName()) {
            const QString last = status[u"lastBackupName"].toString();
            co_return last.isEmpty() && status[u"lastSyncedAt"].isString() ? listed : last;
        }
    }
    co_return listed;
}

/// `begun`: the backup that a volume is being restored from; may be empty.
Async<VolumeBackup> awaitBackup(VolumeAccess access, KeptVolume kept, QString begun)
{
    const auto end = access.now() + kBackupPatience;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(newest, newestBackupName(access, kept));
        std::optional<VolumeBackup> backup;
        if (const QString name = begun.isEmpty() ? newest : begun; !name.isEmpty()) {
            CASTELLO_CO_TRY(object, access.read(longhornRef(u"Backup"_s, name)));
            backup = wholeBackup(object);
        }
        // The target's “last” is the one that ended last, whose snapshot may be older.
        if (backup && begun.isEmpty() && backup->time < kept.backedUpAt) {
            CASTELLO_CO_TRY(listed, access.read(longhornRef(u"Backup"_s, kept.backup)));
            backup = wholeBackup(listed).value_or(*backup);
        }
        if (backup && (!begun.isEmpty() || backup->time >= kept.backedUpAt)) {
            co_return *backup;
        }
        if (access.now() > end) {
            co_return failure(ErrorCode::NotFound,
                (backup ? Text::tr("the backup target has only backups of this volume that are "
                                   "older than %1. Check that it is the target that the cluster "
                                   "used before. To restore the newest available backup, delete "
                                   "“time” from the volume's entry in %2")
                        : Text::tr("the backup target has neither the backup %1 of this volume nor "
                                   "a newer one. Check that it is the target that the cluster used "
                                   "before. To continue without the data, destroy the cluster, "
                                   "remove the volume's entry from %2, and deploy"))
                    .arg(kept.backup, ownFile(access.cluster->castle, kVolumeListFile)));
        }
        access.say(Text::tr("waiting for Longhorn to find the backup"));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

bool hasFailed(const QJsonObject &volume)
{
    return volume[u"status"][u"restoreRequired"].toBool()
        && volume[u"status"][u"robustness"] == "faulted"_L1;
}

/// Of its slowest replica.
Async<int> restoreProgress(VolumeAccess access, QString volume)
{
    CASTELLO_CO_TRY(engine, access.read(longhornRef(u"Engine"_s, volume + u"-e-0"_s)));
    std::optional<int> least;
    for (const QJsonValue replica : engine.value(u"status")[u"restoreStatus"].toObject()) {
        least = std::min(least.value_or(100), replica[u"progress"].toInt());
    }
    co_return least.value_or(0);
}

/// So that the backups that it has stay: a job would push them out with copies of what it holds
/// now.
Async<void> suspendBackups(VolumeAccess access, QString volume)
{
    const KubernetesRef which = longhornRef(u"Volume"_s, volume);
    CASTELLO_CO_TRY(object, access.read(which));
    if (object.isEmpty()) {
        co_return {};
    }
    QJsonObject labels {{kNoJobsLabel, u"enabled"_s}};
    for (const QString &key : livingVolumes({}, {object}).first().volumeLabels.keys()) {
        labels.insert(key, QJsonValue());
    }
    const QJsonObject fields {{u"metadata"_s, QJsonObject {{u"labels"_s, labels}}}};
    co_return co_await access.patch(which, fields);
}

/// To the size that it had got since that backup. Longhorn refuses while it detaches the volume,
/// and for good when the claim asks for less; the data is whole either way.
Async<void> growVolume(VolumeAccess access, KeptVolume volume)
{
    constexpr int kMostAttempts = 20;
    const QJsonObject grown {{u"spec"_s, QJsonObject {{u"size"_s, QString::number(volume.bytes)}}}};
    for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
        if (co_await access.patch(longhornRef(u"Volume"_s, volume.volume), grown)) {
            break;
        }
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
    co_return {};
}

/// A volume of that name is never written over.
Async<void> restoreInto(VolumeAccess access, KeptVolume volume, VolumeBackup backup)
{
    const KubernetesRef which = longhornRef(u"Volume"_s, volume.volume);
    CASTELLO_CO_TRY(before, access.read(which));
    if (before.isEmpty()) {
        QJsonObject spec = unpinned(volume).volumeSpec;
        spec[u"size"] = QString::number(backup.bytes);
        spec[u"fromBackup"] = backup.url;
        const QJsonObject fields {
            {u"metadata"_s, QJsonObject {{u"labels"_s, volume.volumeLabels}}}, {u"spec"_s, spec}};
        CASTELLO_CO_CHECK(access.create(which, fields));
    }
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(object, access.read(which));
        const QJsonValue status = object.value(u"status");
        if (object.isEmpty() || hasFailed(object)) {
            co_return failure(ErrorCode::Unexpected,
                Text::tr("the restore failed; the backup is intact. Check that the backup target "
                         "is running and that the machines have free disk space, and try again"),
                conditionMessage(object, u"Restore"_s));
        }
        if (object.value(u"spec")[u"fromBackup"].toString().isEmpty()) {
            CASTELLO_CO_CHECK(suspendBackups(access, volume.volume));
            co_return failure(ErrorCode::Conflict,
                Text::tr("the volume %1 was created without its data, possibly from Git. Remove it "
                         "from Git, delete it, and deploy again. Until then, its label %2 prevents "
                         "scheduled backups from replacing the good backups")
                    .arg(volume.volume, kNoJobsLabel));
        }
        if (status[u"restoreInitiated"].toBool() && !status[u"restoreRequired"].toBool()) {
            if (object.value(u"spec")[u"size"].toString().toLongLong() < volume.bytes) {
                CASTELLO_CO_CHECK(growVolume(access, volume));
            }
            co_return {};
        }
        CASTELLO_CO_TRY(progress, restoreProgress(access, volume.volume));
        const QString unplaced = conditionMessage(object, u"Scheduled"_s);
        access.say(Text::tr("restoring the data of %1: %2%").arg(volume.claim).arg(progress)
            + (unplaced.isEmpty() ? QString() : u"; "_s + unplaced));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

/// Deletes it if its restore has failed, and only then.
Async<void> discardFailed(VolumeAccess access, QString volume)
{
    const KubernetesRef which = longhornRef(u"Volume"_s, volume);
    const auto end = access.now() + kBackupPatience;
    for (int attempt = 0; access.now() < end; ++attempt) {
        CASTELLO_CO_TRY(object, access.read(which));
        if (!hasFailed(object)) {
            break;
        }
        if (!deletesClaimWithIt(object)) {
            CASTELLO_CO_CHECK(access.remove(which));
        }
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
    co_return {};
}

KeptVolume restoredFrom(KeptVolume volume, const VolumeBackup &backup)
{
    volume.backup = backup.name;
    volume.backedUpAt = backup.time;
    return volume;
}

} // namespace

Async<VolumeBackup> finishRestore(VolumeAccess access, KeptVolume kept, LivingVolume reserved)
{
    CASTELLO_CO_TRY(object, access.read(longhornRef(u"Volume"_s, reserved.volume)));
    const QUrlQuery source(object.value(u"spec")[u"fromBackup"].toString().section(u'?', 1));
    CASTELLO_CO_TRY(backup,
        awaitBackup(
            access, kept, hasFailed(object) ? QString() : source.queryItemValue(u"backup"_s)));
    KeptVolume volume = restoredFrom(kept, backup);
    volume.volume = reserved.volume;
    volume.persistentVolume = reserved.persistentVolume;
    if (hasFailed(object)) { // which cannot be begun again, nor taken from its PersistentVolume
        CASTELLO_CO_CHECK(replaceVolume(access, volume, backup));
    } else {
        CASTELLO_CO_CHECK(restoreInto(access, volume, backup));
        CASTELLO_CO_CHECK(handOverVolume(access, volume));
    }
    co_return backup;
}

Async<void> replaceVolume(VolumeAccess access, KeptVolume current, VolumeBackup backup)
{
    KeptVolume next = restoredFrom(current, backup);
    next.volume = next.persistentVolume = u"pvc-"_s
        + QUuid::createUuidV5({}, current.volume + backup.name).toString(QUuid::WithoutBraces);
    CASTELLO_CO_CHECK(discardFailed(access, next.volume));
    CASTELLO_CO_CHECK(restoreInto(access, next, backup));
    CASTELLO_CO_CHECK(reserveInstead(access, next));
    CASTELLO_CO_CHECK(handOverVolume(access, next));
    CASTELLO_CO_CHECK(suspendBackups(access, current.volume));
    co_return co_await discardFailed(access, current.volume);
}

} // namespace castello
