// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/async/deadline.h"
#include "backends/engine/files/infrastructure.h"
#include "backends/engine/volumes/claims.h"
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

Async<VolumeAccess> accessFor(
    const ClusterPointer &cluster, StepNotes *context, std::stop_token stop)
{
    return VolumeAccess::open(
        cluster,
        [context](const QString &condition) { context->report(condition); },
        std::move(stop));
}

Async<void> keepListInGit(VolumeAccess access)
{
    if (const auto &repository = access.cluster->castle.gitops.infrastructure) {
        access.say(Text::tr("%1 to take the castle's files").arg(repository->remote));
        CASTELLO_CO_CHECK(keepInfrastructure(access.cluster->site, access.stop));
    }
    co_return {};
}

Async<LastBackup> backUpAndList(VolumeAccess access)
{
    if (!access.cluster->world.isKubernetesReachable) {
        co_return failure(ErrorCode::Unreachable,
            Text::tr("the cluster does not answer; a deploy starts its machines"));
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

} // namespace

Async<QString> backUpVolumes(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessFor(cluster, context, stop));
    const auto made = co_await backUpAndList(access);
    if (made && !made->runningPods.isEmpty()) {
        context->warn(Text::tr("these pods have no controller that could be held back, and ran on; "
                               "their backups are as after a power cut: %1")
                .arg(made->runningPods.join(u", ")));
    }
    if (made) {
        co_return Text::tr("%n volume(s) backed up, and listed in %1", nullptr, made->volumes)
            .arg(ownFile(cluster->castle, kVolumeListFile));
    }
    const Deadline afterStop(*cluster->clock, 900ms, {});
    access.stop = stop.stop_requested() ? afterStop.token() : stop;
    bool isUncordoned = true;
    if (cluster->world.isKubernetesReachable) {
        isUncordoned = (co_await uncordonAll(access)).has_value();
    }
    if (!isUncordoned) {
        context->warn(Text::tr("machines may still be cordoned, and applications stopped; a deploy "
                               "lets them run again"));
    }
    Error error = made.error();
    if (error.code != ErrorCode::Cancelled) {
        error = {error.code,
            Text::tr("no last backup, so nothing was destroyed; “--without-data” destroys without "
                     "one. %1")
                .arg(error.toString()),
            {},
            {}};
    }
    co_return std::unexpected(error);
}

Async<QString> reserveVolumes(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessFor(cluster, context, stop));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    int reserved = 0;
    for (const KeptVolume &volume : seen.awaited()) {
        if (seen.holderOf(volume.claim) == nullptr) {
            CASTELLO_CO_CHECK(reserveVolume(access, volume));
            ++reserved;
        }
    }
    co_return Text::tr("%n volume(s) reserved", nullptr, reserved);
}

Async<QString> awaitBackupTarget(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessFor(cluster, context, stop));
    CASTELLO_CO_CHECK(syncBackupTarget(access));
    co_return Text::tr("is available");
}

Async<QString> restoreVolume(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessFor(cluster, context, stop));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    // A destroy or a move was given up, and the plan could not see the cordons of stopped machines.
    if (seen.list.finalAt.isValid() && seen.list.cluster == seen.cluster) {
        CASTELLO_CO_CHECK(uncordonAll(access));
    }
    const QList<KeptVolume> awaited = seen.awaited();
    const auto kept = std::ranges::find(awaited, step.subject, &KeptVolume::claim);
    const LivingVolume *holder = seen.holderOf(step.subject);
    if (kept == awaited.cend()) {
        co_return Text::tr("is there already");
    }
    if (holder == nullptr || (!holder->isRestoring && holder->volume != kept->volume)) {
        co_return failure(ErrorCode::Conflict,
            holder ? displacedText(access.cluster->castle, *kept)
                   : Text::tr("its claim was deleted meanwhile; deploy again"));
    }
    CASTELLO_CO_TRY(backup, finishRestore(access, *kept, *holder));
    co_return Text::tr("is as it was on %1")
        .arg(QLocale().toString(backup.time.toLocalTime(), QLocale::ShortFormat));
}

Async<QString> listVolumes(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessFor(cluster, context, stop));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    const VolumeList list = seen.nextList();
    if (const auto saved = saveVolumeList(*cluster->site, list); !saved) {
        co_return std::unexpected(saved.error());
    }
    if (const auto kept = co_await keepListInGit(access); !kept && !stop.stop_requested()) {
        context->warn(
            Text::tr("the castle's files cannot be kept in Git: %1").arg(kept.error().toString()));
    }
    if (const QList<KeptVolume> displaced = seen.displaced(); !displaced.isEmpty()) {
        co_return failure(
            ErrorCode::Conflict, displacedText(access.cluster->castle, displaced.first()));
    }
    co_return Text::tr("%n volume(s) listed", nullptr, int(list.volumes.size()));
}

} // namespace castello::steps
