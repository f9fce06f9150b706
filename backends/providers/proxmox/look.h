// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

/// As Provider::observe.
[[nodiscard]] Async<ProviderWorld> lookAt(
    ProxmoxPointer cluster, LookOrder look, std::stop_token stop);

} // namespace castello
