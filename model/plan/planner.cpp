// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/planner.h"

#include "model/base/text.h"
#include "model/plan/changesteps.h"
#include "model/plan/clustersteps.h"
#include "model/plan/etcdmembers.h"
#include "model/plan/gitopssteps.h"
#include "model/plan/machinesteps.h"
#include "model/plan/migration.h"
#include "model/plan/plandraft.h"
#include "model/plan/plannotes.h"
#include "model/plan/providerplanner.h"
#include "model/plan/removalsteps.h"
#include "model/plan/replicasteps.h"
#include "model/plan/tofusteps.h"
#include "model/plan/upgradesteps.h"
#include "model/plan/versionchecks.h"
#include "model/plan/volumesteps.h"

#include <QSet>

#include <algorithm>

namespace castello {

namespace {

Result<void> requireControlPlane(const PlanDraft &draft)
{
    if (std::ranges::contains(draft.wanted, MachineRole::ControlPlane, &Machine::role)) {
        return {};
    }
    return failure(ErrorCode::InvalidInput,
        Text::tr("the castle has no control plane; add at least one, or destroy the cluster to "
                 "remove everything"));
}

// A VM that is not surely ours, but is or may be a machine that we would have to make.
Result<void> requireFreeGround(const PlanDraft &draft)
{
    for (const Machine &machine : draft.wanted) {
        const ObservedVm *own = draft.findVm(machine.id);
        if (own != nullptr && !draft.isRemade(machine.id)) {
            continue;
        }
        if (const auto hidden = findHiddenVm(draft, machine.name)) {
            QStringList sentences {
                Text::tr(
                    "VM %1 on %2 could not be read and may be the machine %3, which would then be "
                    "created twice; check that its host responds, and try again. If the host is "
                    "permanently lost, remove its machines from the castle (absent: true)")
                    .arg(hidden->id, hidden->host.toString(), machine.name),
                kindAt(draft.castle, hidden->host).words().lostHost};
            sentences.removeAll(QString());
            return failure(
                ErrorCode::Unreachable, sentences.join(QLatin1StringView(". ")), hidden->trouble);
        }
        for (const ObservedVm &vm : draft.world.vms) {
            const auto &claim = vm.claim;
            const bool isClaimed
                = claim && claim->castle == draft.castleId && claim->machine == machine.id.uuid;
            const bool isOwn = own != nullptr && vm == *own;
            if (!isOwn && (isClaimed || vm.identity() == machine.id.uuid)) {
                return failure(ErrorCode::Conflict,
                    Text::tr("VM %1 may be the machine %2, but Castello cannot confirm that it "
                             "belongs to this castle, so neither is changed; resolve the problem "
                             "reported for this VM, or remove the VM")
                        .arg(vm.id)
                        .arg(machine.name),
                    disputeAbout(draft, vm));
            }
        }
    }
    return {};
}

// Machines that are there keep their names when their group is renamed.
Result<void> requireUniqueNames(const PlanDraft &draft)
{
    QSet<QString> names;
    for (const Machine &machine : draft.wanted) {
        if (names.contains(machine.name)) {
            return failure(ErrorCode::Conflict,
                Text::tr("the name %1 is already used by a machine that was created before its "
                         "group was renamed; rename the group of the new machine")
                    .arg(machine.name));
        }
        names.insert(machine.name);
    }
    return {};
}

Result<void> prepare(PlanDraft &draft)
{
    for (const auto &check : {requireOwnName,
             requireControlPlane,
             requireUniqueNames,
             requireReachableVersions,
             requireStepwiseCharts,
             requireSamePodNetwork,
             requireSameEncryption,
             requireSameSecureBoot,
             requireExtensionConfigs,
             requirePossibleMigrations,
             requireKeptVolumes}) {
        if (auto result = check(draft); !result) {
            return result;
        }
    }
    if (auto chosen = chooseRemade(draft); !chosen) {
        return chosen;
    }
    const auto isFree = requireFreeGround(draft);
    return isFree ? checkQuorum(draft) : isFree;
}

/// A machine stays where its VM is; one that is to be made has no id yet.
void placeWanted(PlanDraft &draft)
{
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const ObservedVm *vm = draft.lastingVm(machine.id);
        draft.places.insert(machine.id, vm != nullptr ? vm->ref() : VmRef {machine.host, {}});
    }
}

void addMachineChanges(PlanDraft &draft)
{
    for (const Machine &machine : std::as_const(draft.wanted)) {
        draft.plan.machines.append(changeOf(draft, machine));
    }
    for (const MachineId &machine : draft.unwanted()) {
        draft.plan.machines.append(
            deletionOf(draft, machine, Text::tr("the machine was removed from the castle")));
    }
}

} // namespace

Result<Plan> planDeploy(const Castle &castle, const ObservedWorld &world)
{
    PlanDraft draft(castle, world, Plan::Purpose::Deploy);
    if (auto prepared = prepare(draft); !prepared) {
        return std::unexpected(std::move(prepared).error());
    }
    placeWanted(draft);
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        if (auto placed = kindOf(provider).planner.place(draft, key); !placed) {
            return std::unexpected(std::move(placed).error());
        }
    }

    addPreparation(draft);
    for (const Machine &machine : std::as_const(draft.wanted)) {
        addMachineSteps(draft, machine);
    }
    addBootstrap(draft);
    orderWorkersAfterControlPlane(draft);
    addEtcdSteps(draft);
    addKubernetesAccess(draft);
    addReadiness(draft);
    addRemovals(draft);
    addLeftoverKubernetesNodes(draft);
    orderSuccessors(draft);
    addChanges(draft);
    addReplicaCleanup(draft);
    addEtcdSnapshot(draft);
    if (auto upgrades = addUpgrades(draft); !upgrades) {
        return std::unexpected(std::move(upgrades).error());
    }
    addGitOps(draft);
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        kindOf(provider).planner.addAfterWorkloads(draft, key);
    }
    addKeeping(draft);
    addRestores(draft);
    addVolumesLeftBehind(draft);
    addMachineChanges(draft);
    addTofuRenewal(draft);
    addUnlistedKustomizations(draft);
    addConflictCheck(draft);
    addTofuNotes(draft);
    addResourceNotes(draft);
    addOwnershipNotes(draft);
    addPlacementNotes(draft);
    addMigrationNotes(draft);
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        kindOf(provider).planner.addNotes(draft, key);
    }
    addMachineNotes(draft);
    addEncryptionNote(draft);
    addEndpointNote(draft);
    addVersionNotes(draft);
    addReadinessNotes(draft);
    addLossNotes(draft);
    addReplicaNotes(draft);
    addGitOpsNotes(draft);
    draft.sortSteps();
    if (auto checked = checkPlan(draft.plan); !checked) {
        return std::unexpected(std::move(checked).error());
    }
    return std::move(draft.plan);
}

} // namespace castello
