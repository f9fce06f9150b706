// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/changesteps.h"

#include "model/base/text.h"
#include "model/generate/storagemachines.h"
#include "model/plan/migration.h"
#include "model/plan/ownership.h"
#include "model/plan/providerplanner.h"
#include "model/plan/removalsteps.h"
#include "model/plan/replicasteps.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool isConfig(const Difference &difference)
{
    return difference.change.attribute == "config"_L1
        || difference.change.attribute == "changedSettings"_L1;
}

bool isGrowth(const Difference &difference)
{
    return isDiskGrowth(difference.change);
}

/// Where the machine is reached now; nothing when there is none. A VM that is half made lives
/// nowhere yet: it may still have its template's address.
std::optional<IpAddress> livingAddress(const PlanDraft &draft, const Machine &machine)
{
    const ObservedVm *vm = draft.findVm(machine.id);
    const auto answered = draft.world.machines.value(machine.id).address;
    const bool isMade = vm != nullptr && mayHoldData(draft, *vm);
    return answered || !isMade ? answered : vm->address;
}

bool moves(const PlanDraft &draft, const Machine &machine)
{
    const auto address = livingAddress(draft, machine);
    return address && !machine.interfaces.isEmpty() && *address != machine.address();
}

/// Those that shall leave their address.
QList<Machine> movers(const PlanDraft &draft)
{
    QList<Machine> moving;
    std::ranges::copy_if(draft.wanted, std::back_inserter(moving), [&draft](const Machine &it) {
        return moves(draft, it);
    });
    return moving;
}

/// The machine that is at an address and shall leave it; null when there is none.
const Machine *findHolder(
    const PlanDraft &draft, const QList<Machine> &machines, const IpAddress &address)
{
    const auto it = std::ranges::find_if(machines, [&](const Machine &machine) {
        return livingAddress(draft, machine) == address && machine.address() != address;
    });
    return it == machines.cend() ? nullptr : &*it;
}

/// Whether a control plane really lives elsewhere is seen when it runs, and what it holds when etcd
/// answers; one that has left etcd has nothing to lose.
Result<void> requireKnownState(const PlanDraft &draft, const Machine &machine)
{
    if (machine.role == MachineRole::ControlPlane && !draft.world.isBootstrapped) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 would have to be recreated, but etcd does not respond, so Castello cannot "
                     "check which data would be lost; start the control planes first, or destroy "
                     "the cluster")
                .arg(machine.name));
    }
    if (moves(draft, machine) && !draft.answers(machine.id)
        && draft.world.machines.value(machine.id).isEtcdMember) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 has the address %2 in its VM's settings and %3 in the castle file, and "
                     "responds at neither; check that the machine is running, then deploy again")
                .arg(machine.name,
                    livingAddress(draft, machine)->toString(),
                    machine.address().toString()));
    }
    return {};
}

/// Nothing is done to a disk that may be another one than is meant.
Result<void> requireClearDisks(const PlanDraft &draft, const Machine &machine)
{
    const ObservedVm vm = draft.ownership.ours.value(machine.id);
    if (vm.disks.isEmpty() || !mayHoldData(draft, vm)
        || draft.plannerOf(vm.host).canTellDisks(machine, vm)) {
        return {};
    }
    return failure(ErrorCode::Conflict,
        Text::tr("after this change, Castello could not tell the data disks of %1 apart; change or "
                 "add one disk at a time, give each disk a different size, and deploy after each "
                 "change. First detach any disk that was added by hand")
            .arg(machine.name));
}

