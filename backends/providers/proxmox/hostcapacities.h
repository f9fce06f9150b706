// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"
#include "model/plan/hostcapacity.h"

namespace castello {

/// What every host has and how much of it is used, as the cluster was last observed.
[[nodiscard]] QMap<HostRef, HostCapacity> capacitiesOf(const ProxmoxCluster &cluster);

} // namespace castello
