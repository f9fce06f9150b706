// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

namespace castello {

/// Sets where each of the provider's wanted machines is or shall be. A machine keeps the VM that it
/// has, on whichever host that is by now; one that is made anew comes to the host that the castle
/// says. A new one takes its preferred VMID, and where that is taken by any VM the first free one
/// of its group's range: VMIDs are unique in a cluster, not on a host. Errors: Conflict when a
/// range is full.
[[nodiscard]] Result<void> placeMachines(PlanDraft &draft, const QString &provider);

} // namespace castello
