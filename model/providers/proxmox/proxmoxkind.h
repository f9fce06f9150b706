// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/providerkind.h"

namespace castello {

/// What it says of Proxmox VE; nothing when it is another kind of provider.
[[nodiscard]] ProxmoxSettings proxmoxOf(const ProviderSettings &provider);
/// Precondition: it is of that kind.
[[nodiscard]] ProxmoxSettings &proxmoxOf(ProviderSettings &provider);

/// The groups that have machines on Proxmox VE, or may get some.
[[nodiscard]] QList<Group> groupsOnProxmox(const Castle &castle);

} // namespace castello
