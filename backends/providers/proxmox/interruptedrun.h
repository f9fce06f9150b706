// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"
#include "model/plan/plan.h"

#include <memory>
#include <stop_token>

namespace castello {

/// Waits for what an interrupted run left going at the cluster, so that what is observed next
/// holds still: tasks that it journalled, but for shutdowns where all is destroyed, and VMs whose
/// create call was sent and whose task is not known. Such a VM can be seen only once it has joined
/// its pool; to plan before that would make it twice. Returns what a person should know of it,
/// translated: disks of a VM whose destruction nobody saw the end of, a VM in the making that we
/// may not see. Errors: Unreachable and PermissionDenied of the server, Timeout, Cancelled.
[[nodiscard]] Async<QStringList> settleInterruptedRun(
    ProxmoxPointer cluster, QList<JournalFact> facts, Plan::Purpose purpose, std::stop_token stop);

} // namespace castello
