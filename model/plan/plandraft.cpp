// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/plandraft.h"

#include "model/plan/providerplanner.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

PlanDraft::PlanDraft(
    const Castle &draftCastle, const ObservedWorld &observed, Plan::Purpose purpose)
    : castle(draftCastle)
    , castleId(castleIdOrRehearsalId(draftCastle))
    , wanted(machinesOf(draftCastle))
    , world(observed)
    , ownership(classifyOwnership(castleId, draftCastle.name, observed.vms))
{
    wanted = underLivingNames(std::move(wanted), ownership);
    plan.purpose = purpose;
    plan.castle = castleId;
    plan.castleName = castle.name;
}

const ObservedVm *PlanDraft::findVm(const MachineId &machine) const
{
    for (const auto *list : {&ownership.ours, &ownership.unfinished}) {
        if (const auto it = list->constFind(machine); it != list->cend()) {
            return &*it;
        }
    }
    return nullptr;
}

bool PlanDraft::isWanted(const MachineId &machine) const
{
    return std::ranges::contains(wanted, machine, &Machine::id);
}

bool PlanDraft::answers(const MachineId &machine) const
{
    const ObservedVm *vm = findVm(machine);
    return vm != nullptr && vm->isRunning
        && world.machines.value(machine).stage == ObservedMachine::Stage::Running;
}

bool PlanDraft::touches(const MachineId &machine) const
{
    return m_touched.contains(machine.uuid);
}

QList<MachineId> PlanDraft::unwanted() const
{
    QList<MachineId> machines = ownership.ours.keys() + ownership.unfinished.keys();
    machines.removeIf([this](const MachineId &machine) { return isWanted(machine); });
    std::ranges::stable_sort(machines, {}, [this](const MachineId &machine) {
        const ObservedVm &vm = *findVm(machine);
        return std::tuple(vm.host, vm.id.size(), vm.id); // numbers by their value
    });
    return machines;
}

StepId PlanDraft::add(Step step, const QList<StepId> &after)
{
    for (const StepId &before : after) {
        if (has(before) && !step.after.contains(before)) {
            step.after.append(before);
        }
    }
    if (step.host) {
        step.locks += plannerOf(*step.host).locksOf(*this, step);
    }
    m_stepPlaces.insert(step.id, plan.steps.size());
    if (step.machine) {
        m_touched.insert(step.machine->uuid);
    }
    plan.steps.append(std::move(step));
    return plan.steps.last().id;
}

void PlanDraft::addOrder(const StepId &before, const StepId &after)
{
    Q_ASSERT(has(after) && has(before));
    Step &step = plan.steps[m_stepPlaces.value(after)];
    if (!step.after.contains(before)) {
        step.after.append(before);
    }
}

void PlanDraft::sortSteps()
{
    QList<Step> waiting = std::exchange(plan.steps, {});
    plan.steps.reserve(waiting.size());
    m_stepPlaces.clear();
    m_stepPlaces.reserve(waiting.size());
    for (bool moved = true; moved && !waiting.isEmpty();) {
        QList<Step> later;
        for (Step &step : waiting) {
            if (std::ranges::all_of(
                    std::as_const(step.after), [this](const StepId &id) { return has(id); })) {
                m_stepPlaces.insert(step.id, plan.steps.size());
                plan.steps.append(std::move(step));
            } else {
                later.append(std::move(step));
            }
        }
        moved = later.size() < waiting.size();
        waiting = std::move(later);
    }
    plan.steps += waiting; // what is left is a cycle; checkPlan will say so
}

QList<StepId> lastSteps(const Plan &plan)
{
    QSet<StepId> waitedFor;
    for (const Step &step : plan.steps) {
        waitedFor.unite(QSet<StepId>(step.after.cbegin(), step.after.cend()));
    }
    QList<StepId> last;
    for (const Step &step : plan.steps) {
        if (!waitedFor.contains(step.id)) {
            last.append(step.id);
        }
    }
    return last;
}

StepId stepId(StepKind kind, const QString &subject)
{
    return toString(kind) + u'/' + subject;
}

Step makeStep(StepKind kind, const QString &subject)
{
    const StepKindRow &row = rowOf(kind);
    Step step;
    step.id = stepId(kind, subject);
    step.kind = kind;
    step.subject = subject;
    step.expected = row.expected;
    step.deadline = row.deadline;
    return step;
}

Step makeVmStep(StepKind kind, const QString &subject, const MachineId &machine, const VmRef &place)
{
    Step step = makeStep(kind, subject);
    step.machine = machine;
    step.host = place.host;
    step.vm = place.id;
    step.locks
        = {u"vm:%1/%2"_s.arg(place.host.toString(), place.id.isEmpty() ? subject : place.id)};
    return step;
}

} // namespace castello
