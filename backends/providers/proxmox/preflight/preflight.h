// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

/// As Provider::preflight. Four requests, and three for every host that is used; hosts and
/// templates are judged as they were last observed.
[[nodiscard]] Async<QList<Diagnostic>> checkCluster(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop);

/// As Provider::preflightChanges: whether each VM can start again on the host where it is now.
[[nodiscard]] Async<QList<Diagnostic>> checkChanges(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop);

/// As Provider::preflightMigrations.
[[nodiscard]] Async<QList<Diagnostic>> checkMigrations(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop);

} // namespace castello
