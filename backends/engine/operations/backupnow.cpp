// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/engine/operations/backupnow.h"

#include "backends/engine/core/lease.h"
#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/volumes/volumebackup.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "backends/engine/workflow/engine.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Result<QList<LivingVolume>> volumesToBackUp(const ObservedVolumes &seen, const QString &claim)
{
    QList<LivingVolume> volumes = seen.living;
    volumes.removeIf([](const LivingVolume &it) { return it.claim.isEmpty() || !it.hasData; });
    QStringList claims;
    std::ranges::transform(volumes, std::back_inserter(claims), &LivingVolume::claim);
    if (claim.isEmpty()) {
        return volumes;
    }
    if (claims.contains(claim)) {
        return QList {volumes.at(claims.indexOf(claim))};
    }
    return failure(ErrorCode::NotFound,
        claims.isEmpty() ? Text::tr("no PVC has a volume; deploy the application first")
                         : Text::tr("%1 is not a PVC with a Longhorn volume. Name one of these: %2")
                               .arg(claim, claims.join(", "_L1)));
}

} // namespace

Async<BackupsMade> backUpNow(SitePointer site, QString claim, steps::Say say, std::stop_token stop)
{
    if (!site->castle.components.backups) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 has no backup target. Set components.backups.target and deploy")
                .arg(site->castle.name));
    }
    const auto journal = takeJournal(*site); // no deploy writes the list meanwhile
    if (!journal) {
        co_return std::unexpected(journal.error());
    }
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    if (const auto lease = othersLease(*cluster, cluster->world.vms)) {
        co_return refuse(*lease);
    }
    if (!cluster->world.isKubernetesReachable) {
        co_return failureWithRemedy(ErrorCode::Unreachable,
            Text::tr("the Kubernetes API of %1 does not respond, so no backup was made")
                .arg(site->castle.name),
            {Text::tr("To see the cause of this error, run"), site->suggest(Suggestion::Health)});
    }
    CASTELLO_CO_TRY(access, VolumeAccess::open(cluster, say, stop));
    CASTELLO_CO_TRY(before, lookAtVolumes(access));
    const auto due = volumesToBackUp(before, claim);
    if (!due || due->isEmpty()) {
        co_return due.transform([](const auto &) { return BackupsMade(); });
    }
    CASTELLO_CO_CHECK(requireBackupTarget(access, before));
    CASTELLO_CO_TRY(backups, backUpEach(access, *due));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    BackupsMade made;
    for (qsizetype i = 0; i < due->size(); ++i) {
        made.claims.append({due->at(i).claim, backups.at(i)});
        const auto volume
            = std::ranges::find(seen.living, due->at(i).volume, &LivingVolume::volume);
        if (backups.at(i) && volume != seen.living.end()) { // its status may not show it yet
            volume->backup = backups.at(i)->name;
            volume->backedUpAt = backups.at(i)->time;
        }
    }
    if (const auto saved = saveVolumeList(*site, seen.nextList()); !saved) {
        co_return std::unexpected(saved.error());
    }
    if (const auto kept = co_await commitVolumeList(site, stop); !kept) {
        made.gitTrouble = kept.error();
    }
    co_return made;
}

} // namespace castello
