// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Gives each claim a volume with up to three replicas, one a machine, and tells how volumes and
/// disks are. Not played: contents, and rebuilding on another machine. Does nothing without
/// Longhorn. Source: longhorn-manager 1.12, controller/volume_controller.go and node_controller.go.
void keepLonghornVolumes(ObjectStore &objects,
    const KubernetesCluster &kubernetes,
    const Mishaps &mishaps,
    Scheduler::Time now);

/// Of every claim and disk.
inline constexpr qint64 kVolumeBytes = qint64(2) << 30;
inline constexpr qint64 kLonghornDiskBytes = qint64(100) << 30;

} // namespace castello::lab
