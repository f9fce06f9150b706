// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "model/edit/itempath.h"
#include "qml/workspace/livestate.h"

namespace castello::test {

/// A world and a plan in which the castle's machines are in all states, one after the other, and a
/// host with capacity.
inline void showEveryState(LiveState &live, const Castle &castle)
{
    using namespace Qt::StringLiterals;
    WorldView view;
    Plan plan;
    QList<RunEvent> events;
    QHash<QString, ItemState> troubles;
    int next = 0;
    for (const Machine &machine : machinesOf(castle)) {
        const auto state = ItemState(next++ % (int(ItemState::Gone) + 1));
        if (isTrouble(state) && state != ItemState::Failed) {
            troubles.insert(machinePath(machine), state);
            troubles.insert(machine.id.uuid.toString(), state);
        }
        const QSet<ItemState> exists {ItemState::Changing,
            ItemState::Leaving,
            ItemState::Starting,
            ItemState::Running,
            ItemState::Stopped};
        if (exists.contains(state)) {
            ObservedVm vm;
            vm.host = machine.host;
            vm.name = machine.name;
            vm.isRunning = state != ItemState::Stopped;
            vm.cores = machine.cores;
            vm.memory = machine.memory;
            vm.disks = {{u"scsi0"_s, machine.systemDisk}};
            view.ownership.ours.insert(machine.id, vm);
            ObservedMachine observed;
            observed.isReady = state == ItemState::Running;
            view.world.machines.insert(machine.id, observed);
        }
        const QMap<ItemState, Action> actions {{ItemState::Planned, Action::Create},
            {ItemState::Changing, Action::Update},
            {ItemState::Rebooting, Action::Update},
            {ItemState::Waiting, Action::Update},
            {ItemState::Leaving, Action::Delete}};
        plan.machines.append(
            {machine.name, machine.id, actions.value(state, Action::NoOp), {}, {}, {}});
        Step step;
        step.id = u"create-vm/"_s + machine.name;
        step.machine = machine.id;
        step.kind = state == ItemState::Gone ? StepKind::DestroyVm
            : state == ItemState::Rebooting  ? StepKind::ShutDownVm
                                             : StepKind::CreateVm;
        plan.steps.append(step);
        if (state == ItemState::Waiting) {
            plan.steps.append(step);
            plan.steps.last().id += u"/next"_s;
        }
        const QMap<ItemState, StepState> steps {{ItemState::Working, StepState::Running},
            {ItemState::Rebooting, StepState::Running},
            {ItemState::Waiting, StepState::Succeeded},
            {ItemState::Failed, StepState::Failed},
            {ItemState::Gone, StepState::Succeeded}};
        if (steps.contains(state)) {
            events.append({step.id, steps.value(state), {}, {}, {}});
        }
    }
    view.world.hosts.insert({u"home"_s, u"pve"_s},
        {.cores = 64,
            .memory = Mebibytes::fromGibibytes(128),
            .disk = Mebibytes::fromGibibytes(2000),
            .usedCores = 30,
            .usedMemory = Mebibytes::fromGibibytes(60),
            .usedDisk = Mebibytes::fromGibibytes(700)});
    live.publish({view, troubles});
    live.setPlan(plan);
    live.beginRun();
    for (const RunEvent &event : events) {
        live.handle(event);
    }
}

} // namespace castello::test
