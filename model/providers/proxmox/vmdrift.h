// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plan.h"

namespace castello {

/// As ProviderPlanner::driftOf, of a VM on Proxmox VE.
[[nodiscard]] QList<AttributeChange> driftOf(const Machine &machine, const ObservedVm &vm);

} // namespace castello
