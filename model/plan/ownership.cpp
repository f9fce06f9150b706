// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/ownership.h"

#include "model/base/text.h"
#include "model/plan/hiddenvm.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// One VM with what it carries of ours.
struct Candidate
{
    const ObservedVm *vm = nullptr;
    std::optional<OwnershipClaim> claim; ///< only one of this castle
    bool hasTag = false;
    const ObservedVm *twin = nullptr; ///< another VM with this VM's SMBIOS UUID
    qsizetype claimants = 0; ///< VMs that claim the same machine, itself included
    bool hasHiddenTwin = false; ///< a VM that could not be read may be the same machine

    [[nodiscard]] bool identityAgrees() const { return claim && vm->identity() == claim->machine; }
};

Candidate candidateFor(const QUuid &castle, const ObservedVm &vm, const QList<ObservedVm> &all)
{
    Candidate candidate {&vm, vm.claim, vm.tags.contains(ownershipTag(castle))};
    if (candidate.claim && candidate.claim->castle != castle) {
        candidate.claim.reset();
    }
    const auto twin = std::ranges::find_if(all, [&vm](const ObservedVm &other) {
        return &other != &vm && vm.identity() && other.identity() == vm.identity();
    });
    candidate.twin = twin == all.cend() ? nullptr : &*twin;
    candidate.hasHiddenTwin = std::ranges::any_of(all, [&](const ObservedVm &other) {
        return &other != &vm && !other.trouble.isEmpty() && other.name == vm.name
            && mayBeOfCastle(other, castle);
    });
    if (candidate.claim && candidate.claim->clone) {
        candidate.claimants = std::ranges::count_if(all, [&candidate](const ObservedVm &other) {
            const auto claim = other.claim;
            return claim && claim->castle == candidate.claim->castle
                && claim->machine == candidate.claim->machine;
        });
    }
    return candidate;
}

// What a clone call leaves until the machine's own values are set: the template's tags, an SMBIOS
// UUID of the provider's choice, our claim with the clone that our journal knows.
bool isCloneOfOurs(const Candidate &candidate)
{
    return candidate.claim && candidate.vm->isOwnClone && candidate.claimants == 1
        && candidate.claim->configDigest.isEmpty() && !candidate.vm->isRunning
        && !candidate.vm->isTemplate;
}

// A create that was interrupted between its two calls leaves exactly this. Everything else without
// a tag has lived, so that somebody took the tag off, and we do not guess why.
bool isUnfinished(const Candidate &candidate)
{
    return candidate.identityAgrees() && candidate.twin == nullptr && candidate.vm->tags.isEmpty()
        && candidate.claim->configDigest.isEmpty() && !candidate.vm->isRunning
        && !candidate.vm->isTemplate;
}

/// Why a VM that carries something of ours is not ours; empty when it is.
QString objection(const Candidate &candidate)
{
    if (!candidate.vm->trouble.isEmpty()) {
        return Text::tr("the VM could not be read (%1)").arg(candidate.vm->trouble);
    }
    if (candidate.hasHiddenTwin) {
        return Text::tr("another VM with the same name could not be read, and may be the same "
                        "machine; check that the other VM's host responds");
    }
    if (!candidate.claim && candidate.hasTag) {
        return Text::tr("the VM has the castle's ownership tag, but its description lacks the "
                        "ownership line that Castello writes");
    }
    if (!candidate.claim) {
        return Text::tr("the VM has the SMBIOS UUID of one of the castle's machines, but no "
                        "ownership tag, and no ownership line in its description");
    }
    if (candidate.twin != nullptr) {
        return Text::tr("VM %1 has the same SMBIOS UUID, which happens when a backup is restored; "
                        "delete one of the two VMs")
            .arg(candidate.twin->id);
    }
    if (candidate.claim->clone && !candidate.vm->isOwnClone) {
        return Text::tr(
            "the VM was cloned by an interrupted deploy whose journal is not on this computer; "
            "deploy again from the computer that has the journal, or delete the VM");
    }
    if (candidate.claim->clone) {
        return Text::tr("the VM was cloned by an interrupted deploy, and has since been used or "
                        "copied; delete the copy, or the VM and all its copies");
    }
    if (!candidate.identityAgrees()
        && candidate.vm->description.isEmpty()) { // its claim is in its tags
        return Text::tr(
            "the VM has the ownership tags of one of the castle's machines, but no deploy created "
            "it, as with a manual copy; to keep the VM for yourself, remove these tags");
    }
    if (!candidate.identityAgrees()) {
        return Text::tr("the VM's SMBIOS UUID differs from the one in its description, as with a "
                        "manual clone; to keep the VM for yourself, remove the ownership tag and "
                        "the ownership line in its description");
    }
    if (!candidate.hasTag) {
        return Text::tr("the VM's ownership tag was removed. To keep the VM for yourself, also "
                        "remove the ownership line from its description");
    }
    if (candidate.vm->isTemplate) {
        return Text::tr("the VM was converted to a template");
    }
    return {};
}

} // namespace

Ownership classifyOwnership(
    const QUuid &castle, const QString &castleName, const QList<ObservedVm> &vms)
{
    QList<Candidate> candidates;
    QList<QUuid> claimed;
    for (const ObservedVm &vm : vms) {
        candidates.append(candidateFor(castle, vm, vms));
        if (candidates.last().claim) {
            claimed.append(candidates.last().claim->machine);
        }
    }
    Ownership ownership;
    for (const Candidate &candidate : std::as_const(candidates)) {
        const ObservedVm &vm = *candidate.vm;
        const bool bearsClaimed = vm.identity() && claimed.contains(*vm.identity());
        if (!candidate.claim && !candidate.hasTag && !bearsClaimed && vm.trouble.isEmpty()) {
            ownership.foreign.append(vm);
            continue;
        }
        const bool unfinished
            = !candidate.hasHiddenTwin && (isUnfinished(candidate) || isCloneOfOurs(candidate));
        if (const QString reason = objection(candidate); !reason.isEmpty() && !unfinished) {
            const bool isAdoptable = vm.trouble.isEmpty() && !candidate.hasHiddenTwin
                && candidate.twin == nullptr
                && (!candidate.claim || (!candidate.hasTag && candidate.identityAgrees()));
            ownership.disputed.append({vm, reason, isAdoptable});
            continue;
        }
        (unfinished ? ownership.unfinished : ownership.ours)
            .insert(MachineId {candidate.claim->machine}, vm);
        if (candidate.claim->castleName != castleName) {
            ownership.otherCastleName = candidate.claim->castleName;
        }
    }
    return ownership;
}

QList<Machine> underLivingNames(QList<Machine> machines, const Ownership &ownership)
{
    for (Machine &machine : machines) {
        const auto claim = ownership.ours.value(machine.id).claim;
        if (claim) {
            machine.name = claim->machineName;
        }
    }
    return machines;
}

Remedy adoptionRemedy(const DisputedVm &disputed, const CommandScope &scope)
{
    if (!disputed.isAdoptable) {
        return {};
    }
    const QString machine
        = disputed.vm.claim ? disputed.vm.claim->machineName : QStringLiteral("MACHINE");
    return {Text::tr("If the VM is a machine of this castle, adopt it so that Castello manages it"),
        SuggestedCommand {Suggestion::Adopt, scope, {machine, disputed.vm.id}}};
}

} // namespace castello