/// A control plane that became a worker would drop out of etcd without leaving it.
Result<void> requireSameRole(const PlanDraft &draft, const Machine &machine)
{
    const ObservedVm vm = draft.ownership.ours.value(machine.id);
    const auto isTaggedAs = [&](MachineRole role) {
        return std::ranges::all_of(machineTags(draft.castleId, role),
            [&vm](const QString &tag) { return vm.tags.contains(tag); });
    };
    const bool isWorker = machine.role == MachineRole::Worker;
    const bool hasOtherRole = isWorker
        ? draft.world.etcdMembers.contains(machine.name) || isTaggedAs(MachineRole::ControlPlane)
        : isTaggedAs(MachineRole::Worker);
    if (!hasOtherRole || isTaggedAs(machine.role) || !mayHoldData(draft, vm)) {
        return {};
    }
    return failure(ErrorCode::Conflict,
        Text::tr("the role of %1 cannot change while it is deployed. Restore the old role, and add "
                 "a new group with the other role")
            .arg(machine.name));
}

/// Control planes that are made anew join the others, which must be there.
Result<void> requireOthers(const PlanDraft &draft)
{
    QStringList remade;
    int staying = 0;
    for (const Machine &machine : draft.wanted) {
        if (machine.role == MachineRole::ControlPlane) {
            if (draft.isRemade(machine.id)) {
                remade.append(machine.name);
            } else {
                ++staying;
            }
        }
    }
    if (remade.isEmpty() || staying > 0 || !draft.world.isBootstrapped) {
        return {};
    }
    for (const Machine &machine : draft.wanted) {
        const auto address = livingAddress(draft, machine);
        const auto holdsIt = [&address](const Network &it) { return it.cidr.contains(*address); };
        if (address && std::ranges::none_of(draft.castle.networks, holdsIt)) {
            return failure(ErrorCode::Conflict,
                Text::tr("the castle's subnet has changed: %1 runs at %2, which is in none of its "
                         "networks. A running cluster cannot move to another subnet. Restore the "
                         "old subnet; to move, destroy the cluster with a last backup, change the "
                         "subnet and deploy")
                    .arg(machine.name, address->toString()));
        }
    }
    if (remade.size() < 2) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 would have to be recreated, but it is the only control plane, so the "
                     "cluster would be lost. Deploy a second control plane first, or destroy the "
                     "cluster and deploy it again")
                .arg(remade.first()));
    }
    if (!draft.world.isKubernetesReachable) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 have to be recreated one at a time, but the Kubernetes API does not "
                     "respond; bring the cluster up first")
                .arg(remade.join(", "_L1)));
    }
    return {};
}

/// New machines are made before those that are there are changed.
Result<void> requireFreeAddresses(const PlanDraft &draft)
{
    const QList<Machine> moving = movers(draft);
    for (const Machine &machine : draft.wanted) {
        const Machine *holder = draft.findVm(machine.id) == nullptr
            ? findHolder(draft, moving, machine.address())
            : nullptr;
        if (holder != nullptr) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 needs the address %2, which %3 still uses; deploy the address changes "
                         "first, then add the new machine")
                    .arg(machine.name, machine.address().toString(), holder->name));
        }
    }
    return {};
}

/// Those that are not well first, then control planes; whoever is at an address that another one is
/// to have leaves it before.
QList<Machine> inTurn(const PlanDraft &draft, QList<Machine> waiting)
{
    std::ranges::stable_sort(waiting, {}, [&draft](const Machine &machine) {
        const bool isReady = draft.world.machines.value(machine.id).isReady;
        return std::pair(isReady, machine.role != MachineRole::ControlPlane);
    });
    if (std::ranges::none_of(
            waiting, [&draft](const Machine &machine) { return moves(draft, machine); })) {
        return waiting;
    }
    QList<Machine> ordered;
    while (!waiting.isEmpty()) {
        const auto next = std::ranges::find_if(waiting, [&](const Machine &machine) {
            return findHolder(draft, waiting, machine.address()) == nullptr;
        });
        if (next == waiting.end()) {
            return {}; // they wait for each other
        }
        ordered.append(*next);
        waiting.erase(next);
    }
    return ordered;
}

QList<Machine> changedInTurn(const PlanDraft &draft)
{
    QList<Machine> changed;
    std::ranges::copy_if(draft.wanted, std::back_inserter(changed), [&draft](const Machine &it) {
        return isChangedInTurn(draft, it);
    });
    return changed;
}

