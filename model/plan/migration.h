// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/drift.h"
#include "model/plan/plandraft.h"

namespace castello {

/// The change of host that the user requested for the machine, if any.
[[nodiscard]] std::optional<Difference> migrationOf(const PlanDraft &draft, const Machine &machine);
[[nodiscard]] bool isMigration(const Difference &difference);

/// Errors: Conflict if a requested migration is not possible.
[[nodiscard]] Result<void> requirePossibleMigrations(const PlanDraft &draft);

/// Says how each machine migrates, and what would depend on a single host afterwards.
void addMigrationNotes(PlanDraft &draft);

} // namespace castello
