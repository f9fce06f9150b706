// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

namespace castello {

/// How a claim comes to a volume that is restored, by Kubernetes alone. Each may be done again.
/// Source: Kubernetes 1.34, pkg/controller/volume/persistentvolume: a PersistentVolume that names a
/// claim goes before all others, and before a new one.

/// Makes the PersistentVolume for a claim that need not be there yet. Pods that get it wait until
/// Longhorn has the volume and its data. Errors: Conflict when another volume has its name.
[[nodiscard]] Async<void> reserveVolume(VolumeAccess access, KeptVolume volume);

/// Creates the PVC of a reserved volume if an operator owned it, without an owner and with its old
/// labels and annotations. Source: CloudNativePG 1.30.0, internal/controller/cluster_restore.go.
[[nodiscard]] Async<void> createClaimForOperator(VolumeAccess access, KeptVolume volume);

/// As reserveVolume for a claim that may be bound, which handOverVolume then takes from the volume
/// that it has.
[[nodiscard]] Async<void> reserveInstead(VolumeAccess access, KeptVolume volume);

/// Ends the reservation of a volume that has its data. After reserveInstead the claim is deleted
/// and made anew, and its pods with it; the volume that it had stays, without a claim.
[[nodiscard]] Async<void> handOverVolume(VolumeAccess access, KeptVolume volume);

/// Binds `volume.claim` to the existing PersistentVolume of `volume`, and restarts its pods. The
/// PVC that had this PersistentVolume, `oldClaim`, is deleted; it may be empty. The volume that
/// `volume.claim` had is kept. Errors: NotFound, InvalidInput, Timeout.
[[nodiscard]] Async<void> rebindVolume(VolumeAccess access, KeptVolume volume, QString oldClaim);

} // namespace castello
