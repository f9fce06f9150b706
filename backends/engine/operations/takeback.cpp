// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/takeback.h"

#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/engine/volumes/restore.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/base/text.h"
#include "model/health/assess.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<VolumeAccess> accessOf(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(hasSecrets, loadAccess(site, stop));
    if (!hasSecrets) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no cluster yet: the first deploy creates it").arg(site->castle.name));
    }
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(access, VolumeAccess::open(cluster, {}, stop));
    const auto answer
        = co_await cluster->kubernetes()->readyz(stop); // a person does not wait for it
    if (!answer && !stop.stop_requested() && isListClosed(*site)) {
        co_return failureWithRemedy(ErrorCode::NotFound,
            Text::tr("the cluster %1 is destroyed").arg(site->castle.name),
            {Text::tr("To see the backups that the next deploy restores, run"),
                site->suggest(Suggestion::Plan)});
    }
    if (!answer) {
        co_return std::unexpected(answer.error());
    }
    co_return access;
}

/// Longhorn lists every backup in the target's folder, and other clusters have PVCs of the same
/// names.
QStringList foreignAmong(const QList<VolumeBackup> &backups,
    const LivingVolume &volume,
    const ObservedVolumes &seen,
    const Site &site)
{
    const bool isShared = sharesBackupTarget(site);
    QStringList names;
    for (const VolumeBackup &backup : backups) {
        const bool hasOwnLabel
            = !isShared && !backup.owner.castle.isNull() && !backup.owner.isOtherThan(site.castle);
        if (!hasOwnLabel && backup.name != volume.backup
            && !std::ranges::contains(seen.living, backup.volume, &LivingVolume::volume)) {
            names.append(backup.name);
        }
    }
    return names;
}

} // namespace

Async<QList<ClaimBackups>> backupsByClaim(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessOf(site, stop));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    CASTELLO_CO_TRY(all, volumeBackups(access));
    QList<ClaimBackups> claims;
    for (const LivingVolume &volume : std::as_const(seen.living)) {
        QList<VolumeBackup> backups = all;
        backups.removeIf([&volume](const VolumeBackup &it) {
            return it.owner.claim != volume.claim && it.volume != volume.volume;
        });
        if (!volume.claim.isEmpty()) {
            claims.append({volume, backups, foreignAmong(backups, volume, seen, *site)});
        }
    }
    co_return claims;
}

Async<VolumeInventory> listVolumes(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, accessOf(site, stop));
    co_return co_await takeVolumeInventory(access);
}

Async<TakeBack> proposeTakeBack(SitePointer site, QString claim, QString when, std::stop_token stop)
{
    CASTELLO_CO_TRY(claims, backupsByClaim(site, stop));
    QStringList names;
    std::ranges::transform(
        claims, std::back_inserter(names), [](const ClaimBackups &it) { return it.volume.claim; });
    if (!names.contains(claim)) {
        co_return failure(ErrorCode::NotFound,
            names.isEmpty() ? Text::tr("no PVC has a volume; deploy the application first")
                            : Text::tr("%1 is not a PVC with a volume; use one of these: %2")
                                  .arg(claim, someOf(names)));
    }
    const auto [volume, backups, foreign] = claims.at(names.indexOf(claim));
    if (volume.isRestoring && !volume.isFaulted) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("a restore of %1 is not finished; run a deploy to continue it").arg(claim));
    }
    const QDate day = QDate::fromString(when, Qt::ISODate);
    const auto chosen = std::ranges::find_if(backups, [&](const VolumeBackup &it) {
        const bool isDue = when.isEmpty() || (day.isValid() && it.time.toLocalTime().date() <= day);
        return it.name == when || (isDue && !foreign.contains(it.name));
    });
    if (chosen == backups.cend()) {
        co_return failureWithRemedy(ErrorCode::NotFound,
            Text::tr("%1 has no such backup").arg(claim),
            {Text::tr("Give the name or the day (YYYY-MM-DD) of a backup. To list them, run"),
                site->suggest(Suggestion::Backups)});
    }
    CASTELLO_CO_TRY(access, accessOf(site, stop));
    CASTELLO_CO_TRY(object, access.read(claimRef(claim)));
    const bool namesItsVolume = object.value(u"spec")[u"volumeName"].isString()
        && !object.value(u"metadata")[u"annotations"][u"pv.kubernetes.io/bound-by-controller"]
                .isString();
    if (namesItsVolume) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("the PVC %1 sets its own volumeName; restore the backup in the Longhorn UI, "
                     "and set volumeName to the new volume")
                .arg(claim));
    }
    co_return TakeBack {volume, *chosen, foreign.contains(chosen->name)};
}

Async<void> takeBack(ClusterPointer cluster, TakeBack order, steps::Say say, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::open(cluster, say, stop));
    CASTELLO_CO_CHECK(syncBackupTarget(access));
    // By the list a deploy ends what is stopped here.
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    VolumeList list = seen.nextList();
    if (!std::ranges::contains(list.volumes, order.volume.claim, &KeptVolume::claim)) {
        list.volumes.append(order.volume);
        list.volumes.last().backup = order.backup.name;
    }
    if (const auto saved = saveVolumeList(*cluster->site, list); !saved) {
        co_return std::unexpected(saved.error());
    }
    CASTELLO_CO_CHECK(replaceVolume(access, order.volume, order.backup));
    CASTELLO_CO_CHECK(refreshVolumeList(cluster, stop));
    if (const auto kept = co_await commitVolumeList(cluster->site, stop); !kept) {
        say(Text::tr("warning: %1").arg(kept.error().toString()));
    }
    co_return {};
}

} // namespace castello
