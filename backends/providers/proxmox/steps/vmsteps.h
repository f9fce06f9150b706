// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

/// What each kind of step about a VM does, one function a kind. Each is repeatable or finds out
/// whether it happened, and returns what came of it, translated.

namespace castello::proxmox {

// createvm.cpp
/// The tags of a VM of ours.
[[nodiscard]] QStringList tagsOf(const ProxmoxCluster &cluster, MachineRole role);
/// A machine's VM as it is created, but for what it says of itself; `image` as VmSpec::image.
[[nodiscard]] VmSpec specOf(
    const ProxmoxCluster &cluster, const Machine &machine, int vmid, const QString &image);
[[nodiscard]] Async<QString> createVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);

// vmsteps.cpp
[[nodiscard]] Async<QString> configureVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> resizeDisk(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> startVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> ejectIso(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> shutDownVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> stopVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> destroyVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);

// migratevm.cpp
[[nodiscard]] Async<QString> migrateVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);

// images/imagesteps.cpp
[[nodiscard]] Async<QString> ensureImage(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop);

} // namespace castello::proxmox
