// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/ownership.h"
#include "model/plan/plan.h"
#include "model/providers/providerkind.h"

#include <QHash>
#include <QSet>

/// What the planner's passes work on. Each pass is a function that reads the draft and adds to its
/// plan; planner.cpp calls them in order.

namespace castello {

inline size_t qHash(const MachineId &machine, size_t seed = 0)
{
    return qHash(machine.uuid, seed);
}

struct PlanDraft
{
    Castle castle;
    QUuid castleId;
    QList<Machine> wanted;
    ObservedWorld world;
    Ownership ownership;
    QHash<MachineId, VmRef> places; ///< of the wanted machines; no id where the provider chooses it
    /// Wanted machines that are there and cannot become what the castle says: they are destroyed
    /// and made again, one by one (changesteps.h).
    QSet<QUuid> remade;
    Plan plan;

    PlanDraft(const Castle &castle, const ObservedWorld &world, Plan::Purpose purpose);

    [[nodiscard]] const ProviderPlanner &plannerOf(const HostRef &host) const
    {
        return kindAt(castle, host).planner;
    }

    /// Our VM of a machine, finished or not; null when there is none.
    [[nodiscard]] const ObservedVm *findVm(const MachineId &machine) const;
    /// The VM that the machine will have: none while the one that is there has to go first.
    [[nodiscard]] const ObservedVm *lastingVm(const MachineId &machine) const
    {
        return isRemade(machine) ? nullptr : findVm(machine);
    }
    [[nodiscard]] bool isWanted(const MachineId &machine) const;
    /// Whether its VM is whole, and is to last.
    [[nodiscard]] bool isFinished(const MachineId &machine) const
    {
        return ownership.ours.contains(machine) && !isRemade(machine);
    }
    [[nodiscard]] bool isRemade(const MachineId &machine) const
    {
        return remade.contains(machine.uuid);
    }
    /// Whether the machine that is there runs and its Talos answers.
    [[nodiscard]] bool answers(const MachineId &machine) const;
    [[nodiscard]] bool isEtcdMember(const MachineId &machine) const
    {
        return world.machines.value(machine).isEtcdMember;
    }
    /// Ours and not wanted any more, control planes and workers alike, by name.
    [[nodiscard]] QList<MachineId> unwanted() const;
    [[nodiscard]] bool has(const StepId &id) const { return m_stepPlaces.contains(id); }
    /// Whether a step is about the machine.
    [[nodiscard]] bool touches(const MachineId &machine) const;

    /// Adds a step, with its provider's locks. Predecessors that the plan has no need of are left
    /// out.
    StepId add(Step step, const QList<StepId> &after);
    /// Makes a step wait for one more; both must be in the plan.
    void addOrder(const StepId &before, const StepId &after);
    /// Puts the steps into an order that respects `after`, otherwise as they were added.
    void sortSteps();

private:
    // So that a plan of hundreds of machines is not made by searching through thousands of steps.
    QHash<StepId, qsizetype> m_stepPlaces; ///< in plan.steps
    QSet<QUuid> m_touched;
};

/// The steps that no other waits for.
[[nodiscard]] QList<StepId> lastSteps(const Plan &plan);
/// `create-vm/worker-4`
[[nodiscard]] StepId stepId(StepKind kind, const QString &subject);
/// A step with the times of its kind.
[[nodiscard]] Step makeStep(StepKind kind, const QString &subject);
/// A step about a VM, which it holds alone.
[[nodiscard]] Step makeVmStep(
    StepKind kind, const QString &subject, const MachineId &machine, const VmRef &place);

} // namespace castello
