// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxplanner.h"

#include "model/base/text.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/talosimage.h"
#include "model/providers/proxmox/vmdrift.h"
#include "model/providers/proxmox/vmids.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool isCloned(const PlanDraft &draft, const HostRef &host)
{
    return !proxmoxOf(draft.castle.providers.value(host.provider)).templateVm.isEmpty();
}

ImagePath imagePathOf(const PlanDraft &draft, const HostRef &host, const Machine &machine)
{
    return proxmoxImage(
        draft.castle, draft.world.imagePaths.value(host, ImagePath::Import), machine.groupKey)
        .way;
}

/// The only template there that the castle can mean; without an id when it is not clear which, or
/// there is none: the preflight says what to do about it.
TemplateVm templateOn(const PlanDraft &draft, const HostRef &host)
{
    QList<TemplateVm> found = draft.world.templates;
    found.removeIf([&host](const TemplateVm &vm) { return vm.host != host || !vm.isTemplate; });
    return found.size() == 1 ? found.first() : TemplateVm();
}

/// The storages that Proxmox locks to make a VM's disks: a linked clone lies where its template
/// does, its further disks where the castle says.
QStringList storagesToMakeOn(const PlanDraft &draft, const HostRef &host, const Machine &machine)
{
    const ProxmoxSettings provider = proxmoxOf(draft.castle.providers.value(host.provider));
    QStringList storages = spaceByStorage(provider, {machine}).keys();
    if (isCloned(draft, host) && provider.linkedClone.value_or(true)) {
        storages += templateOn(draft, host).storages;
    }
    return storages;
}

/// What there is one of: `home/pve/local-lvm`, or `home/nfs` when every host has the same.
QString storageRef(const PlanDraft &draft, const HostRef &host, const QString &storage)
{
    const bool isShared = draft.world.sharedStorages.value(host.provider).contains(storage);
    return (isShared ? host.provider : host.toString()) + u'/' + storage;
}

/// What a step holds that makes or removes volumes on these storages: each of them, as Proxmox
/// itself does, and one of the host's places.
QStringList volumeLocks(const PlanDraft &draft, const HostRef &host, QStringList storages)
{
    storages.removeDuplicates();
    QStringList locks;
    for (const QString &storage : std::as_const(storages)) {
        locks.append(u"storage:"_s + storageRef(draft, host, storage));
    }
    return locks << u"host:"_s + host.toString();
}

bool installsFromIso(const PlanDraft &draft, const HostRef &host, const Machine &machine)
{
    return !isCloned(draft, host) && imagePathOf(draft, host, machine) == ImagePath::Iso;
}

/// Whether a VM still has the ISO that Talos installed itself from; one of somebody else's stays.
bool hasOurIso(const ObservedVm *vm)
{
    return vm != nullptr && isImageFileName(vm->iso.section(u'/', -1));
}

/// Where the host takes its image from; several hosts may have the same place.
QString imagePlace(const PlanDraft &draft, const HostRef &host)
{
    return storageRef(
        draft, host, proxmoxOf(draft.castle.providers.value(host.provider)).imageStorage);
}

Step imageStep(const PlanDraft &draft, const HostRef &host, const Machine &machine)
{
    Step step = makeStep(StepKind::EnsureImage, imagePlace(draft, host));
    step.group = imageOwner(draft.castle, machine.groupKey);
    if (!step.group.isEmpty()) {
        step.id += u'@' + step.group;
        step.subject += u" (%1)"_s.arg(step.group);
    }
    step.image = imagePathOf(draft, host, machine);
    step.host = host;
    step.locks = volumeLocks(
        draft, host, {proxmoxOf(draft.castle.providers.value(host.provider)).imageStorage});
    return step;
}

Step createStep(const PlanDraft &draft, const StepChain &chain, const Machine &machine)
{
    Step step = chain.make(StepKind::CreateVm);
    const HostRef host = *step.host;
    if (isCloned(draft, host)) {
        step.original = templateOn(draft, host).id;
    } else {
        step.image = imagePathOf(draft, host, machine);
    }
    step.locks += volumeLocks(draft, host, storagesToMakeOn(draft, host, machine));
    return step;
}

