// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/plan/replicasteps.h"

#include "model/base/text.h"
#include "model/generate/storagemachines.h"
#include "model/plan/changesteps.h"
#include "model/plan/drift.h"
#include "model/plan/removalsteps.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The machine that has a finished VM of this name.
std::optional<MachineId> machineWithVm(const PlanDraft &draft, const QString &name)
{
    for (const auto &[id, vm] : draft.ownership.ours.asKeyValueRange()) {
        if (vm.claim->machineName == name) {
            return id;
        }
    }
    return std::nullopt;
}

bool losesItsDisks(const PlanDraft &draft, const MachineId &machine)
{
    return !draft.isWanted(machine) || draft.isRemade(machine);
}

bool hasLonghornDisks(const PlanDraft &draft, const QString &name)
{
    const LonghornNode *known = draft.world.replicas.find(name);
    return known != nullptr && !known->disks.isEmpty();
}

bool mayHoldReplicas(const PlanDraft &draft, const MachineId &machine)
{
    if (!draft.world.replicas.isUnknown) {
        return machineWithVm(draft, recordedName(draft, machine)) == machine
            && hasLonghornDisks(draft, recordedName(draft, machine));
    }
    const ObservedVm &vm = *draft.findVm(machine);
    return mayHoldData(draft, vm)
        && (vm.disks.size() > 1 || runsWorkloads(draft.castle, recordedRole(draft, machine)));
}

/// The machines with the volume's data that still have a VM.
QList<MachineId> holdersOf(const PlanDraft &draft, const ReplicatedVolume &volume)
{
    QList<MachineId> machines;
    for (const QString &name : volume.holders()) {
        if (const auto machine = machineWithVm(draft, name)) {
            machines.append(*machine);
        }
    }
    return machines;
}

/// Whether all machines that have its data lose their disks.
bool isEndangered(const PlanDraft &draft, const ReplicatedVolume &volume)
{
    const QList<MachineId> holders = holdersOf(draft, volume);
    return !holders.isEmpty() && std::ranges::all_of(holders, [&draft](const MachineId &it) {
        return losesItsDisks(draft, it);
    });
}

/// Whether it can take replicas before the others are destroyed. A new control plane and a machine
/// that takes over a name or an address are created only afterwards.
bool canReceiveReplicas(const PlanDraft &draft, const Machine &machine)
{
    if (!isStorageMachine(draft.castle, machine)) {
        return false;
    }
    if (draft.ownership.ours.contains(machine.id) && draft.world.replicas.find(machine.name)) {
        return hasLonghornDisks(draft, machine.name);
    }
    return machine.role == MachineRole::Worker
        && std::ranges::none_of(draft.unwanted(), [&](const MachineId &going) {
               return recordedName(draft, going) == machine.name
                   || draft.findVm(going)->address == machine.address();
           });
}

bool canBeCopied(const PlanDraft &draft, const ReplicatedVolume &volume)
{
    const auto isReadable = [&draft](const MachineId &holder) {
        const LonghornNode *known = draft.world.replicas.find(recordedName(draft, holder));
        return !draft.findVm(holder)->isRunning || draft.answers(holder)
            || (known && known->isReady);
    };
    const QList<MachineId> holders = holdersOf(draft, volume);
    const auto isDestination = [&](const Machine &machine) {
        return holders != QList {machine.id} && canReceiveReplicas(draft, machine);
    };
    return !volume.isPinned && std::ranges::any_of(holders, isReadable)
        && std::ranges::any_of(draft.wanted, isDestination);
}

void addLonghornNodeResets(PlanDraft &draft)
{
    const ObservedReplicas &seen = draft.world.replicas;
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const LonghornNode *known = seen.find(machine.name);
        const bool isCreated = draft.has(stepId(StepKind::CreateVm, machine.name));
        const bool isDue = known != nullptr
            ? known->isEvictedByUs || known->mayHaveLostDisks()
                || (isCreated && !known->disks.isEmpty())
            : seen.isUnknown && isCreated && isStorageMachine(draft.castle, machine);
        if (!isDue) {
            continue;
        }
        const StepId ready = stepId(StepKind::AwaitReady, machine.name);
        draft.add(makeStep(StepKind::ResetLonghornNode, machine.name),
            {stepId(StepKind::AwaitKubernetes, draft.castle.name),
                isChangedInTurn(draft, machine) && !isCreated ? StepId() : ready});
    }
}

