// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "model/plan/plan.h"

/// What destroyed machines left at their providers. Proxmox ends a destroy well although a disk
/// could not be removed: it only warns.

namespace castello {

/// Volumes of a VMID that no VM has any more, on the castle's disk storage and on those where the
/// VM had some: a linked clone lies where its template does. Their ids, as far as the token may see
/// them. Errors: Cancelled, Unreachable, Timeout.
[[nodiscard]] Async<QStringList> findLeftVolumes(
    ProxmoxPointer cluster, proxmox::DestroyFact destroyed, std::stop_token stop);

/// What a person should know before removing them: a volume tells its VMID, not whose it is.
[[nodiscard]] QString adviceOnLeftVolumes();

/// As Provider::findLeftovers.
[[nodiscard]] Async<Leftovers> findLeftovers(
    ProxmoxPointer cluster, Plan done, std::stop_token stop);

} // namespace castello
