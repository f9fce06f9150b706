// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/storage/longhornvolumes.h"

namespace castello::lab {

/// Gives each volume up to three replicas, one a machine, and tells how volumes and disks are. Not
/// played: rebuilding on another machine. Does nothing without Longhorn. Source:
/// longhorn-manager 1.12, controller/volume_controller.go and node_controller.go.
void keepLonghornReplicas(ObjectStore &objects,
    const KubernetesCluster &kubernetes,
    const LonghornVolumes &volumes,
    const Mishaps &mishaps,
    Scheduler::Time now);

inline constexpr qint64 kLonghornDiskBytes = qint64(100) << 30;

} // namespace castello::lab
