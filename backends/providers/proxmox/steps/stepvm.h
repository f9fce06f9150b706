// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

#include <functional>

/// The VM that a step is about: read, proven to be ours, and watched while a change comes about.

namespace castello::proxmox {

[[nodiscard]] std::unexpected<Error> notOurs(const Step &step);

/// The step's VM, read now; nothing when it is gone. Errors: Conflict when it is not ours;
/// NotFound when it is on another host, and onItsWay while it is moved there, which whoever carries
/// the step out settles (stepattempts.h).
[[nodiscard]] Async<std::optional<ObservedVm>> readOwnVm(
    ProxmoxPointer cluster, StepOrder step, std::stop_token stop);

/// As readOwnVm for steps that need the VM to be there. Errors: also NotFound.
[[nodiscard]] Async<ObservedVm> readExistingVm(
    ProxmoxPointer cluster, StepOrder step, std::stop_token stop);

/// As readOwnVm, right before something is taken away: judged among all VMs of the provider, so
/// that a restored backup or a clone that came meanwhile is noticed. Of the others those are read
/// that are new or look different; the VM itself always, and last: what Proxmox offers no
/// compare-and-set for shall follow at once.
[[nodiscard]] Async<std::optional<ObservedVm>> readProvenVm(
    ProxmoxPointer cluster, StepOrder step, std::stop_token stop);

/// Whether a VM (nothing = gone) is as a step wants it; `machine` may be null.
using VmCondition
    = std::function<bool(const std::optional<ObservedVm> &vm, const Machine *machine)>;

/// Follows the task of a change. When the answer to the change was lost nobody knows the task: then
/// it is looked whether the VM comes to be as the step wants it; nothing is sent again. Returns
/// what the task said, as far as there is a task. `patience`: how long it is looked for.
[[nodiscard]] Async<TaskOutcome> followOrLook(ProxmoxPointer cluster,
    StepOrder step,
    Result<Upid> begun,
    VmCondition isDone,
    StepNotes *context,
    std::stop_token stop,
    std::chrono::seconds patience = std::chrono::seconds(40));

} // namespace castello::proxmox