void addLonghornNodeDeletions(PlanDraft &draft)
{
    const ObservedReplicas &seen = draft.world.replicas;
    const auto isWanted = [&draft](const QString &name) {
        return std::ranges::contains(draft.wanted, name, &Machine::name);
    };
    for (const MachineId &machine : draft.unwanted()) {
        const QString name = recordedName(draft, machine);
        if (!isWanted(name) && !draft.has(stepId(StepKind::DeleteLonghornNode, name))
            && (seen.find(name) != nullptr || mayHoldReplicas(draft, machine))) {
            draft.add(makeStep(StepKind::DeleteLonghornNode, name),
                {stepId(StepKind::AwaitKubernetes, draft.castle.name),
                    stepId(StepKind::DestroyVm, removalSubject(draft, machine))});
        }
    }
    for (const LonghornNode &known : seen.longhornNodes) {
        const QString &name = known.name;
        const StepId deleted = stepId(StepKind::DeleteKubernetesNode, name);
        const bool isLeftOver = !isWanted(name) && !machineWithVm(draft, name)
            && (known.isEvictedByUs || machineNamed(draft, name))
            && (!draft.world.kubernetesNodes.contains(name) || draft.has(deleted));
        if (!isLeftOver || draft.has(stepId(StepKind::DeleteLonghornNode, name))) {
            continue;
        }
        if (seen.countOn(name) == 0 || !seen.dispensableOn(name).isEmpty()) {
            draft.add(makeStep(StepKind::DeleteLonghornNode, name), {deleted});
        }
    }
}

/// Warns if the replicas that still have a VM all failed before one that has none.
void addFallbackNote(PlanDraft &draft, const ReplicatedVolume &volume)
{
    const auto currentUntil
        = [](const VolumeReplica &it) { return std::pair(!it.failedAt.isValid(), it.failedAt); };
    QList<VolumeReplica> replicas = volume.replicas;
    replicas.removeIf([](const VolumeReplica &it) { return !it.hasData; });
    std::ranges::sort(replicas, std::greater(), currentUntil);
    const auto remaining = std::ranges::find_if(replicas,
        [&draft](const VolumeReplica &it) { return machineWithVm(draft, it.machine).has_value(); });
    if (remaining != replicas.end() && currentUntil(*remaining) < currentUntil(replicas.first())) {
        draft.plan.notes.append(
            Text::tr("the newest data of volume %1 was on %2, for which no VM was found. Longhorn "
                     "continues with the older replica on %3")
                .arg(volume.name, replicas.first().machine, remaining->machine));
    }
}

void addVolumeLosses(PlanDraft &draft)
{
    for (const ReplicatedVolume &volume : std::as_const(draft.world.replicas.volumes)) {
        addFallbackNote(draft, volume);
        QStringList names = volume.holders();
        const bool hasNoVm = !names.isEmpty() && holdersOf(draft, volume).isEmpty();
        names.removeIf([&](const QString &it) { return !hasNoVm && !machineWithVm(draft, it); });
        const QString machines = names.join(", "_L1);
        if (hasNoVm) {
            draft.plan.notes.append(
                {Text::tr("the data of volume %1 is only on %2, for which no VM was found")
                        .arg(volume.name, machines),
                    {Text::tr("If the VM with the volume's data is lost, delete the PVC or restore "
                              "it from a backup"),
                        SuggestedCommand {Suggestion::Restore, draft.world.scope, {volume.name}}}});
        } else if (isEndangered(draft, volume) && canBeCopied(draft, volume)) {
            draft.plan.notes.append(Text::tr(
                "the data of volume %1 is only on %2; it is copied to another machine first")
                    .arg(volume.name, machines));
        } else if (isEndangered(draft, volume)) {
            using enum VolumeChange::Fate;
            draft.plan.volumes.append({volume.name,
                volume.bytes,
                volume.backedUpAt.isValid() ? LeftAtBackup : Lost,
                volume.backedUpAt});
            draft.plan.notes.append(
                Text::tr("%1 loses its last replica, which is on %2. The replica cannot be copied, "
                         "because that machine does not respond, no other machine has a Longhorn "
                         "disk, or the volume is strict-local")
                    .arg(volume.name, machines));
        }
    }
}

} // namespace

