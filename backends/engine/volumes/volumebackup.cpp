// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Source: longhorn-manager 1.12.1, snapshot_controller.go, backup_controller.go and their webhooks.

#include "backends/engine/volumes/volumebackup.h"

#include "backends/async/lanes.h"
#include "model/base/text.h"
#include "model/generate/flux/backupcomponents.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kBackupsAtOnce = 4;
constexpr auto kSnapshotPatience = 10min;
constexpr auto kStallPatience = 30min; ///< for one more per cent

Async<void> takeSnapshot(VolumeAccess access, LivingVolume volume, QString name)
{
    const KubernetesRef which = longhornRef(u"Snapshot"_s, name);
    const QJsonObject fields {
        {u"spec"_s, QJsonObject {{u"volume"_s, volume.volume}, {u"createSnapshot"_s, true}}}};
    CASTELLO_CO_CHECK(access.create(which, fields));
    const auto end = access.now() + kSnapshotPatience;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(snapshot, access.read(which));
        if (snapshot[u"status"][u"readyToUse"].toBool()) {
            co_return {};
        }
        if (access.now() > end) { // it tries again after an error
            co_return failureWithRemedy(ErrorCode::Timeout,
                Text::tr("Longhorn did not take a snapshot of the volume in time"),
                {Text::tr("To see the cause of this error, run"),
                    access.cluster->suggest(Suggestion::Health)},
                snapshot[u"status"][u"error"].toString());
        }
        access.say(Text::tr("waiting for the snapshot of %1").arg(volume.name()));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

/// With the labels that Longhorn gives its own: whose it is, and which job prunes it.
QJsonObject backupOf(const Castle &castle, const LivingVolume &volume, const QString &snapshot)
{
    const QJsonObject owner {{u"pvName"_s, volume.persistentVolume},
        {u"namespace"_s, claimRef(volume.claim).space},
        {u"pvcName"_s, claimRef(volume.claim).name}};
    const QJsonObject labels {{u"RecurringJob"_s, kBackupJob},
        {kCastleLabel, castleIdOrRehearsalId(castle).toString(QUuid::WithoutBraces)},
        {u"KubernetesStatus"_s,
            QString::fromUtf8(QJsonDocument(owner).toJson(QJsonDocument::Compact))}};
    return {{u"metadata"_s,
                QJsonObject {{u"labels"_s,
                    QJsonObject {{u"backup-target"_s, volume.targetName()},
                        {u"backup-volume"_s, volume.volume}}}}},
        {u"spec"_s,
            QJsonObject {{u"snapshotName"_s, snapshot},
                {u"backupMode"_s, u"incremental"_s},
                {u"labels"_s, labels}}}};
}

/// Castello's snapshots belong to no recurring job, so Longhorn never prunes them. The newest one
/// stays, because the next incremental backup is compared with it. This is only tidying, and cannot
/// fail a backup. Source: longhorn-manager 1.12.1, app/recurringjob/volume.go.
Async<void> deleteEarlierSnapshots(VolumeAccess access, QString volume, QString newest)
{
    static const QRegularExpression ownName(uR"(\Abackup-[0-9a-f]{16}\z)"_s);
    const auto snapshots = co_await access.objects.list(longhornRef(u"Snapshot"_s), access.stop);
    for (const QJsonObject &snapshot : snapshots.value_or(QList<QJsonObject>())) {
        const QString name = refOf(snapshot).name;
        if (snapshot[u"spec"][u"volume"] == volume && name != newest
            && ownName.match(name).hasMatch()
            && !snapshot[u"spec"][u"labels"][u"RecurringJob"].isString()) {
            co_await access.objects.remove(longhornRef(u"Snapshot"_s, name), access.stop);
        }
    }
    co_return {};
}

/// A backup has no state until Longhorn has attached its volume.
Async<QString> describeBackup(VolumeAccess access, LivingVolume volume, QJsonValue status)
{
    if (!status[u"state"].toString().isEmpty()) {
        co_return Text::tr("waiting for the backup of %1: %2%")
            .arg(volume.name())
            .arg(status[u"progress"].toInt());
    }
    CASTELLO_CO_TRY(object, access.read(longhornRef(u"Volume"_s, volume.volume)));
    co_return Text::tr("waiting for the backup of %1 to start; the volume is %2")
        .arg(volume.name(), object.value(u"status")[u"state"].toString(u"unknown"_s));
}

Async<VolumeBackup> backUpOnce(VolumeAccess access, LivingVolume volume)
{
    const QString moment = QString::number(access.now().time_since_epoch().count());
    const QString name = u"backup-"_s
        + QUuid::createUuidV5({}, volume.volume + moment).toString(QUuid::Id128).right(16);
    const KubernetesRef which = longhornRef(u"Backup"_s, name);
    CASTELLO_CO_CHECK(takeSnapshot(access, volume, name));
    CASTELLO_CO_CHECK(access.create(which, backupOf(access.cluster->castle, volume, name)));
    auto movedAt = access.now();
    int progress = 0;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(object, access.read(which));
        const QJsonValue status = object.value(u"status");
        if (const auto backup = wholeBackup(object); backup && backup->volume == volume.volume) {
            CASTELLO_CO_CHECK(deleteEarlierSnapshots(access, volume.volume, name));
            co_return *backup;
        }
        if (object.isEmpty() || status[u"state"] == "Error"_L1
            || status[u"state"] == "Unknown"_L1) {
            co_await access.objects.remove(longhornRef(u"Snapshot"_s, name), access.stop);
            co_return failure(ErrorCode::Unexpected,
                Text::tr("the backup failed; check that the backup target is running and has free "
                         "space"),
                status[u"error"].toString());
        }
        movedAt
            = std::exchange(progress, status[u"progress"].toInt()) == status[u"progress"].toInt()
            ? movedAt
            : access.now();
        CASTELLO_CO_TRY(condition, describeBackup(access, volume, status));
        if (access.now() - movedAt > kStallPatience && status[u"state"].toString().isEmpty()) {
            co_return failureWithRemedy(ErrorCode::Timeout,
                Text::tr("Timed out %1.").arg(condition),
                {Text::tr("To see the cause of this error, run"),
                    access.cluster->suggest(Suggestion::Health)});
        }
        if (access.now() - movedAt > kStallPatience) {
            co_return failure(ErrorCode::Timeout,
                Text::tr(
                    "the backup has been stuck at %1% for half an hour; check the backup target")
                    .arg(progress));
        }
        access.say(condition);
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

Async<VolumeBackup> backUp(VolumeAccess access, LivingVolume volume)
{
    if (volume.isFaulted) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("the volume is faulted and cannot be read; bring the machines that hold its "
                     "replicas back online"));
    }
    auto backup = co_await backUpOnce(access, volume);
    if (!backup && backup.error().code == ErrorCode::Unexpected) { // goes on where that one ended
        backup = co_await backUpOnce(access, volume);
    }
    co_return backup;
}

