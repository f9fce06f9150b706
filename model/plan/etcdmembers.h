// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

/// What becomes of etcd, and with it of everything that the cluster knows, when control planes go.

namespace castello {

/// Refuses what etcd would not survive. Errors: Conflict.
[[nodiscard]] Result<void> checkQuorum(const PlanDraft &draft);

/// Takes those out whose machine the castle does not ask for, and of which no VM is seen: their
/// host is lost, or somebody else destroyed them. Returns the last step; empty when there is none.
StepId addDeadEtcdMembers(PlanDraft &draft);

/// A copy of etcd on this computer before the first member leaves; after every other pass.
void addEtcdSnapshot(PlanDraft &draft);

/// Why no cluster is begun, and what to do, where one machine has data and no majority answers.
[[nodiscard]] Note lostMajorityNote(const QString &holder, const CommandScope &scope);

} // namespace castello