bool isStartedForItsReplicas(const PlanDraft &draft, const MachineId &machine)
{
    return !draft.findVm(machine)->isRunning
        && std::ranges::any_of(draft.world.replicas.volumes, [&](const ReplicatedVolume &volume) {
               return holdersOf(draft, volume).contains(machine) && isEndangered(draft, volume)
                   && canBeCopied(draft, volume);
           });
}

QList<StepId> addReplicaMove(PlanDraft &draft, const MachineId &machine, const QList<StepId> &after)
{
    if (!mayHoldReplicas(draft, machine)) {
        return after;
    }
    const auto make = [&](StepKind kind) {
        return makeVmStep(
            kind, removalSubject(draft, machine), machine, draft.findVm(machine)->ref());
    };
    QList<StepId> before = after + QList {stepId(StepKind::AwaitKubernetes, draft.castle.name)};
    if (isStartedForItsReplicas(draft, machine)) {
        Step start = make(StepKind::StartVm);
        start.id += "/for-replicas"_L1; // its successor may have the same name
        before.append(draft.add(std::move(start), {}));
    }
    const bool mayHaveVolumes
        = draft.world.replicas.isUnknown || !draft.world.replicas.volumes.isEmpty();
    for (const Step &step : std::as_const(draft.plan.steps)) {
        if (step.kind == StepKind::MoveReplicas && mayHaveVolumes) {
            before.append(stepId(StepKind::DestroyVm, step.subject));
        }
    }
    return {draft.add(make(StepKind::MoveReplicas), before)};
}

void addReplicaWait(const PlanDraft &draft, StepChain &chain, const Machine &machine)
{
    if (mayHoldReplicas(draft, machine.id)) {
        chain.then(StepKind::AwaitReplicas);
    }
}

void addReplicaNotes(PlanDraft &draft)
{
    const QList<ReplicatedVolume> &volumes = draft.world.replicas.volumes;
    if (volumes.isEmpty()) {
        return;
    }
    const bool mayRebuild
        = std::ranges::contains(draft.plan.steps, StepKind::MoveReplicas, &Step::kind)
        || std::ranges::contains(draft.plan.steps, StepKind::AwaitReplicas, &Step::kind);
    QSet<QString> restarted;
    for (const Step &step : std::as_const(draft.plan.steps)) {
        if (step.kind == StepKind::ShutDownVm || step.kind == StepKind::UpgradeTalos) {
            restarted.insert(step.subject);
        }
    }
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        if (mayRebuild && seen.isCordoned && !seen.isCordonedByUs
            && isStorageMachine(draft.castle, machine)) {
            draft.plan.notes.append({Text::tr("%1 is cordoned, so Longhorn builds no replica "
                                              "there, and the deploy may wait for that")
                                         .arg(machine.name),
                {Text::tr("Uncordon the node"),
                    SuggestedCommand {Suggestion::Uncordon, draft.world.scope, {machine.name}}}});
        }
        QStringList single;
        for (const ReplicatedVolume &volume : volumes) {
            if (volume.wantedReplicas == 1 && volume.holders() == QStringList {machine.name}) {
                single.append(volume.name);
            }
        }
        if (!single.isEmpty() && restarted.contains(machine.name) && !draft.isRemade(machine.id)) {
            draft.plan.notes.append(
                Text::tr("these volumes have their only replica on %1, and are unavailable while "
                         "it restarts: %2. Stop their pods on other machines first")
                    .arg(machine.name, single.join(u", ")));
        }
    }
}

void addReplicaCleanup(PlanDraft &draft)
{
    addLonghornNodeResets(draft);
    addLonghornNodeDeletions(draft);
    addVolumeLosses(draft);
    const auto asksLonghorn = [](const Step &step) {
        return step.kind == StepKind::MoveReplicas || step.kind == StepKind::AwaitReplicas;
    };
    if (draft.world.replicas.isUnknown && std::ranges::any_of(draft.plan.steps, asksLonghorn)) {
        draft.plan.notes.append(
            Text::tr("Castello could not query Longhorn for the volumes that have replicas on "
                     "these machines. The deploy checks again, and stops before it would destroy a "
                     "volume's last replica"));
    }
}

} // namespace castello