Async<VolumeBackup> backUpOrStop(VolumeAccess access, LivingVolume volume, std::stop_source others)
{
    auto backup = co_await backUp(access, volume);
    if (!backup) {
        others.request_stop();
    }
    co_return backup;
}

} // namespace

Async<void> requireBackupTarget(VolumeAccess access, ObservedVolumes seen)
{
    if (const QString mismatch = seen.targetMismatch(access.cluster->castle); !mismatch.isEmpty()) {
        co_return failure(ErrorCode::Conflict, mismatch);
    }
    co_return co_await syncBackupTarget(access);
}

Async<QList<Result<VolumeBackup>>> backUpEach(VolumeAccess access, QList<LivingVolume> volumes)
{
    const std::function one
        = [access](LivingVolume volume) { return backUp(access, std::move(volume)); };
    CASTELLO_CO_TRY(backups, inLanes<VolumeBackup, LivingVolume>(volumes, kBackupsAtOnce, one));
    co_return QList<Result<VolumeBackup>>(backups.begin(), backups.end());
}

Async<QList<Result<VolumeBackup>>> backUpAllOrStop(VolumeAccess access, QList<LivingVolume> volumes)
{
    std::stop_source all;
    const std::stop_callback passOn(access.stop, [&all] { all.request_stop(); });
    access.stop = all.get_token();
    const std::function one = [access, all](LivingVolume volume) {
        return backUpOrStop(access, std::move(volume), all);
    };
    CASTELLO_CO_TRY(backups, inLanes<VolumeBackup, LivingVolume>(volumes, kBackupsAtOnce, one));
    co_return QList<Result<VolumeBackup>>(backups.begin(), backups.end());
}

} // namespace castello
