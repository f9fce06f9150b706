// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: longhorn-manager 1.12.1, snapshot_controller.go, backup_controller.go and their webhooks.
// A cordon keeps no volume from being attached for its backup.
#include "backends/engine/volumes/lastbackup.h"

#include "backends/async/lanes.h"
#include "backends/engine/volumes/backuptarget.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "backends/kubernetes/outofservice.h"
#include "model/base/text.h"
#include "model/generate/flux/backupcomponents.h"

#include <QJsonDocument>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kBackupsAtOnce = 4;
constexpr auto kPodPatience = 10min;
constexpr auto kSnapshotPatience = 10min;
constexpr auto kStallPatience = 30min; ///< for one more per cent

Async<void> setCordoned(VolumeAccess access, bool isCordoned)
{
    CASTELLO_CO_TRY(machines, access.list({u"v1"_s, u"Node"_s}));
    for (const QJsonObject &object : std::as_const(machines)) {
        const KubernetesNode machine = toKubernetesNode(object);
        const KubernetesRef which {u"v1"_s, u"Node"_s, {}, machine.name};
        if (!machine.isReady) { // and perhaps out of service, which it stays
            continue;
        }
        if (!isCordoned && machine.isCordonedByUs) {
            co_await setOutOfService(access.objects, machine.name, false, access.stop);
        }
        if (isCordoned ? !machine.isUnschedulable : machine.isCordonedByUs) {
            CASTELLO_CO_CHECK(access.patch(which, cordonPatch(isCordoned)));
        }
    }
    co_return {};
}

QStringList claimsOf(const QList<LivingVolume> &volumes)
{
    QStringList claims;
    std::ranges::transform(volumes, std::back_inserter(claims), &LivingVolume::claim);
    return claims;
}

/// Their successors find no machine. Returns those that would come back at once, or never.
Async<QStringList> stopPods(VolumeAccess access, QStringList claims)
{
    const auto end = access.now() + kPodPatience;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(pods, podsUsing(access, claims));
        QStringList staying;
        QStringList going;
        for (const QJsonObject &object : std::as_const(pods)) {
            const KubernetesPod pod = toKubernetesPod(object);
            const KubernetesRef which {u"v1"_s, u"Pod"_s, pod.space, pod.name};
            (pod.isDaemon || pod.isBare ? staying : going).append(pod.space + u'/' + pod.name);
            if (!pod.isDaemon && !pod.isBare && !pod.isEnding) {
                CASTELLO_CO_CHECK(access.remove(which));
            }
        }
        if (going.isEmpty()) {
            co_return staying;
        }
        if (access.now() > end) {
            co_return failure(ErrorCode::Timeout,
                Text::tr("these pods do not end: %1. If their machine is dead, mark it with "
                         "“castello out-of-service”")
                    .arg(going.join(u", ")));
        }
        access.say(Text::tr("%n pod(s) with volumes to end", nullptr, int(going.size())));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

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
            co_return failure(ErrorCode::Timeout,
                Text::tr("Longhorn takes no snapshot of it; “castello health” may say why"),
                snapshot[u"status"][u"error"].toString());
        }
        access.say(Text::tr("the snapshot of %1").arg(volume.name()));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

/// With the labels that Longhorn gives its own: whose it is, and which job prunes it.
QJsonObject backupOf(const LivingVolume &volume, const QString &snapshot)
{
    const QJsonObject owner {{u"pvName"_s, volume.persistentVolume},
        {u"namespace"_s, claimRef(volume.claim).space},
        {u"pvcName"_s, claimRef(volume.claim).name}};
    const QJsonObject labels {{u"RecurringJob"_s, kBackupJob},
        {u"KubernetesStatus"_s,
            QString::fromUtf8(QJsonDocument(owner).toJson(QJsonDocument::Compact))}};
    return {{u"metadata"_s,
                QJsonObject {{u"labels"_s,
                    QJsonObject {
                        {u"backup-target"_s, u"default"_s}, {u"backup-volume"_s, volume.volume}}}}},
        {u"spec"_s,
            QJsonObject {{u"snapshotName"_s, snapshot},
                {u"backupMode"_s, u"incremental"_s},
                {u"labels"_s, labels}}}};
}

