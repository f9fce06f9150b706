// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/verdict.h"

#include "model/plan/ownership.h"

namespace castello {

Whose whose(const Cluster &cluster,
    const MachineId &machine,
    const ObservedVm &vm,
    const std::optional<QList<ObservedVm>> &others)
{
    const Ownership ownership = classifyOwnership(
        cluster.castleId, cluster.castle.name, others.value_or(QList<ObservedVm>()) + QList {vm});
    if (others && !ownership.otherCastleName.isEmpty()) {
        return Whose::NotOurs;
    }
    if (ownership.ours.value(machine) == vm) {
        return Whose::Ours;
    }
    return ownership.unfinished.value(machine) == vm ? Whose::Unfinished : Whose::NotOurs;
}

} // namespace castello
