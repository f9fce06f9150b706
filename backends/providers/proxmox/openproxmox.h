// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/opening.h"
#include "backends/providers/proxmox/api/proxmoxtypes.h"

namespace castello {

/// Whom its connections trust: its authority, else its fingerprint, else this computer's
/// authorities.
[[nodiscard]] TlsTrust trustOf(const ProxmoxSettings &settings);

/// `time` as ProxmoxCluster::time. Errors: InvalidInput (the URL).
[[nodiscard]] Result<ProviderPointer> makeProxmox(const ProviderOpening &opening,
    const ProxmoxConnection &connection,
    const std::function<QDateTime()> &time = {});

/// With the credentials that the castle names. Those that were never used are tried, and then
/// belong to that server. Errors: also those of findLogin, mayBeUsed and, for that trial, of
/// ProxmoxClient::release.
[[nodiscard]] Async<ProviderPointer> connectTo(
    ProxmoxSettings settings, ProviderOpening opening, std::stop_token stop);

} // namespace castello