Async<VolumeBackup> backUpOnce(VolumeAccess access, LivingVolume volume)
{
    const QString moment = QString::number(access.now().time_since_epoch().count());
    const QString name = u"backup-"_s
        + QUuid::createUuidV5({}, volume.volume + moment).toString(QUuid::Id128).right(16);
    const KubernetesRef which = longhornRef(u"Backup"_s, name);
    CASTELLO_CO_CHECK(takeSnapshot(access, volume, name));
    CASTELLO_CO_CHECK(access.create(which, backupOf(volume, name)));
    auto movedAt = access.now();
    int progress = 0;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(object, access.read(which));
        const QJsonValue status = object.value(u"status");
        if (const auto backup = wholeBackup(object); backup && backup->volume == volume.volume) {
            co_return *backup;
        }
        if (object.isEmpty() || status[u"state"] == "Error"_L1
            || status[u"state"] == "Unknown"_L1) {
            co_return failure(ErrorCode::Unexpected,
                Text::tr("its backup failed; see that the target runs and has room"),
                status[u"error"].toString());
        }
        movedAt
            = std::exchange(progress, status[u"progress"].toInt()) == status[u"progress"].toInt()
            ? movedAt
            : access.now();
        if (access.now() - movedAt > kStallPatience) {
            co_return failure(ErrorCode::Timeout,
                Text::tr(
                    "its backup has stood at %1% for half an hour; see what holds the target up")
                    .arg(progress));
        }
        access.say(Text::tr("the backup of %1: %2%").arg(volume.name()).arg(progress));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

Async<VolumeBackup> backUp(VolumeAccess access, LivingVolume volume)
{
    if (volume.isFaulted) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("it is faulted, and cannot be read; bring its machines back"));
    }
    auto backup = co_await backUpOnce(access, volume);
    if (!backup && backup.error().code == ErrorCode::Unexpected) { // goes on where that one ended
        backup = co_await backUpOnce(access, volume);
    }
    co_return backup;
}

QList<LivingVolume> volumesWithData(const ObservedVolumes &seen)
{
    QList<LivingVolume> volumes = seen.living;
    volumes.removeIf([](const LivingVolume &it) { return !it.hasData; });
    return volumes;
}

Async<LastBackup> backUpAll(VolumeAccess access, QStringList runningPods)
{
    CASTELLO_CO_TRY(before, lookAtVolumes(access));
    const QList<LivingVolume> due = volumesWithData(before);
    const std::function one
        = [access](LivingVolume volume) { return backUp(access, std::move(volume)); };
    CASTELLO_CO_TRY(backups, inLanes<VolumeBackup, LivingVolume>(due, kBackupsAtOnce, one));
    CASTELLO_CO_TRY(pods, podsUsing(access, claimsOf(due)));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));

    QStringList failures;
    for (LivingVolume &volume : seen.living) {
        const qsizetype which
            = std::ranges::find(due, volume.volume, &LivingVolume::volume) - due.cbegin();
        if (which < due.size() && backups.at(which)) {
            volume.backup = backups.at(which)->name;
            volume.backedUpAt = backups.at(which)->time;
        } else if (volume.hasData) {
            failures << volume.name() + u": "_s
                    + (which < due.size() ? backups.at(which).error().toString()
                                          : Text::tr("it is new; try again"));
        }
    }
    for (const QJsonObject &pod : std::as_const(pods)) {
        if (const QString name = refOf(pod).space + u'/' + refOf(pod).name;
            !toKubernetesPod(pod).isDaemon && !runningPods.contains(name)) {
            failures
                << Text::tr("%1 has started meanwhile, and may have written; try again").arg(name);
        }
    }
    VolumeList list = seen.nextList();
    if (!failures.isEmpty()) { // those that were made are not forgotten
        co_return saveVolumeList(*access.cluster->site, list).and_then([&failures] {
            return Result<LastBackup>(failure(ErrorCode::Unexpected, failures.join(u'\n')));
        });
    }
    list.finalAt = access.cluster->now();
    co_return LastBackup {list, int(due.size()), runningPods};
}

} // namespace

Async<LastBackup> makeLastBackup(VolumeAccess access)
{
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    if (const QList<KeptVolume> displaced = seen.displaced(); !displaced.isEmpty()) {
        co_return failure(
            ErrorCode::Conflict, displacedText(access.cluster->castle, displaced.first()));
    }
    const QList<LivingVolume> due = volumesWithData(seen);
    if (!due.isEmpty()) {
        CASTELLO_CO_CHECK(syncBackupTarget(access));
    }
    CASTELLO_CO_CHECK(setCordoned(access, true));
    CASTELLO_CO_TRY(runningPods, stopPods(access, claimsOf(due)));
    co_return co_await backUpAll(access, runningPods);
}

Async<void> uncordonAll(VolumeAccess access)
{
    return setCordoned(std::move(access), false);
}

} // namespace castello
