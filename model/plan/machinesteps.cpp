// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/machinesteps.h"

#include "model/base/text.h"
#include "model/plan/changesteps.h"
#include "model/plan/providerplanner.h"
#include "model/plan/removalsteps.h"
#include "model/plan/upgraderoute.h"
#include "model/plan/upgradesteps.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool needsConfig(const PlanDraft &draft, const Machine &machine)
{
    const ObservedVm *vm = draft.lastingVm(machine.id);
    if (vm == nullptr || !draft.isFinished(machine.id)) {
        return true;
    }
    const bool isWaitingForOne = vm->isRunning
        && draft.world.machines.value(machine.id).stage == ObservedMachine::Stage::Maintenance;
    return isWaitingForOne || !isConfigured(draft, *vm);
}

/// Not Ready at this moment: a state, not a change.
bool isOnlyAwaited(const PlanDraft &draft, const Machine &machine)
{
    return draft.world.machines.value(machine.id).isSettling && draft.touches(machine.id)
        && std::ranges::all_of(draft.plan.steps, [&machine](const Step &step) {
               return step.machine != machine.id || step.kind == StepKind::AwaitReady;
           });
}

} // namespace

bool isUp(const PlanDraft &draft, const MachineId &machine)
{
    return draft.answers(machine) && !draft.isRemade(machine);
}

void addPreparation(PlanDraft &draft)
{
    const bool needsSecrets = std::ranges::any_of(draft.wanted, [&draft](const Machine &machine) {
        return !isUp(draft, machine.id) && needsConfig(draft, machine);
    });
    if (needsSecrets) {
        draft.add(makeStep(StepKind::EnsureSecrets, draft.castle.name), {});
    }
    for (const auto &[key, provider] : draft.castle.providers.asKeyValueRange()) {
        kindOf(provider).planner.addPreparation(draft, key);
    }
}

void addMachineSteps(PlanDraft &draft, const Machine &machine)
{
    const HostRef host = draft.places.value(machine.id).host;
    const StepId secrets = stepId(StepKind::EnsureSecrets, draft.castle.name);
    const ObservedVm *vm = draft.lastingVm(machine.id);
    const ProviderPlanner &planner = draft.plannerOf(host);
    StepChain chain(draft, machine);
    if (isUp(draft, machine.id)) {
        if (!draft.world.machines.value(machine.id).missingExtensions.isEmpty()) {
            // It installs them, and reboots: one at a time, as the cluster may be at work.
            chain.then(StepKind::AwaitTalos, {}, {u"extensions"_s});
        } else if (draft.world.machines.value(machine.id).isInstalling) {
            if (isChangedInTurn(draft, machine)) {
                return; // the ISO stays until the next deploy
            }
            chain.then(StepKind::AwaitTalos);
        }
        planner.addFinish(draft, chain, machine);
        return;
    }
    if (startsWithShutdown(draft, machine)) {
        return;
    }
    const bool readsUserData = kindAt(draft.castle, host).platform.readsUserData;
    const bool isBorn = !draft.isFinished(machine.id);
    const bool hasConfig = isBorn && readsUserData;
    bool isOff = (vm == nullptr || !vm->isRunning) && !hasConfig;
    QList<Difference> differences; // that are fixed here
    if (isBorn) {
        planner.addCreation(draft, chain, machine, {secrets});
    } else if (!isChangedInTurn(draft, machine)) {
        differences = differencesOf(draft, machine);
        if (!isOff && disruptionOf(differences) == Disruption::Restart) {
            chain.then(StepKind::StopVm); // it has nothing to lose
            isOff = true;
        }
        addVmChanges(chain, differences);
    }
    if (isOff) {
        chain.then(StepKind::StartVm);
    }
    if (needsConfig(draft, machine) && !readsUserData) {
        chain.then(StepKind::AwaitMaintenance);
        chain.then(StepKind::ApplyConfig, {secrets});
    }
    chain.then(StepKind::AwaitTalos);
    if (hasOtherConfig(differences)) {
        chain.then(StepKind::UpdateConfig);
    }
    planner.addFinish(draft, chain, machine);
}

