// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/providers/provider.h"

namespace castello {

/// Whose a VM is, right before something is done to it: judged by itself alone, or among all others
/// that are known there, so that a restored backup or a copy that came meanwhile is noticed.
[[nodiscard]] Whose whose(const Cluster &cluster,
    const MachineId &machine,
    const ObservedVm &vm,
    const std::optional<QList<ObservedVm>> &others);

} // namespace castello
