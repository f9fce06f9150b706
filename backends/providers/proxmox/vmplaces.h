// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

/// Where the castle's VMs may be besides their pool: in the VMID ranges of its groups,
/// and wherever else its tag is, since pool and ranges may have been others when they were made.
[[nodiscard]] QList<VmidRange> vmidsOf(
    const ProxmoxCluster &cluster, const QList<VmSummary> &listed);

/// Where a VM is among the cluster's hosts: somebody may have moved it at any time.
struct VmPlaceNow
{
    HostRef host;
    bool isOnItsWay = false; ///< to another one, and locked until it has arrived
    bool isHostOnline = true; ///< as the other hosts see it
};

/// As the cluster tells it, which knows that also of a host that does not answer;
/// nothing when there is no such VM, or none for the token's eyes. Errors: as
/// ProxmoxClient::inventory.
[[nodiscard]] Async<std::optional<VmPlaceNow>> findVmPlace(
    ProxmoxPointer cluster, int vmid, std::stop_token stop);

/// The VM where it is now: it may have been moved since it was at `host`.
[[nodiscard]] Async<std::optional<ObservedVm>> readWherever(
    ProxmoxPointer cluster, HostRef host, int vmid, std::stop_token stop);

/// Of VMs as ProxmoxClient::observeVms gives them: reads those again that were moved while they
/// were looked at, where they are now. Errors: as ProxmoxClient::inventory.
[[nodiscard]] Async<void> readMovedVms(
    ProxmoxPointer cluster, QList<ObservedVm> *vms, std::stop_token stop);

/// Whether a VM is on its way to another host, so that nothing can be done to it; and that as an
/// error.
[[nodiscard]] bool isOnItsWay(const ObservedVm &vm);
[[nodiscard]] Error onItsWay(int vmid);
/// Whether it is that, said by us or by Proxmox.
[[nodiscard]] bool saysOnItsWay(const Error &error);
/// Whether Proxmox may say so because the VM is not where it was looked for.
[[nodiscard]] bool mayBeElsewhere(const Error &error);

/// How many moves of a VM one step goes after.
inline constexpr int kMoves = 5;

/// Goes after a VM that was not found at a host, or that is on its way: the host where it is once
/// it has arrived; nothing when that is where it was looked for, or when nobody knows. `error` is
/// why. Errors: Cancelled, Conflict when it is still on its way at `end`, Unreachable when its host
/// is.
[[nodiscard]] Async<std::optional<HostRef>> goAfterVm(ProxmoxPointer cluster,
    VmRef vm,
    Error error,
    std::chrono::system_clock::time_point end,
    StepNotes *notes,
    std::stop_token stop);

} // namespace castello
