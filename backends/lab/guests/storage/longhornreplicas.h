// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/storage/longhornnodes.h"

namespace castello::lab {

/// Longhorn's Replica objects, one per machine and volume. Replicas fail, are rebuilt and are
/// evicted only while their volume is attached, by a pod, an eviction or offline rebuilding. A
/// volume without any replica gets empty ones. Not played: the disruption budgets of instance
/// managers, and a lack of space. Source: longhorn-manager 1.12.1, volume_controller.go,
/// volume_eviction_controller.go and volume_rebuilding_controller.go.
class LonghornReplicas
{
public:
    void tick(const StorageWorld &world, const LonghornVolumes &volumes, const UsableDisks &disks);
    [[nodiscard]] Timers timers() const { return m_timers; }

private:
    Timers m_timers;
};

} // namespace castello::lab
