// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/drift.h"
#include "model/plan/stepchain.h"

/// The passes that make machines that are there as the castle says. Those that may hold data are
/// changed one after the other, after everything else that the plan does: never more than one is
/// away, and none while others come or go.

namespace castello {

/// Finds what must be destroyed and made again (PlanDraft::remade), before anything is planned.
/// Errors: Conflict when that would be the end of the cluster, or when machines would be at one
/// address.
[[nodiscard]] Result<void> chooseRemade(PlanDraft &draft);

/// Whether addChanges sees to the machine; else it has nothing to lose, or is off anyway.
[[nodiscard]] bool isChangedInTurn(const PlanDraft &draft, const Machine &machine);

/// Whether that begins with a shutdown, because the machine does not answer: nothing waits for it
/// before.
[[nodiscard]] bool startsWithShutdown(const PlanDraft &draft, const Machine &machine);

/// Whether it is, or nobody can tell: with fewer than three control planes, Kubernetes is away
/// while one of them restarts.
[[nodiscard]] bool mayBeCordonedByUs(const PlanDraft &draft, const Machine &machine);

/// What is done to the VM itself.
void addVmChanges(StepChain &chain, const QList<Difference> &differences);
/// Whether the machine's config is among the differences.
[[nodiscard]] bool hasOtherConfig(const QList<Difference> &differences);

/// Call it last.
void addChanges(PlanDraft &draft);

/// One machine is restarted as a deploy would do it, and nothing else; one that is off is only
/// started. It is drained where a machine among `takers` runs workloads. Errors: Conflict.
[[nodiscard]] Result<Plan> planRestart(const Castle &castle,
    const ObservedWorld &world,
    const QString &name,
    const QStringList &takers);

} // namespace castello
