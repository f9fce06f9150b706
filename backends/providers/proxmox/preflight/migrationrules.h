// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

/// What makes Proxmox VE refuse to migrate the VM to `target`: HA rules, and snapshots that its
/// storage cannot send. Errors: Cancelled.
[[nodiscard]] Async<QList<Diagnostic>> checkMigrationOf(
    ProxmoxPointer cluster, ObservedVm vm, QString target, std::stop_token stop);

} // namespace castello
