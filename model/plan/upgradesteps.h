// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

/// The pass that brings machines to the castle's Talos and Kubernetes: after everything else that
/// is done to machines, one machine at a time. Why so: docs/decisions/0017-upgrades.md.

namespace castello {

/// With notes on the way and its known faults. Errors: as upgradeRoute; Conflict for an API that
/// the newer Kubernetes lacks.
[[nodiscard]] Result<void> addUpgrades(PlanDraft &draft);

/// `talos` and `kubernetes`, as far as the plan upgrades them on this machine.
[[nodiscard]] QList<AttributeChange> upgradesOf(const PlanDraft &draft, const Machine &machine);

} // namespace castello
