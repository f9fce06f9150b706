// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/removalsteps.h"

#include "model/base/text.h"
#include "model/generate/storagemachines.h"
#include "model/plan/drift.h"
#include "model/plan/etcdmembers.h"
#include "model/plan/replicasteps.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

// Another machine that stays bears the name: then the Kubernetes node is that machine's.
bool isNameOfAnother(const PlanDraft &draft, const MachineId &going, const QString &name)
{
    return std::ranges::any_of(draft.wanted, [&](const Machine &machine) {
        return machine.name == name && machine.id != going
            && draft.ownership.ours.contains(machine.id);
    });
}

bool mayBeKubernetesNode(const PlanDraft &draft, const MachineId &machine, const QString &name)
{
    if (!mayHoldData(draft, *draft.findVm(machine)) || isNameOfAnother(draft, machine, name)) {
        return false;
    }
    return !draft.world.isKubernetesReachable
        || draft.world.machines.value(machine).isKubernetesNode;
}

/// Adds one step of a machine that goes and returns it as the only predecessor of the next.
QList<StepId> addRemoval(PlanDraft &draft,
    StepKind kind,
    const MachineId &machine,
    const QList<StepId> &after,
    const QStringList &locks)
{
    const ObservedVm &vm = *draft.findVm(machine);
    Step step = makeVmStep(kind, removalSubject(draft, machine), machine, vm.ref());
    step.locks = locks;
    return {draft.add(std::move(step), after)};
}

StepId addWorkerRemoval(PlanDraft &draft, const MachineId &machine, const QList<StepId> &after)
{
    const QString name = recordedName(draft, machine);
    QList<StepId> last = addReplicaMove(draft, machine, after);
    if (mayBeKubernetesNode(draft, machine, name)) {
        last.append(stepId(StepKind::AwaitKubernetes, draft.castle.name));
        if (draft.answers(machine) || isStartedForItsReplicas(draft, machine)) {
            // One at a time, so that what is evicted has somewhere to go.
            last = addRemoval(draft, StepKind::CordonAndDrain, machine, last, {u"drain"_s});
        } else {
            draft.plan.notes.append(
                Text::tr("%1 does not respond, so it is removed without being drained").arg(name));
        }
        last = addRemoval(draft, StepKind::DeleteKubernetesNode, machine, last, {});
    }
    addStopAndDestroy(draft, machine, removalSubject(draft, machine), last);
    return stepId(StepKind::DestroyVm, removalSubject(draft, machine));
}

StepId addControlPlaneRemoval(
    PlanDraft &draft, const MachineId &machine, const QList<StepId> &after)
{
    const QString name = recordedName(draft, machine);
    const bool isKubernetesNode = mayBeKubernetesNode(draft, machine, name);
    QList<StepId> last = addReplicaMove(draft, machine, after);
    if (isKubernetesNode && runsWorkloads(draft.castle, MachineRole::ControlPlane)
        && (draft.answers(machine) || isStartedForItsReplicas(draft, machine))) {
        last.append(stepId(StepKind::AwaitKubernetes, draft.castle.name));
        last = addRemoval(draft, StepKind::CordonAndDrain, machine, last, {u"drain"_s});
    }
    if (draft.isEtcdMember(machine)) {
        last = addRemoval(draft, StepKind::LeaveEtcd, machine, last, {u"etcd"_s});
    }
    if (isKubernetesNode) {
        last.append(stepId(StepKind::AwaitKubernetes, draft.castle.name));
        last = addRemoval(draft, StepKind::DeleteKubernetesNode, machine, last, {});
    }
    addStopAndDestroy(draft, machine, removalSubject(draft, machine), last);
    return stepId(StepKind::DestroyVm, removalSubject(draft, machine));
}

bool couldBe(const ObservedVm &vm, const MachineId &machine, const QString &name)
{
    const auto &claim = vm.claim;
    return vm.name == name || vm.identity() == machine.uuid
        || (claim && (claim->machine == machine.uuid || claim->machineName == name));
}

} // namespace

std::optional<MachineId> machineNamed(const PlanDraft &draft, const QString &name)
{
    return placeNamed(draft.castle, name).transform([&draft](const GroupPlace &place) {
        return machineId(draft.castleId, place.group->id, place.ordinal);
    });
}

QString recordedName(const PlanDraft &draft, const MachineId &machine)
{
    return draft.findVm(machine)->claim->machineName;
}

MachineRole recordedRole(const PlanDraft &draft, const MachineId &machine)
{
    const auto roleAt = [&](int ordinal) -> std::optional<MachineRole> {
        for (const Group &group : draft.castle.groups) {
            if (machineId(draft.castleId, group.id, ordinal) == machine) {
                return group.role;
            }
        }
        return std::nullopt;
    };
    auto role = roleAt(recordedName(draft, machine).section(u'-', -1).toInt());
    for (int ordinal = 1; !role && ordinal <= kMaximumGroupCount; ++ordinal) {
        role = roleAt(ordinal); // a hostname of its own tells no ordinal
    }
    if (role) {
        return *role;
    }
    return draft.isEtcdMember(machine) ? MachineRole::ControlPlane : MachineRole::Worker;
}

