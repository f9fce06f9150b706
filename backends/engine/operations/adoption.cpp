// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/adoption.h"

#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "model/base/text.h"
#include "model/plan/drift.h"
#include "model/plan/ownership.h"
#include "model/plan/providerplanner.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool isDisk(const AttributeChange &change)
{
    return change.attribute == "systemDisk"_L1 || change.attribute.startsWith("dataDisks."_L1);
}

/// What the VM says of itself once it is adopted. What its disks hold is known only to a claim that
/// it bore before.
OwnershipClaim claimFor(const Cluster &cluster, const Machine &machine, const ObservedVm &vm)
{
    const auto before = vm.claim;
    const bool isKnown = before && before->machine == machine.id.uuid && before->hasConfig();
    return {cluster.castleId,
        cluster.castle.name,
        machine.id.uuid,
        machine.name,
        isKnown ? before->configDigest : unknownConfigDigest(),
        {},
        {},
        isKnown ? before->bornAt : cluster.now()};
}

/// As it will be, as far as that decides whose it is.
ObservedVm adopted(const Cluster &cluster, const Machine &machine, ObservedVm vm)
{
    vm.claim = claimFor(cluster, machine, vm);
    if (!vm.tags.contains(ownershipTag(cluster.castleId))) {
        vm.tags.append(ownershipTag(cluster.castleId));
    }
    vm.systemUuid = machine.id.uuid;
    return vm;
}

/// Whose the VM is already, when that is somebody; else empty.
QString otherOwner(const Cluster &cluster, const ObservedVm &vm)
{
    const auto claim = vm.claim;
    if (claim && claim->castle != cluster.castleId) {
        return claim->castleName;
    }
    const auto tag = std::ranges::find_if(vm.tags, [&cluster](const QString &candidate) {
        return candidate.startsWith("castello-"_L1) && candidate != ownershipTag(cluster.castleId);
    });
    return tag == vm.tags.cend() ? QString() : *tag;
}

/// Why this VM cannot be adopted as it is; empty when it can.
QString objectionTo(const Cluster &cluster, const ObservedVm &vm)
{
    if (!vm.trouble.isEmpty()) {
        return Text::tr("the VM could not be read (%1)").arg(vm.trouble);
    }
    if (vm.digest.isEmpty()) {
        return Text::tr("it is an LXC container, not a VM");
    }
    if (vm.isTemplate) {
        return Text::tr("it is a VM template; clone it and adopt the clone");
    }
    if (const QString owner = otherOwner(cluster, vm); !owner.isEmpty()) {
        return Text::tr("the VM belongs to another castle (%1); destroy it from that castle")
            .arg(owner);
    }
    if (!vm.lock.isEmpty()) {
        return Text::tr("the VM is locked (%1); wait until the lock is released").arg(vm.lock);
    }
    if (vm.isRunning) {
        return Text::tr("the VM is running; shut it down first");
    }
    return {};
}

/// Whether it is a machine of the castle as it is.
QString objectionOfOwner(const Cluster &cluster, const ObservedVm &vm)
{
    const Ownership &now = cluster.ownership;
    for (const auto &owned : {now.ours, now.unfinished}) {
        if (const MachineId id = owned.key(vm); !id.uuid.isNull()) {
            const auto claim = vm.claim;
            return Text::tr("the VM is already the machine %1 of this castle")
                .arg(claim->machineName);
        }
    }
    return {};
}

/// Whether it would be the machine, and the only one, once it bears our marks.
QString objectionTo(const Cluster &cluster, const Machine &machine, const ObservedVm &vm)
{
    const Ownership &now = cluster.ownership;
    for (const auto &owned : {now.ours, now.unfinished}) {
        if (owned.contains(machine.id)) {
            return Text::tr("%1 already exists as VM %2; remove that VM first")
                .arg(machine.name)
                .arg(owned.value(machine.id).id);
        }
    }
    if (const auto claim = vm.claim;
        claim && claim->machine != machine.id.uuid && claim->hasConfig()) {
        return Text::tr(
            "the VM is a copy of %1 and is configured with the same address; destroy it manually")
            .arg(claim->machineName);
    }
    QList<ObservedVm> then = cluster.world.vms;
    std::ranges::replace(then, vm, adopted(cluster, machine, vm));
    const Ownership ownership = classifyOwnership(cluster.castleId, cluster.castle.name, then);
    if (!ownership.ours.contains(machine.id)) {
        return Remedy(Text::tr("Delete the duplicate VM first; to find it, run"),
            cluster.suggest(Suggestion::Status))
            .after(Text::tr("another VM is also tagged as the machine %1").arg(machine.name));
    }
    return {};
}

