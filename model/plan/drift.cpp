// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/drift.h"

#include "model/plan/migration.h"
#include "model/plan/providerplanner.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kDataDisks = "dataDisks."_L1;

Disruption disruptionFor(const PlanDraft &draft,
    const Machine &machine,
    const ObservedVm &vm,
    const AttributeChange &change)
{
    if (!mayHoldData(draft, vm)) {
        return Disruption::Restart; // it takes everything as when it was made
    }
    if (change.attribute == "address"_L1) {
        if (draft.world.machines.value(machine.id).address == machine.address()) {
            return Disruption::InPlace; // only its provider says something else
        }
        // etcd knows its members by their addresses.
        return machine.role == MachineRole::ControlPlane ? Disruption::Anew : Disruption::Restart;
    }
    // Talos locks the TPM after the boot, and then cannot encrypt another volume with it. Source:
    // Talos v1.13.9, controllers/hardware/pcr_status.go.
    if (change.attribute.startsWith(kDataDisks) && change.before.isEmpty()
        && draft.plannerOf(vm.host).canAddDiskLive(vm)
        && draft.castle.cluster.diskEncryption != kKeyOfTpm) {
        return Disruption::InPlace;
    }
    return Disruption::Restart;
}

void addConfigDifference(QList<Difference> &differences, const ObservedMachine &seen)
{
    if (seen.config == ObservedMachine::Config::Current) {
        return;
    }
    const QString settings = seen.changedSettings.join(", "_L1);
    differences.append({settings.isEmpty() ? AttributeChange {u"config"_s, u"old"_s, u"new"_s}
                                           : AttributeChange {u"changedSettings"_s, {}, settings},
        seen.config == ObservedMachine::Config::Outdated ? Disruption::InPlace
                                                         : Disruption::Restart});
}

} // namespace

bool isConfigured(const PlanDraft &draft, const ObservedVm &vm)
{
    const auto &claim = vm.claim;
    const auto seen = claim ? draft.world.machines.value({claim->machine}) : ObservedMachine();
    return (claim && claim->hasConfig()) || seen.stage == ObservedMachine::Stage::Running;
}

bool mayHoldData(const PlanDraft &draft, const ObservedVm &vm)
{
    const auto &claim = vm.claim;
    return (claim && !claim->configDigest.isEmpty()) || isConfigured(draft, vm);
}

bool isDiskGrowth(const AttributeChange &change)
{
    const bool isDisk
        = change.attribute == "systemDisk"_L1 || change.attribute.startsWith(kDataDisks);
    return isDisk && !change.before.isEmpty();
}

QList<Difference> differencesOf(const PlanDraft &draft, const Machine &machine)
{
    const auto vm = draft.ownership.ours.constFind(machine.id);
    if (vm == draft.ownership.ours.cend()) {
        return {};
    }
    QList<Difference> differences;
    const QList<AttributeChange> drift = draft.plannerOf(vm->host).driftOf(machine, *vm);
    for (const AttributeChange &change : drift) {
        differences.append({change, disruptionFor(draft, machine, *vm, change)});
    }
    if (const auto migration = migrationOf(draft, machine)) {
        differences.append(*migration);
    }
    addConfigDifference(differences, draft.world.machines.value(machine.id));
    return differences;
}

Disruption disruptionOf(const QList<Difference> &differences)
{
    Disruption strongest = Disruption::None;
    for (const Difference &difference : differences) {
        strongest = std::max(strongest, difference.disruption);
    }
    return strongest;
}

} // namespace castello