QList<MachineId> controlPlanesToRemove(const PlanDraft &draft)
{
    QList<MachineId> machines = draft.unwanted();
    machines.removeIf([&draft](const MachineId &machine) {
        return recordedRole(draft, machine) != MachineRole::ControlPlane;
    });
    std::ranges::stable_sort(
        machines, {}, [&draft](const MachineId &machine) { return draft.answers(machine); });
    return machines;
}

void addStopAndDestroy(
    PlanDraft &draft, const MachineId &machine, const QString &subject, const QList<StepId> &after)
{
    const ObservedVm &vm = *draft.findVm(machine);
    QList<StepId> last = after;
    if (vm.isRunning || isStartedForItsReplicas(draft, machine)) {
        last = {draft.add(makeVmStep(StepKind::StopVm, subject, machine, vm.ref()), last)};
    }
    Step destroy = makeVmStep(StepKind::DestroyVm, subject, machine, vm.ref());
    destroy.storages = vm.storages;
    draft.add(std::move(destroy), last);
}

QString removalSubject(const PlanDraft &draft, const MachineId &machine)
{
    const QString name = recordedName(draft, machine);
    const auto all = draft.unwanted();
    const bool isShared = std::ranges::count_if(all, [&](const MachineId &other) {
        return recordedName(draft, other) == name;
    }) > 1;
    return isShared ? u"%1.%2"_s.arg(name).arg(draft.findVm(machine)->id) : name;
}

MachineChange deletionOf(const PlanDraft &draft, const MachineId &machine, const QString &reason)
{
    const ObservedVm &vm = *draft.findVm(machine);
    MachineChange change {recordedName(draft, machine), machine, Action::Delete, reason, {}, {}};
    change.attributes
        = {{u"host"_s, vm.host.toString(), {}}, {kindAt(draft.castle, vm.host).idKey, vm.id, {}}};
    for (const auto &[disk, size] : vm.disks.asKeyValueRange()) {
        change.losses.append(Text::tr("everything on disk %1 (%2)").arg(disk, size.toString()));
    }
    change.losses += draft.plannerOf(vm.host).lossesOf(vm);
    return change;
}

StepId addRemovalOf(PlanDraft &draft, const MachineId &machine, const QList<StepId> &after)
{
    return recordedRole(draft, machine) == MachineRole::ControlPlane
        ? addControlPlaneRemoval(draft, machine, after)
        : addWorkerRemoval(draft, machine, after);
}

void addRemovals(PlanDraft &draft)
{
    const QList<MachineId> leaving = controlPlanesToRemove(draft);
    for (const MachineId &machine : draft.unwanted()) {
        if (!leaving.contains(machine)) {
            addWorkerRemoval(draft, machine, {});
        }
    }
    // The dead first: while they count, a living one more may not leave.
    StepId previous = addDeadEtcdMembers(draft);
    for (const MachineId &machine : leaving) {
        previous = addControlPlaneRemoval(draft, machine, {previous});
    }
    if (previous.isEmpty()) {
        return;
    }
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const bool joinsAtBirth = kindAt(draft.castle, machine.host).platform.readsUserData;
        const StepId joins
            = stepId(joinsAtBirth ? StepKind::CreateVm : StepKind::ApplyConfig, machine.name);
        if (machine.role == MachineRole::ControlPlane && draft.has(joins)) {
            draft.addOrder(previous, joins);
        }
    }
}

void addLeftoverKubernetesNodes(PlanDraft &draft)
{
    for (const auto &[name, uuid] : draft.world.kubernetesNodes.asKeyValueRange()) {
        const auto machine = machineNamed(draft, name);
        if (!machine || machine->uuid != uuid || draft.isWanted(*machine)) {
            continue;
        }
        // One whose host is lost is no machine any more, unless Talos still answers there.
        const bool isAlive
            = draft.world.machines.value(*machine).stage == ObservedMachine::Stage::Running;
        if (std::ranges::any_of(draft.world.vms, [&](const ObservedVm &vm) {
                return couldBe(vm, *machine, name) && (vm.trouble.isEmpty() || isAlive);
            })) {
            continue;
        }
        Step step = makeStep(StepKind::DeleteKubernetesNode, name);
        step.machine = *machine;
        if (!draft.has(step.id)) {
            draft.add(std::move(step), {stepId(StepKind::AwaitKubernetes, draft.castle.name)});
            draft.plan.notes.append(
                Text::tr("Kubernetes node %1 no longer has a machine and is deleted").arg(name));
        }
    }
}

void orderSuccessors(PlanDraft &draft)
{
    for (const MachineId &going : draft.unwanted()) {
        const ObservedVm &vm = *draft.findVm(going);
        for (const Machine &machine : std::as_const(draft.wanted)) {
            const StepId creates = stepId(StepKind::CreateVm, machine.name);
            const bool succeeds
                = machine.name == recordedName(draft, going) || vm.address == machine.address();
            if (succeeds && draft.has(creates)) {
                draft.addOrder(stepId(StepKind::DestroyVm, removalSubject(draft, going)), creates);
            }
        }
    }
}

} // namespace castello
