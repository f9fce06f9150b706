// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/backuptarget.h"

namespace castello {

struct ClaimBackup
{
    QString claim;
    Result<VolumeBackup> backup;
};

struct BackupsMade
{
    QList<ClaimBackup> claims;
    std::optional<Error> gitTrouble {}; ///< the list of volumes is saved, and could not be pushed
};

/// Backs up one PVC, or all if `claim` is empty, while their pods run, and records the backups in
/// the list of volumes. Errors: InvalidInput if the castle has no backups; NotFound; Conflict
/// during a deploy; as requireBackupTarget and saveVolumeList.
[[nodiscard]] Async<BackupsMade> backUpNow(
    SitePointer site, QString claim, steps::Say say, std::stop_token stop);

} // namespace castello