MachineChange changeOf(const PlanDraft &draft, const Machine &machine)
{
    MachineChange change {machine.name, machine.id, Action::NoOp, {}, {}, {}};
    if (!draft.touches(machine.id) || isOnlyAwaited(draft, machine)) {
        return change;
    }
    const ObservedVm *vm = draft.lastingVm(machine.id);
    const QList<Difference> found = differencesOf(draft, machine);
    QList<AttributeChange> differences;
    std::ranges::transform(found, std::back_inserter(differences), &Difference::change);
    if (draft.isRemade(machine.id)) {
        change = deletionOf(draft,
            machine.id,
            QCoreApplication::translate(
                "castello::Planner", "an etcd member cannot change its address"));
        change.action = Action::Replace;
        change.attributes = differences;
        return change;
    }
    if (vm == nullptr || !draft.isFinished(machine.id) || !isConfigured(draft, *vm)) {
        change.action = Action::Create;
        change.attributes
            = draft.plannerOf(draft.places.value(machine.id).host).attributesOf(draft, machine);
        if (vm != nullptr) {
            change.reason = Text::tr("its VM already exists, and is only completed");
        }
        if (vm != nullptr && draft.has(stepId(StepKind::StopVm, machine.name))) {
            change.action = Action::Update;
            change.attributes = differences;
            change.reason = Text::tr("the machine's VM exists without a machine config; the VM is "
                                     "stopped and its settings are changed");
        }
        return change;
    }
    change.action = Action::Update;
    change.attributes = upgradesOf(draft, machine) + differences;
    if ((vm->isRunning && disruptionOf(found) == Disruption::Restart) || needsImage(draft, machine)
        || std::ranges::contains(change.attributes, u"talos"_s, &AttributeChange::attribute)) {
        change.reason
            = QCoreApplication::translate("castello::Planner", "the machine is restarted");
    }
    const ObservedMachine seen = draft.world.machines.value(machine.id);
    if (seen.isReady && draft.has(stepId(StepKind::EjectIso, machine.name))) {
        change.attributes.append({u"iso"_s, vm->iso, {}});
    }
    if (!seen.missingExtensions.isEmpty()) {
        change.attributes.append({u"extensions"_s, {}, seen.missingExtensions.join(", "_L1)});
        change.reason
            = QCoreApplication::translate("castello::Planner", "the machine is restarted");
    }
    if (seen.isCordonedByUs) {
        change.attributes.append({u"cordoned"_s, u"true"_s, u"false"_s});
    }
    if (!vm->isRunning) {
        change.attributes.append({u"power"_s, u"off"_s, u"on"_s});
    } else if (!seen.isReady && (draft.world.isKubernetesReachable || found.isEmpty())) {
        // While Kubernetes does not answer, nobody knows; then it is said only for want of a cause.
        change.attributes.append({u"ready"_s, u"false"_s, u"true"_s});
    }
    return change;
}

void addReadinessNotes(PlanDraft &draft)
{
    QStringList names;
    for (const Machine &machine : std::as_const(draft.wanted)) {
        if (isOnlyAwaited(draft, machine)) {
            names.append(machine.name);
        }
    }
    if (!names.isEmpty()) {
        draft.plan.notes.append(
            Text::tr("these machines are currently not Ready: %1. If this persists, a deploy shows "
                     "what Talos reports about the cause")
                .arg(names.join(u", ")));
    }
    if (draft.castle.cluster.cni == Cni::None && !draft.world.isBootstrapped) {
        draft.plan.notes.append(
            Text::tr("with “cni: none”, the deploy stops when it needs the pod network, unless a "
                     "patch installs a CNI; with “cni: cilium”, Castello installs the CNI"));
    }
}

} // namespace castello
