// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/async/deadline.h"
#include "backends/engine/secrets/infrastructure.h"
#include "backends/engine/volumes/claims.h"
#include "backends/engine/volumes/feature.h"
#include "backends/engine/volumes/lastbackup.h"
#include "backends/engine/volumes/restore.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QLocale>

namespace castello::steps {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Async<void> keepListInGit(VolumeAccess access)
{
    if (const auto &repository = access.cluster->castle.gitops.infrastructure) {
        access.say(Text::tr("pushing the castle's files to %1").arg(repository->remote));
        CASTELLO_CO_CHECK(keepInfrastructure(access.cluster->site, access.stop));
    }
    co_return {};
}

Async<LastBackup> backUpAndList(VolumeAccess access)
{
    if (!access.cluster->world.isKubernetesReachable) {
        co_return failure(ErrorCode::Unreachable,
            Text::tr("the cluster is unreachable; run a deploy to start its machines"));
    }
    const Site &site = *access.cluster->site;
    CASTELLO_CO_TRY(made, makeLastBackup(access));
    auto kept = saveVolumeList(site, made.list);
    if (kept) {
        kept = co_await keepListInGit(access);
    }
    if (!kept) { // pods will write again
        made.list.finalAt = {};
        (void)saveVolumeList(site, made.list);
        co_return std::unexpected(kept.error());
    }
    co_return made;
}

/// The PVCs that have backups in the target and no entry in the list. Other castles' are left out.
Async<QStringList> unlistedBackups(VolumeAccess access)
{
    constexpr int kMostAttempts = 30; // Longhorn reads the folders of the volumes one by one
    const auto isRead
        = [](const QJsonObject &it) { return it[u"status"][u"lastSyncedAt"].isString(); };
    QList<QJsonObject> folders;
    for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
        CASTELLO_CO_TRY(listed, access.list(longhornRef(u"BackupVolume"_s)));
        folders = listed;
        if (std::ranges::all_of(folders, isRead)) {
            break;
        }
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
    const VolumeList list = loadVolumeList(*access.cluster->site).value_or(VolumeList());
    QStringList claims;
    for (const QJsonObject &folder : std::as_const(folders)) {
        const BackupOwner owner = ownerOfBackup(folder[u"status"][u"labels"]);
        if (!owner.claim.isEmpty() && !owner.isOtherThan(access.cluster->castle)
            && !claims.contains(owner.claim)
            && !std::ranges::contains(list.volumes, owner.claim, &KeptVolume::claim)) {
            claims.append(owner.claim);
        }
    }
    co_return claims;
}

/// Before a destroy without a last backup. Only a list that cannot be written stops it.
Async<QString> listEarlierBackups(VolumeAccess access, StepNotes *context)
{
    const ObservedVolumes &seen = access.cluster->world.volumes;
    if (seen.cluster.isEmpty()) {
        co_return Text::tr("the cluster is unreachable, so the volume list is not updated");
    }
    const VolumeList list = seen.nextList();
    if (list.volumes.isEmpty() && seen.list.volumes.isEmpty()) {
        co_return Text::tr("no volume has a backup");
    }
    if (const auto saved = saveVolumeList(*access.cluster->site, list); !saved) {
        co_return std::unexpected(saved.error());
    }
    if (const auto kept = co_await commitVolumeList(access.cluster->site, access.stop); !kept) {
        context->warn(kept.error().toString());
    }
    co_return Text::tr(
        "%n volume(s) listed in the castle's volume list file", nullptr, int(list.volumes.size()));
}

Async<QString> backUpVolumes(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    const auto made = co_await backUpAndList(access);
    if (made && !made->runningPods.isEmpty()) {
        context->warn(Text::tr(
            "these pods kept running because they have no controller that could be paused, so "
            "their backups are only crash-consistent, as after a power failure: %1")
                .arg(made->runningPods.join(u", ")));
    }
    if (made) {
        co_return Text::tr("%n volume(s) backed up, and listed in %1", nullptr, made->volumes)
            .arg(ownFile(cluster->castle, kVolumeListFile));
    }
    // A cancel waits for this, because every application would stay down without it.
    const Deadline afterStop(*cluster->clock, 1min, {});
    if (stop.stop_requested()) {
        context->report(Text::tr("uncordoning the nodes, so that the applications start again"));
    }
    access.stop = stop.stop_requested() ? afterStop.token() : stop;
    bool isUncordoned = true;
    if (cluster->world.isKubernetesReachable) {
        isUncordoned = (co_await uncordonAll(access)).has_value();
    }
    if (!isUncordoned) {
        context->warn(Text::tr("machines may still be cordoned and applications stopped; run a "
                               "deploy to start them again"));
    }
    Error error = made.error();
    if (error.code != ErrorCode::Cancelled) {
        error.message = Text::tr("the final backup failed, so nothing was destroyed; to destroy "
                                 "without a backup, add “--without-data”. %1")
                            .arg((error.context + QStringList {error.message}).join(u": "));
        error.context.clear();
    }
    co_return std::unexpected(error);
}

Async<QString> reserveVolumes(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    int reserved = 0;
    for (const KeptVolume &volume : seen.awaited()) {
        if (seen.holderOf(volume.claim) == nullptr) {
            CASTELLO_CO_CHECK(reserveVolume(access, volume));
            ++reserved;
        }
        CASTELLO_CO_CHECK(createClaimForOperator(access, volume));
    }
    co_return Text::tr("%n volume(s) reserved for restoring from backup", nullptr, reserved);
}

Async<QString> awaitBackupTarget(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    CASTELLO_CO_CHECK(syncBackupTarget(access));
    if (!cluster->world.isBootstrapped) {
        CASTELLO_CO_TRY(unlisted, unlistedBackups(access));
        if (!unlisted.isEmpty()) {
            context->warn(Remedy(Text::tr("To list the backups that you can restore, run"),
                cluster->suggest(Suggestion::Backups))
                    .after(
                        Text::tr("the backup target has backups of PVCs that are not in the volume "
                                 "list %1, so these PVCs are not restored and start empty: %2")
                            .arg(ownFile(cluster->castle, kVolumeListFile), unlisted.join(u", "))));
        }
    }
    co_return Text::tr("the backup target is available");
}

Async<QString> restoreVolume(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    // A destroy or a move was given up, and the plan could not see the cordons of stopped machines.
    if (seen.list.finalAt.isValid() && seen.list.cluster == seen.cluster) {
        CASTELLO_CO_CHECK(uncordonAll(access));
    }
    const QList<KeptVolume> awaited = seen.awaited();
    const auto kept = std::ranges::find(awaited, step.subject, &KeptVolume::claim);
    const LivingVolume *holder = seen.holderOf(step.subject);
    if (kept == awaited.cend()) {
        co_return Text::tr("the volume already exists");
    }
    if (holder == nullptr || (!holder->isRestoring && holder->volume != kept->volume)) {
        co_return failureWithRemedy(ErrorCode::Conflict,
            holder ? displacedNote(access.cluster->castle, *kept, access.cluster->world.scope)
                   : Note(Text::tr("the PVC was deleted in the meantime; deploy again")));
    }
    CASTELLO_CO_TRY(backup, finishRestore(access, *kept, *holder));
    co_return Text::tr("restored from the backup of %1")
        .arg(QLocale().toString(backup.time.toLocalTime(), QLocale::ShortFormat));
}

Async<QString> listVolumes(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    if (cluster->isBeingDestroyed) {
        co_return co_await listEarlierBackups(access, context);
    }
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    const VolumeList list = seen.nextList();
    if (const auto saved = saveVolumeList(*cluster->site, list); !saved) {
        co_return std::unexpected(saved.error());
    }
    if (const auto kept = co_await keepListInGit(access); !kept && !stop.stop_requested()) {
        context->warn(Text::tr("the castle's files cannot be stored in Git: %1")
                .arg(kept.error().toString()));
    }
    if (const QList<KeptVolume> displaced = seen.displaced(); !displaced.isEmpty()) {
        co_return failureWithRemedy(ErrorCode::Conflict,
            displacedNote(access.cluster->castle, displaced.first(), access.cluster->world.scope));
    }
    co_return Text::tr(
        "%n volume(s) listed in the castle's volume list file", nullptr, int(list.volumes.size()));
}

} // namespace

QList<StepHandler> backupSteps()
{
    return {
        {StepKind::BackUpVolumes, backUpVolumes},
        {StepKind::ReserveVolumes, reserveVolumes},
        {StepKind::AwaitBackupTarget, awaitBackupTarget},
        {StepKind::RestoreVolume, restoreVolume},
        {StepKind::ListVolumes, listVolumes},
    };
}

} // namespace castello::steps
