// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/plan/plan.h"

/// One run of a castle at a time, also across computers, which know nothing of each other's
/// journals: whoever changes a castle writes so on one of its machines. See
/// docs/decisions/0011-leases.md.

namespace castello {

/// Who else changes the castle now, as these VMs say; nothing = nobody.
[[nodiscard]] std::optional<Lease> othersLease(
    const Cluster &cluster, const QList<ObservedVm> &vms);

/// What to tell a person about it.
[[nodiscard]] QString describe(const Lease &lease);

/// The same as an error: Conflict, with what to do.
[[nodiscard]] std::unexpected<Error> refuse(const Lease &lease);

/// Writes ours on the first machine that is there; where there is none, the first one will be made
/// with it. A machine that cannot be written on, as its host is down, is passed over; when all are,
/// the run goes on without. Errors, with nothing left behind: Conflict (another computer holds
/// one), Cancelled.
[[nodiscard]] Async<void> takeLease(ClusterPointer cluster, Plan plan, std::stop_token stop);

/// Before each step: a run that was paused, or whose computer slept, for longer than its lease
/// takes it anew. Errors: Conflict (another computer has taken over).
[[nodiscard]] Async<void> keepLease(ClusterPointer cluster, std::stop_token stop);

/// Takes it off again, after a cancel (`stop` is requested) only if that is quick. What is not
/// taken off ends by itself.
[[nodiscard]] Async<void> endLease(ClusterPointer cluster, std::stop_token stop);

} // namespace castello
