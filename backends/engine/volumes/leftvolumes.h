// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

/// Volumes that keep their data after an application was removed or renamed, or after a restore.
namespace castello {

struct VolumeInventory
{
    /// Volumes without a PVC, and those whose PVC Flux no longer applies and no pod uses.
    QList<LivingVolume> leftBehind;
    QList<LivingVolume> inUse;

    /// `name` is a PVC or Longhorn's name of the volume. Errors: NotFound, Conflict (it is in use).
    [[nodiscard]] Result<LivingVolume> findLeftBehind(const QString &name) const;
    /// The volume that `claim` has now. Errors: NotFound, InvalidInput (`volume` does not fit it).
    [[nodiscard]] Result<LivingVolume> findReplaced(
        const QString &claim, const LivingVolume &volume) const;
};

/// Errors: as lookAtVolumes.
[[nodiscard]] Async<VolumeInventory> takeVolumeInventory(VolumeAccess access);

/// Gives `claim` that volume in place of its own, which is then left behind. Errors: as
/// rebindVolume.
[[nodiscard]] Async<void> attachVolume(VolumeAccess access, LivingVolume volume, QString claim);

/// Deletes the volume with its PVC and its PersistentVolume, but not its backups. Errors: Timeout.
[[nodiscard]] Async<void> deleteVolume(VolumeAccess access, LivingVolume volume);

} // namespace castello
