// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/providerplanner.h"

namespace castello {

/// Who plans for machines on Proxmox VE.
[[nodiscard]] const ProviderPlanner &proxmoxPlanner();

} // namespace castello