/// Disks that nobody asks for stay, and no disk shrinks: what is on it would be lost.
void addDiskNotes(PlanDraft &draft, const QList<Machine> &machines)
{
    QStringList larger;
    for (const Machine &machine : machines) {
        const ObservedVm vm = draft.ownership.ours.value(machine.id);
        for (const QString &disk : surplusDisks(machine, vm)) {
            draft.plan.notes.append(Text::tr(
                "%1 has the disk %2 (%3), which is not in the castle file; the disk is kept")
                    .arg(machine.name, disk, vm.disks.value(disk).toString()));
        }
        for (const QString &volume : vm.proxmox.unusedDisks) {
            draft.plan.notes.append(
                Text::tr("%1 has the unused disk %2, which takes up space until you remove it "
                         "under Hardware in Proxmox, or the machine is destroyed")
                    .arg(machine.name, volume));
        }
        for (const DiskMatch &disk : matchDisks(machine, vm)) {
            if (disk.isTooLarge()) {
                larger.append(u"%1 (%2 > %3)"_s.arg(
                    machine.name, disk.found.toString(), disk.asked.toString()));
            }
        }
    }
    if (!larger.isEmpty()) {
        draft.plan.notes.append(
            Text::tr("disks cannot shrink, so these stay larger than the castle specifies: %1")
                .arg(larger.join(", "_L1)));
    }
}

QString attachmentText(const NetworkAttachment &attachment)
{
    return attachment.vlan
        ? Text::tr("%1 with VLAN %2").arg(attachment.bridge).arg(*attachment.vlan)
        : attachment.bridge;
}

/// A machine on another VLAN or bridge would lose the rest of the cluster, so neither is changed.
void addKeptValueNotes(PlanDraft &draft, const QString &key, const QList<Machine> &machines)
{
    const ProxmoxSettings provider = proxmoxOf(draft.castle.providers.value(key));
    QMap<QString, QStringList> kept; // the machines, by the difference
    for (const Machine &machine : machines) {
        const ObservedVm vm = draft.ownership.ours.value(machine.id);
        for (const MachineInterface &card : machine.interfaces) {
            const NetworkAttachment wanted {provider.bridges.value(card.network),
                draft.castle.networks.value(card.network).vlan};
            const NetworkAttachment found
                = vm.proxmox.attachments.value(card.mac.toString(), wanted);
            if (found != wanted && vm.address == machine.address()) { // a new address moves it
                kept[Text::tr("the network %1 is on the bridge %2, but the castle specifies %3")
                         .arg(card.network, attachmentText(found), attachmentText(wanted))]
                    .append(machine.name);
            }
        }
        const QString storage = storageOf(provider, machine);
        if (!vm.storages.isEmpty() && !vm.storages.contains(storage)
            && !(isCloned(draft, vm.host) && provider.linkedClone.value_or(true)
                && machine.dataDisks.isEmpty())) {
            kept[Text::tr("the disks are on the storage %1, but the castle specifies %2")
                     .arg(vm.storages.join(", "_L1), storage)]
                .append(machine.name);
        }
        for (const DiskMatch &disk : matchDisks(machine, vm)) {
            const QString wanted = storageOf(provider, machine, disk.volume);
            const QString found = vm.proxmox.diskStorages.value(disk.place, wanted);
            if (!disk.volume.isEmpty() && found != wanted && vm.storages.contains(storage)) {
                kept[Text::tr("the disk %1 is on the storage %2, but the castle specifies %3")
                         .arg(disk.volume, found, wanted)]
                    .append(machine.name);
            }
        }
        for (const QString &slot : deviceChanges(machine, vm).unmanaged) {
            kept[Text::tr("the device %1 was added by hand").arg(vm.proxmox.devices.value(slot))]
                .append(machine.name);
        }
        if (const VmidRange &range = machine.proxmox.vmids;
            range.isSet() && !vm.id.isEmpty() && !range.contains(vm.id.toInt())) {
            kept[Text::tr("the VMID is outside the range %1-%2").arg(range.first).arg(range.last)]
                .append(machine.name);
        }
        if (!vm.id.isEmpty() && vm.pool != provider.pool && !vm.pool.isEmpty()) {
            kept[Text::tr("the VM's resource pool is %1, but the castle specifies %2")
                     .arg(vm.pool, provider.pool)]
                .append(machine.name);
        }
    }
    for (const auto &[difference, names] : kept.asKeyValueRange()) {
        draft.plan.notes.append(
            Text::tr("existing VMs (%1) keep the old value of a setting: %2. Change them in "
                     "Proxmox; only new VMs get the castle's value")
                .arg(names.join(", "_L1), difference));
    }
}

