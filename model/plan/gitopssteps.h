// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

/// The pass that brings the workloads: Git first, then Flux, then everything that Flux makes of it.

namespace castello {

/// To be called when all other steps are there. Before there is a machine, Git is pushed at the
/// very start, so that a repository that does not take it is known first; later it holds up none.
/// Flux comes when the machines have settled, and a broken application holds up none of them
/// either; it is waited for part by part, in the order in which the parts need each other. Adds
/// nothing where the castle has no Flux.
void addGitOps(PlanDraft &draft);

/// Waits, after all other steps, for the castle's Kustomizations that the repository does not list.
/// The rest of the castle is deployed, and the deploy then fails instead of reporting success.
void addUnlistedKustomizations(PlanDraft &draft);

/// Preparing the secrets also opens them to the operators that the castle names now, and keeps the
/// castle's own files in Git: with whatever a deploy changes, so that the next one, from another
/// computer, does not take it back.
void addKeeping(PlanDraft &draft);

/// Errors: Conflict when a protected castle would lose its volumes with Longhorn.
[[nodiscard]] Result<void> requireKeptVolumes(const PlanDraft &draft);

/// A repository that cannot be read, volumes that are lost, parts that somebody took out of Git,
/// files that stay as a person wrote them, and why a castle that lives is changed when only
/// Castello is another.
void addGitOpsNotes(PlanDraft &draft);

/// Ends the plan with a step that fails while conflicts are unresolved. Everything else is applied
/// first.
void addConflictCheck(PlanDraft &draft);

/// How the user chooses a side.
[[nodiscard]] Remedy conflictRemedy(const CommandScope &scope);

} // namespace castello
