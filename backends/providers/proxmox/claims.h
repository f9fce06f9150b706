// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

/// As Provider::writeClaim: into the VM's description, where a person's own text stays, and only if
/// nobody changed the VM since it was read.
[[nodiscard]] Async<void> writeClaim(
    ProxmoxPointer cluster, ClaimOrder order, std::stop_token stop);

} // namespace castello
