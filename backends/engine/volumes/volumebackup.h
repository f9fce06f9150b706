// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/backuptarget.h"

namespace castello {

/// Prepares a backup. Errors: Conflict if Longhorn uses another target than the castle names; as
/// syncBackupTarget.
[[nodiscard]] Async<void> requireBackupTarget(VolumeAccess access, ObservedVolumes seen);

/// Takes a snapshot of each volume, backs it up and waits for the result. One failure holds up no
/// other volume. The results have the order of `volumes`.
[[nodiscard]] Async<QList<Result<VolumeBackup>>> backUpEach(
    VolumeAccess access, QList<LivingVolume> volumes);

/// The same, but the first failure cancels the other backups.
[[nodiscard]] Async<QList<Result<VolumeBackup>>> backUpAllOrStop(
    VolumeAccess access, QList<LivingVolume> volumes);

} // namespace castello