std::unexpected<Error> refusal(const ObservedVm &vm, const QString &reason)
{
    return failure(ErrorCode::Conflict,
        Text::tr("VM %1 (%2) cannot be adopted: %3").arg(vm.id, vm.name, reason));
}

Result<Machine> machineNamed(const Cluster &cluster, const QString &name)
{
    const auto machine = std::ranges::find(cluster.machines, name, &Machine::name);
    if (machine == cluster.machines.cend()) {
        QStringList names;
        std::ranges::transform(cluster.machines, std::back_inserter(names), &Machine::name);
        return failure(ErrorCode::NotFound,
            Text::tr("the castle has no machine “%1”; it has %2").arg(name, names.join(", "_L1)));
    }
    return *machine;
}

} // namespace

Async<Adoption> proposeAdoption(
    SitePointer site, QString machineName, QString id, std::stop_token stop)
{
    const auto drawn = machineNamed(Cluster(site), machineName);
    if (!drawn) { // before anybody is asked
        co_return std::unexpected(drawn.error());
    }
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    const Machine machine = *drawn;
    const QString provider = machine.host.provider;
    const auto vm = std::ranges::find_if(cluster->world.vms, [&](const ObservedVm &candidate) {
        return candidate.id == id && candidate.host.provider == provider;
    });
    if (vm == cluster->world.vms.cend()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("VM %1 does not exist or is not visible to Castello; %2")
                .arg(id, cluster->providerOf(machine.host)->adviceOnUnseenVm()));
    }
    for (const QString &objection : {objectionOfOwner(*cluster, *vm),
             objectionTo(*cluster, *vm),
             objectionTo(*cluster, machine, *vm)}) {
        if (!objection.isEmpty()) {
            co_return refusal(*vm, objection);
        }
    }
    Adoption adoption {machine, *vm, {}, cluster};
    const QList<AttributeChange> drift
        = kindAt(cluster->castle, vm->host).planner.driftOf(machine, *vm);
    for (const AttributeChange &change : drift) {
        if (isDisk(change)) {
            co_return refusal(*vm,
                Text::tr("the VM's disks must match the castle file, because adoption never "
                         "changes disks (%1: found %2, expected %3); add or enlarge them manually")
                    .arg(change.attribute,
                        change.before.isEmpty() ? Text::tr("none", "a disk") : change.before,
                        change.after));
        }
        adoption.changes.append(change);
    }
    co_return adoption;
}

Async<ObservedVm> adoptVm(Adoption adoption, std::stop_token stop)
{
    const SitePointer site = adoption.cluster->site;
    const auto provider = adoption.cluster->providerOf(adoption.vm.host);
    const OwnershipClaim claim = claimFor(*adoption.cluster, adoption.machine, adoption.vm);
    CASTELLO_CO_CHECK(provider->adopt(adoption.machine, adoption.vm, claim, stop));
    CASTELLO_CO_TRY(seen, observe(site, {}, stop));
    const ObservedVm now = seen->vms.value(adoption.machine.id);
    if (now.id != adoption.vm.id || now.host.provider != adoption.vm.host.provider) {
        co_return failureWithRemedy(ErrorCode::Conflict,
            Text::tr("VM %1 was tagged as the machine %2, but Castello does not recognise it as "
                     "that machine")
                .arg(adoption.vm.id, adoption.machine.name),
            {Text::tr("To see the cause of this error, run"), seen->suggest(Suggestion::Status)});
    }
    co_return now;
}

QStringList explanationOf(const Adoption &adoption)
{
    QStringList lines;
    const ObservedVm &vm = adoption.vm;
    QStringList disks;
    for (const auto &[name, size] : vm.disks.asKeyValueRange()) {
        disks.append(u"%1 %2"_s.arg(name, size.toString()));
    }
    lines.append(Text::tr("VM %1 (%2) on %3: %4 cores, %5, disks %6")
            .arg(vm.id, vm.name, vm.host.toString())
            .arg(vm.cores)
            .arg(vm.memory.toString(), disks.join(", "_L1)));
    if (!vm.description.trimmed().isEmpty()) {
        lines.append(Text::tr("The VM's notes are kept:"));
        for (const QString &line : vm.description.trimmed().split(u'\n')) {
            lines.append(u"    "_s + line);
        }
    }
    lines.append(
        Text::tr("The VM becomes the machine %1. Its disks are not changed. These settings change:")
            .arg(adoption.machine.name));
    for (const AttributeChange &change : adoption.changes) {
        lines.append(u"  %1: %2 → %3"_s.arg(change.attribute, change.before, change.after));
    }
    lines.append(Text::tr(
        "  the VM's SMBIOS UUID, its tags, and a line added to its notes that records the owner"));
    return lines;
}

} // namespace castello
