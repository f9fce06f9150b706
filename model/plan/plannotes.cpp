// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/plannotes.h"

#include "model/base/text.h"
#include "model/generate/storagemachines.h"
#include "model/plan/hiddenvm.h"
#include "model/plan/migration.h"
#include "model/plan/removalsteps.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// `420 (worker-1, home/pve)`
QString named(const ObservedVm &vm)
{
    return u"%1 (%2)"_s.arg(vm.id,
        vm.name.isEmpty() ? vm.host.toString() : QString(vm.name + u", "_s + vm.host.toString()));
}

} // namespace

Result<void> requireOwnName(const PlanDraft &draft)
{
    return requireNameOfVms(draft.castle, draft.ownership);
}

Result<void> requireNameOfVms(const Castle &castle, const Ownership &ownership)
{
    const QString &other = ownership.otherCastleName;
    if (other.isEmpty()) {
        return {};
    }
    if (const auto &replica = castle.replica; replica && other.startsWith(replica->origin + u'-')
        && !other.endsWith(u'-' + replica->provider)) {
        return failure(ErrorCode::Conflict,
            Text::tr("the cluster is deployed on this cloud as %1, a name based on the provider's "
                     "previous key; rename providers.%2 back to “%3”, or destroy the cluster under "
                     "that key first")
                .arg(other, replica->provider, other.sliced(replica->origin.size() + 1)));
    }
    return failure(ErrorCode::Conflict,
        Text::tr("the VMs with this castle ID belong to a castle named “%1”, but the castle file "
                 "says “%2”; restore the old name, or give this castle its own ID (metadata.id)")
            .arg(other, castle.name));
}

QString disputeAbout(const PlanDraft &draft, const ObservedVm &vm)
{
    const auto it = std::ranges::find(draft.ownership.disputed, vm, &DisputedVm::vm);
    return it == draft.ownership.disputed.cend()
        ? QString()
        : adoptionRemedy(*it, draft.world.scope).after(it->reason);
}

std::optional<ObservedVm> findHiddenVm(
    const PlanDraft &draft, const std::optional<QString> &machine)
{
    const auto mayBeIt = [&](const ObservedVm &vm) {
        if (vm.trouble.isEmpty()) {
            return false;
        }
        const auto machines = machinesOf(draft.castle);
        if (std::ranges::contains(machines, vm.name, &Machine::name)) {
            return !machine || vm.name == *machine;
        }
        // Renamed: any of them. Some minutes after a host was lost its provider may forget the
        // names there.
        return vm.tags.contains(ownershipTag(draft.castleId))
            || (vm.name.isEmpty() && mayBeOfCastle(vm, draft.castleId));
    };
    const auto found = std::ranges::find_if(draft.world.vms, mayBeIt);
    return found == draft.world.vms.cend() ? std::nullopt : std::optional(*found);
}

void addOwnershipNotes(PlanDraft &draft)
{
    QList<Note> &notes = draft.plan.notes;
    for (const DisputedVm &disputed : std::as_const(draft.ownership.disputed)) {
        notes.append({Text::tr("VM %1 is left alone: %2").arg(named(disputed.vm), disputed.reason),
            adoptionRemedy(disputed, draft.world.scope)});
    }
    for (const auto *list : {&draft.ownership.ours, &draft.ownership.unfinished}) {
        for (const ObservedVm &vm : *list) {
            if (!vm.lock.isEmpty() && vm.lock != u"migrate") { // that is waited for
                notes.append(Text::tr("VM %1 is locked by its host (%2); operations on it fail "
                                      "until the lock is released")
                        .arg(named(vm), vm.lock));
            }
        }
    }
    if (draft.plan.purpose == Plan::Purpose::Destroy) {
        for (const ObservedVm &vm : std::as_const(draft.ownership.foreign)) {
            notes.append(
                Text::tr("VM %1 does not belong to this castle and is kept").arg(named(vm)));
        }
    }
}

void addPlacementNotes(PlanDraft &draft)
{
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const VmRef place = draft.places.value(machine.id);
        if (place.host != machine.host && !migrationOf(draft, machine)) {
            draft.plan.notes.append(Text::tr("%1 is on %2, but the castle file specifies %3; it "
                                             "stays where it is until you migrate it")
                    .arg(machine.name, place.host.toString(), machine.host.toString()));
        }
    }
}

void addMachineNotes(PlanDraft &draft)
{
    const QList<Machine> drawn = machinesOf(draft.castle);
    QMap<QString, QStringList> renamed; // by group
    for (qsizetype i = 0; i < drawn.size(); ++i) {
        const Machine &machine = draft.wanted.at(i);
        if (machine.name != drawn.at(i).name) {
            renamed[machine.groupKey].append(machine.name);
        }
    }
    for (const auto &[group, names] : renamed.asKeyValueRange()) {
        draft.plan.notes.append(
            Text::tr("the machines of the group %1 keep the names that they were created with: %2")
                .arg(group, names.join(", "_L1)));
    }
}

void addLossNotes(PlanDraft &draft)
{
    if (draft.castle.isProtected && draft.plan.summary().destroy > 0) {
        draft.plan.notes.append(
            Text::tr("%1 is protected: this plan is refused until metadata.protected is false")
                .arg(draft.castle.name));
    }
}

void addResourceNotes(PlanDraft &draft)
{
    for (const Step &step : std::as_const(draft.plan.steps)) {
        const bool isResource
            = step.kind == StepKind::CreateResource || step.kind == StepKind::DeleteResource;
        if (isResource && !step.machine) {
            draft.plan.notes.append(title(step));
        }
    }
}

} // namespace castello