void addHaNote(PlanDraft &draft, const QList<Machine> &machines)
{
    QStringList names;
    for (const Machine &machine : machines) {
        if (draft.touches(machine.id) && draft.ownership.ours.value(machine.id).proxmox.isUnderHa) {
            names.append(machine.name);
        }
    }
    if (!names.isEmpty()) {
        draft.plan.notes.append(Text::tr("these machines are managed by Proxmox HA, so Castello "
                                         "stops and starts them through the HA manager: %1")
                .arg(names.join(", "_L1)));
    }
}

class ProxmoxPlanner : public ProviderPlanner
{
public:
    [[nodiscard]] Result<void> place(PlanDraft &draft, const QString &provider) const override
    {
        return placeMachines(draft, provider);
    }

    void addPreparation(PlanDraft &draft, const QString &provider) const override
    {
        for (const Machine &machine : std::as_const(draft.wanted)) {
            const HostRef host = draft.places.value(machine.id).host;
            if (host.provider != provider || draft.isFinished(machine.id)
                || isCloned(draft, host)) {
                continue;
            }
            if (Step step = imageStep(draft, host, machine);
                !draft.world.images.value(host).contains(step.group) && !draft.has(step.id)) {
                draft.add(std::move(step), {});
            }
        }
    }

    void addCreation(PlanDraft &draft,
        StepChain &chain,
        const Machine &machine,
        const QList<StepId> &after) const override
    {
        const HostRef host = draft.places.value(machine.id).host;
        chain.then(
            createStep(draft, chain, machine), after + QList {imageStep(draft, host, machine).id});
        if (!installsFromIso(draft, host, machine)) { // a disk made empty has its size
            chain.then(StepKind::ResizeDisk);
        }
    }

    void addFinish(PlanDraft &draft, StepChain &chain, const Machine &machine) const override
    {
        const HostRef host = draft.places.value(machine.id).host;
        if (hasOurIso(draft.lastingVm(machine.id))
            || (!draft.isFinished(machine.id) && installsFromIso(draft, host, machine))) {
            chain.then(StepKind::EjectIso);
        }
    }

    [[nodiscard]] QStringList locksOf(const PlanDraft &draft, const Step &step) const override
    {
        if (step.kind == StepKind::StartVm) {
            return {u"host:"_s + step.host->toString()}; // not all machines of a host at once
        }
        return step.kind == StepKind::DestroyVm ? volumeLocks(draft, *step.host, step.storages)
                                                : QStringList();
    }