Result<void> requireTurns(const PlanDraft &draft)
{
    const QList<Machine> changed = changedInTurn(draft);
    if (changed.isEmpty() || !inTurn(draft, changed).isEmpty()) {
        return {};
    }
    QStringList names;
    std::ranges::transform(changed, std::back_inserter(names), &Machine::name);
    return failure(ErrorCode::Conflict,
        Text::tr("%1 would swap addresses with each other; move them to unused addresses first")
            .arg(names.join(", "_L1)));
}

/// What comes before the first change: everything that the plan does to other machines.
QList<StepId> endOfTheRest(const PlanDraft &draft, const QList<Machine> &changed)
{
    QSet<QUuid> own;
    for (const Machine &machine : changed) {
        own.insert(machine.id.uuid);
    }
    QList<StepId> ends;
    for (const Step &step : draft.plan.steps) {
        const bool isEnd = step.kind == StepKind::EnsureImage || step.kind == StepKind::AwaitReady
            || step.kind == StepKind::Uncordon || step.kind == StepKind::DestroyVm;
        if (isEnd && !(step.machine && own.contains(step.machine->uuid))) {
            ends.append(step.id);
        }
    }
    return ends;
}

/// Else a disruption budget may hold them for ever: they have nowhere to go. Machines that are got
/// ready before its turn comes are ready then.
bool canMoveItsPods(const PlanDraft &draft, const Machine &machine)
{
    return draft.world.machines.value(machine.id).isKubernetesNode
        && std::ranges::any_of(draft.wanted, [&](const Machine &other) {
               return other.id != machine.id && runsWorkloads(draft.castle, other.role)
                   && (draft.world.machines.value(other.id).isReady
                       || draft.has(stepId(StepKind::AwaitReady, other.name)));
           });
}

/// Whether a machine is the only one of etcd's members that does not answer.
bool isOnlySilentMember(const PlanDraft &draft, const Machine &machine)
{
    if (!draft.world.machines.value(machine.id).isEtcdMember) {
        return false;
    }
    return std::ranges::none_of(draft.world.machines.keys(), [&](const MachineId &other) {
        return other != machine.id && draft.world.machines.value(other).isEtcdMember
            && !draft.answers(other);
    });
}

/// It runs, and what it lacks may be why it does not answer: then its turn begins with the
/// shutdown.
bool isStuck(const PlanDraft &draft, const Machine &machine, Disruption disruption)
{
    return disruption == Disruption::Restart && !draft.answers(machine.id)
        && draft.findVm(machine.id)->isRunning
        && (machine.role == MachineRole::Worker || isOnlySilentMember(draft, machine));
}

void addStart(StepChain &chain, const Machine &machine)
{
    chain.then(StepKind::StartVm);
    chain.then(StepKind::AwaitTalos);
    if (machine.role == MachineRole::ControlPlane) {
        chain.then(StepKind::AwaitEtcdMember);
    }
}

bool disturbsControlPlane(const Machine &machine, const QList<Difference> &differences)
{
    return machine.role == MachineRole::ControlPlane
        && (hasOtherConfig(differences) || disruptionOf(differences) >= Disruption::Restart);
}

/// Checks the control planes that the plan leaves alone. An interrupted deploy may have given one
/// of them a config whose effect has not shown yet.
QList<StepId> awaitOtherControlPlanes(
    PlanDraft &draft, const QList<Machine> &changed, const QList<StepId> &after)
{
    const auto disturbs = [&draft](const Machine &it) {
        return disturbsControlPlane(it, differencesOf(draft, it));
    };
    QList<StepId> checks = after;
    if (std::ranges::none_of(changed, disturbs)) {
        return checks;
    }
    for (const Machine &machine : std::as_const(draft.wanted)) {
        if (machine.role == MachineRole::ControlPlane && !isChangedInTurn(draft, machine)
            && !draft.has(stepId(StepKind::AwaitControlPlane, machine.name))) {
            checks.append(draft.add(makeStep(StepKind::AwaitControlPlane, machine.name), after));
        }
    }
    return checks;
}

