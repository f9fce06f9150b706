// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

namespace castello {

/// Of a deploy, after addGitOps: what the list has and the cluster lacks is restored. Only the
/// parts of Flux that may need a volume wait for it.
void addRestores(PlanDraft &draft);

/// Of a destroy: tells the fate of each volume. Returns what the machines wait for, `after`
/// included.
[[nodiscard]] QList<StepId> addLastBackup(PlanDraft &draft, const QList<StepId> &after);

/// The same destroy without its last backup. The backups that exist are still listed.
[[nodiscard]] Plan withoutData(Plan plan);

/// Names the volumes that the castle's applications stop using.
void addVolumesLeftBehind(PlanDraft &draft);

} // namespace castello
