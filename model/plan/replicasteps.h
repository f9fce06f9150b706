// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/stepchain.h"

/// The passes that protect Longhorn's data while machines are restarted, recreated or removed.

namespace castello {

/// Whether a machine that is to be destroyed is off and has the only data of a volume. It is then
/// started, so that Longhorn can copy the data.
[[nodiscard]] bool isStartedForItsReplicas(const PlanDraft &draft, const MachineId &machine);

/// Adds the steps that come first when a machine is destroyed while the cluster runs on. Machines
/// with replicas are removed one at a time. Returns the predecessors of the next step.
[[nodiscard]] QList<StepId> addReplicaMove(
    PlanDraft &draft, const MachineId &machine, const QList<StepId> &after);

/// Adds the wait for rebuilds before a machine is restarted, if it may hold replicas.
void addReplicaWait(const PlanDraft &draft, StepChain &chain, const Machine &machine);

/// Repairs Longhorn's Node objects of recreated and removed machines, and names the volumes that
/// lose their last replica. Call it after addChanges.
void addReplicaCleanup(PlanDraft &draft);

/// Names the cordoned machines that a rebuild would wait for, and the volumes that a restart cuts
/// off. Comes after all steps.
void addReplicaNotes(PlanDraft &draft);

} // namespace castello