QList<StepId> changeOne(PlanDraft &draft, const Machine &machine, QList<StepId> after)
{
    const QList<Difference> differences = differencesOf(draft, machine);
    const Disruption disruption = disruptionOf(differences);
    const bool isToldLast = isStuck(draft, machine, disruption);
    // Without a kubelet no pod is ever gone.
    const bool isDrained
        = disruption == Disruption::Restart && !isToldLast && canMoveItsPods(draft, machine);
    // Only what needs Kubernetes waits for it: where it is reached may be what machines are told.
    const StepId kubernetes = stepId(StepKind::AwaitKubernetes, draft.castle.name);
    after << stepId(StepKind::AwaitTalos, machine.name);
    StepChain chain(draft, machine, after);
    if (disruption == Disruption::Restart && !isToldLast) {
        addReplicaWait(draft, chain, machine);
    }
    if (hasOtherConfig(differences) && !isToldLast) {
        chain.then(StepKind::UpdateConfig);
    }
    if (isDrained) {
        chain.then(StepKind::CordonAndDrain, {kubernetes}, {u"drain"_s});
    }
    if (disruption == Disruption::Restart) {
        chain.then(StepKind::ShutDownVm);
        addVmChanges(chain, differences);
        addStart(chain, machine);
    } else {
        addVmChanges(chain, differences);
    }
    if (hasOtherConfig(differences) && isToldLast) {
        chain.then(StepKind::UpdateConfig);
    }
    if (disturbsControlPlane(machine, differences)) {
        chain.then(StepKind::AwaitControlPlane, {kubernetes});
    }
    chain.then(StepKind::AwaitReady, {kubernetes});
    if (isDrained || mayBeCordonedByUs(draft, machine)) {
        chain.then(StepKind::Uncordon);
    }
    return chain.last();
}

/// The steps that make it are there already.
QList<StepId> remakeOne(PlanDraft &draft, const Machine &machine, const QList<StepId> &after)
{
    const StepId gone = addRemovalOf(draft, machine.id, after);
    draft.addOrder(gone, stepId(StepKind::CreateVm, machine.name));
    return {stepId(StepKind::AwaitReady, machine.name)};
}

void addOutageNote(PlanDraft &draft, const QList<Machine> &changed)
{
    const auto members = std::ranges::count_if(
        draft.world.machines, [](const ObservedMachine &seen) { return seen.isEtcdMember; });
    const auto restarts = std::ranges::find_if(changed, [&draft](const Machine &machine) {
        return machine.role == MachineRole::ControlPlane
            && disruptionOf(differencesOf(draft, machine)) >= Disruption::Restart;
    });
    if (restarts != changed.cend() && members < 3) {
        draft.plan.notes.append(Text::tr("the Kubernetes API is unavailable while %1 restarts; it "
                                         "stays available only with three or more control planes")
                .arg(restarts->name));
    }
}

} // namespace

Result<void> chooseRemade(PlanDraft &draft)
{
    if (const auto free = requireFreeAddresses(draft); !free) {
        return free;
    }
    for (const Machine &machine : std::as_const(draft.wanted)) {
        if (const auto role = requireSameRole(draft, machine); !role) {
            return role;
        }
        if (const auto disks = requireClearDisks(draft, machine); !disks) {
            return disks;
        }
        if (disruptionOf(differencesOf(draft, machine)) != Disruption::Anew) {
            continue;
        }
        if (const auto known = requireKnownState(draft, machine); !known) {
            return known;
        }
        draft.remade.insert(machine.id.uuid);
    }
    const auto others = requireOthers(draft);
    return others ? requireTurns(draft) : others;
}

