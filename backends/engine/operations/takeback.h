// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/backuptarget.h"
#include "backends/engine/volumes/leftvolumes.h"

namespace castello {

/// A claim with what it can be taken back to.
struct ClaimBackups
{
    LivingVolume volume;
    QList<VolumeBackup> backups; ///< newest first; also those of volumes that it had before
    QStringList foreign; ///< those that may be of another cluster; they are restored only by name
};

/// Of every claim, by name. Errors: NotFound (the castle has no secrets), and those of
/// lookAtVolumes.
[[nodiscard]] Async<QList<ClaimBackups>> backupsByClaim(SitePointer site, std::stop_token stop);

/// Errors: as backupsByClaim.
[[nodiscard]] Async<VolumeInventory> listVolumes(SitePointer site, std::stop_token stop);

/// One claim and one of its backups.
struct TakeBack
{
    LivingVolume volume;
    VolumeBackup backup;
    bool isForeign = false; ///< see ClaimBackups::foreign
};

/// `when`: the name of a backup, a day (`2026-12-24`, its last backup or else an earlier one), or
/// empty for the newest. Changes nothing. Errors: NotFound, naming what there is; InvalidInput.
[[nodiscard]] Async<TakeBack> proposeTakeBack(
    SitePointer site, QString claim, QString when, std::stop_token stop);

/// Errors: as syncBackupTarget and replaceVolume.
[[nodiscard]] Async<void> takeBack(
    ClusterPointer cluster, TakeBack order, steps::Say say, std::stop_token stop);

} // namespace castello
