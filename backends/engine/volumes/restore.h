// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/backuptarget.h"

namespace castello {

/// Gives a reserved volume its data: the newest backup of `kept`, which is no older than the one
/// that is listed. One whose restore failed before is replaced. Returns the backup. Precondition:
/// syncBackupTarget. Errors: NotFound (the backup), Unexpected (the restore).
[[nodiscard]] Async<VolumeBackup> finishRestore(
    VolumeAccess access, KeptVolume kept, LivingVolume reserved);

/// Restores the backup into a new volume while the pods run on, then gives the claim that one in
/// place of `current`, which stays. Goes on where it was stopped, when it is done again.
[[nodiscard]] Async<void> replaceVolume(
    VolumeAccess access, KeptVolume current, VolumeBackup backup);

} // namespace castello