Result<Plan> planRestart(const Castle &castle,
    const ObservedWorld &world,
    const QString &name,
    const QStringList &takers)
{
    PlanDraft draft(castle, world, Plan::Purpose::Deploy);
    const auto machine = std::ranges::find(draft.wanted, name, &Machine::name);
    if (machine == draft.wanted.end() || !draft.isFinished(machine->id) || moves(draft, *machine)) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 has no VM that is known to belong to this castle and has the address set "
                     "in the castle file; review the plan and deploy first")
                .arg(name));
    }
    const ObservedVm &vm = *draft.findVm(machine->id);
    const ObservedMachine seen = world.machines.value(machine->id);
    draft.places.insert(machine->id, vm.ref());
    const bool isDrained = std::ranges::any_of(draft.wanted, [&](const Machine &other) {
        return other.id != machine->id && runsWorkloads(castle, other.role)
            && takers.contains(other.name);
    });
    StepChain chain(draft, *machine);
    if (isDrained) {
        chain.then(StepKind::CordonAndDrain);
    }
    if (vm.isRunning) {
        chain.then(StepKind::ShutDownVm);
    }
    addStart(chain, *machine);
    if (machine->role == MachineRole::ControlPlane) {
        chain.then(StepKind::AwaitControlPlane);
    }
    chain.then(StepKind::AwaitReady);
    if (isDrained || mayBeCordonedByUs(draft, *machine)) {
        chain.then(StepKind::Uncordon);
    }
    return draft.plan;
}

bool mayBeCordonedByUs(const PlanDraft &draft, const Machine &machine)
{
    const auto isLivingControlPlane = [&draft](const Machine &it) {
        const ObservedVm *vm = draft.findVm(it.id);
        return it.role == MachineRole::ControlPlane && vm != nullptr && mayHoldData(draft, *vm);
    };
    const bool isHidden = !draft.world.isKubernetesReachable && isLivingControlPlane(machine)
        && std::ranges::count_if(draft.wanted, isLivingControlPlane) < 3;
    return isHidden || draft.world.machines.value(machine.id).isCordonedByUs;
}

bool startsWithShutdown(const PlanDraft &draft, const Machine &machine)
{
    return isChangedInTurn(draft, machine) && !draft.isRemade(machine.id)
        && isStuck(draft, machine, disruptionOf(differencesOf(draft, machine)));
}

bool isChangedInTurn(const PlanDraft &draft, const Machine &machine)
{
    if (draft.isRemade(machine.id)) {
        return true;
    }
    const auto vm = draft.ownership.ours.constFind(machine.id);
    return vm != draft.ownership.ours.cend() && mayHoldData(draft, *vm)
        && (vm->isRunning || moves(draft, machine)) // where it lives is seen when it runs
        && !differencesOf(draft, machine).isEmpty();
}

void addVmChanges(StepChain &chain, const QList<Difference> &differences)
{
    const auto isOfVm = [](const Difference &difference) {
        return !isConfig(difference) && !isGrowth(difference) && !isMigration(difference);
    };
    if (std::ranges::any_of(differences, isOfVm)) {
        chain.then(StepKind::ConfigureVm);
    }
    if (std::ranges::any_of(differences, isGrowth)) {
        chain.then(StepKind::ResizeDisk);
    }
    if (std::ranges::any_of(differences, isMigration)) {
        chain.then(StepKind::MigrateVm);
    }
}

bool hasOtherConfig(const QList<Difference> &differences)
{
    return std::ranges::any_of(differences, isConfig);
}

void addChanges(PlanDraft &draft)
{
    const QList<Machine> changed = inTurn(draft, changedInTurn(draft));
    QList<StepId> after = endOfTheRest(draft, changed);
    if (draft.world.isBootstrapped && !draft.world.isKubernetesReachable) {
        after.clear(); // nobody gets ready before they are told where the cluster is reached
    } else if (draft.world.isBootstrapped) {
        after = awaitOtherControlPlanes(draft, changed, after);
    }
    for (const Machine &machine : changed) {
        after = draft.isRemade(machine.id) ? remakeOne(draft, machine, after)
                                           : changeOne(draft, machine, after);
    }
    addOutageNote(draft, changed);
}

} // namespace castello