    [[nodiscard]] QList<AttributeChange> attributesOf(
        const PlanDraft &draft, const Machine &machine) const override
    {
        const VmRef place = draft.places.value(machine.id);
        const TemplateVm original = templateOn(draft, place.host);
        QList<AttributeChange> attributes {
            {u"host"_s, {}, place.host.toString()},
            {ProxmoxSettings::kind()->idKey, {}, place.id},
            {u"address"_s, {}, machine.address().toString()},
            {u"cores"_s, {}, QString::number(machine.cores)},
            {u"memory"_s, {}, machine.memory.toString()},
            {u"systemDisk"_s, {}, machine.systemDisk.toString()},
        };
        for (const auto &[name, size] : machine.dataDisks.asKeyValueRange()) {
            attributes.append({u"dataDisks.%1"_s.arg(name), {}, size.toString()});
        }
        if (isCloned(draft, place.host) && !original.id.isEmpty()) {
            attributes.append({u"template"_s, {}, u"%1 (%2)"_s.arg(original.id, original.name)});
        }
        if (machine.hasSecureBoot) {
            attributes.append({u"secureBoot"_s, {}, u"true"_s});
        }
        return attributes + deviceDrift(machine, {});
    }

    /// Source: qemu-server 9.2 PVE::QemuMigrate prepare and scan_local_volumes.
    [[nodiscard]] Result<QString> judgeMigration(
        const PlanDraft &draft, const Machine &machine, const ObservedVm &vm) const override
    {
        const auto isLocal = [&](const QString &storage) {
            return !draft.world.sharedStorages.value(vm.host.provider).contains(storage);
        };
        if (std::ranges::any_of(vm.proxmox.devices, &QString::isEmpty)) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 has a PCI or USB device without a resource mapping, so it cannot "
                         "migrate; remove the device in Proxmox first")
                    .arg(machine.name));
        }
        if (vm.proxmox.isLinkedClone && isLocal(vm.proxmox.diskStorages.value(u"scsi0"_s))) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 is a linked clone on local storage, so it cannot migrate; move its "
                         "system disk to another storage in Proxmox first")
                    .arg(machine.name));
        }
        return vm.proxmox.hasSnapshots && std::ranges::any_of(vm.storages, isLocal)
            ? Text::tr("the VM has snapshots on local storage")
            : obstacleToLiveMigration(vm);
    }

    [[nodiscard]] QList<AttributeChange> driftOf(
        const Machine &machine, const ObservedVm &vm) const override
    {
        return castello::driftOf(machine, vm);
    }

    [[nodiscard]] bool canAddDiskLive(const ObservedVm &vm) const override
    {
        return vm.proxmox.hotplugsDisks;
    }

    [[nodiscard]] bool canTellDisks(const Machine &machine, const ObservedVm &vm) const override
    {
        return castello::canTellDisks(machine, vm);
    }

    [[nodiscard]] Machine withLivingDisks(Machine machine, const ObservedVm &vm) const override
    {
        for (const DiskMatch &disk : matchDisks(machine, vm)) {
            if (!disk.volume.isEmpty() && disk.isTooLarge()) {
                machine.dataDisks[disk.volume] = disk.found;
            }
        }
        return machine;
    }

    [[nodiscard]] QStringList lossesOf(const ObservedVm &vm) const override
    {
        QStringList losses;
        for (const QString &volume : vm.proxmox.unusedDisks) {
            losses.append(Text::tr("the unused disk %1").arg(volume));
        }
        if (vm.proxmox.hasSnapshots) {
            losses.append(Text::tr("all snapshots of the VM"));
        }
        return losses;
    }

    void addNotes(PlanDraft &draft, const QString &provider) const override
    {
        QList<Machine> staying;
        for (const Machine &machine : std::as_const(draft.wanted)) {
            const VmRef place = draft.places.value(machine.id);
            if (place.host.provider != provider) {
                continue;
            }
            if (!machine.preferredId.isEmpty() && place.id != machine.preferredId
                && draft.findVm(machine.id) == nullptr) {
                draft.plan.notes.append(Text::tr("VMID %1 is taken, so %2 gets %3")
                        .arg(machine.preferredId, machine.name, place.id));
            }
            if (!draft.isRemade(machine.id)) {
                staying.append(machine);
            }
        }
        addDiskNotes(draft, staying);
        addKeptValueNotes(draft, provider, staying);
        addHaNote(draft, staying);
    }
};

} // namespace

const ProviderPlanner &proxmoxPlanner()
{
    static const ProxmoxPlanner planner;
    return planner;
}

} // namespace castello
