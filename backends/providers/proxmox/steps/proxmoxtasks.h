// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello::proxmox {

/// Journals the task under `key` and waits until it has ended well; passes on what it warned of.
[[nodiscard]] Async<TaskOutcome> followTask(ProxmoxPointer cluster,
    StepOrder step,
    QString key,
    Upid task,
    StepNotes *context,
    std::stop_token stop);

/// Waits for the task that an interrupted run had journalled under `key`, however it ends: what
/// came of it is then looked at.
[[nodiscard]] Async<void> awaitEarlierTask(
    ProxmoxPointer cluster, StepOrder step, QString key, StepNotes *context, std::stop_token stop);

/// How a step changes whether its VM is on.
enum class Switch {
    Start,
    ShutDown, ///< the machine ends in order
    Stop, ///< the plug is pulled
};

/// Switches the step's VM and returns when it stays so, also where Proxmox's HA manager is who does
/// it. Precondition: the VM was read right before and is ours. Errors: also Conflict when the HA
/// manager does not do what it is asked for.
[[nodiscard]] Async<void> switchVm(
    ProxmoxPointer cluster, StepOrder step, Switch how, StepNotes *context, std::stop_token stop);

} // namespace castello::proxmox
