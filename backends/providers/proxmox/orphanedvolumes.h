// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "model/plan/plan.h"

/// What destroyed machines left at their providers. Proxmox ends a destroy well although a disk
/// could not be removed: it only warns.

namespace castello {

/// The disks that a destroy task could not remove, by its warnings.
[[nodiscard]] QStringList stuckDisksIn(const QStringList &warnings);

/// The same for the last destroy of this VMID, whose end was not seen. Errors: Cancelled; NotFound
/// if the task or its log cannot be read.
[[nodiscard]] Async<QStringList> findStuckDisks(
    ProxmoxPointer cluster, proxmox::VmPlaceFact place, std::stop_token stop);

/// Volumes of a VMID that no VM has any more, on the castle's disk storage and on those where the
/// VM had some: a linked clone lies where its template does. Their ids, as far as the token may see
/// them. Errors: Cancelled, Unreachable, Timeout.
[[nodiscard]] Async<QStringList> findLeftVolumes(
    ProxmoxPointer cluster, proxmox::DestroyFact destroyed, std::stop_token stop);

struct StrayVolumes
{
    QStringList volumes; ///< with their hosts; translated
    QStringList uncheckedHosts;
};

/// The volumes of the VM's VMID on these hosts that its config does not name, such as those of a
/// failed migration. A token that is limited to a pool sees them only while the VM exists.
/// Errors: Cancelled.
[[nodiscard]] Async<StrayVolumes> findStrayVolumes(
    ProxmoxPointer cluster, ObservedVm vm, QList<ProxmoxHost> hosts, std::stop_token stop);

/// What a person should know before removing them: a volume tells its VMID, not whose it is.
[[nodiscard]] QString adviceOnLeftVolumes();

/// As Provider::findLeftovers.
[[nodiscard]] Async<Leftovers> findLeftovers(
    ProxmoxPointer cluster, Plan done, std::stop_token stop);

} // namespace castello
