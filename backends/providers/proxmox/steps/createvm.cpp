// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/steps/proxmoxtasks.h"
#include "backends/providers/proxmox/steps/stepvm.h"
#include "backends/providers/proxmox/steps/vmsteps.h"
#include "model/base/text.h"
#include "model/providers/providerkind.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/talosimage.h"

#include <algorithm>

namespace castello::proxmox {

using namespace Qt::StringLiterals;

namespace {

constexpr int kLooksForBirth = 60; ///< ten minutes: copies onto one storage queue

/// `clone`: between its birth and the call that makes it the machine.
QString descriptionOf(const StepOrder &step, const std::optional<QUuid> &clone = {})
{
    OwnershipClaim claim = step.claim;
    claim.clone = clone;
    claim.devices = devicesOf(*step.wanted);
    return withOwnershipClaim(Text::tr("%1 of the castle %2, created by Castello. The next line "
                                       "records which castle owns this VM: do not edit it.")
                                  .arg(claim.machineName, claim.castleName),
        claim);
}

} // namespace

QStringList tagsOf(const ProxmoxCluster &cluster, MachineRole role)
{
    return machineTags(cluster.castleId, role);
}

VmSpec specOf(const ProxmoxCluster &cluster, const Machine &machine, int vmid, const QString &image)
{
    // Of the provider that it is drawn at, whose bridges were validated.
    const ProxmoxSettings provider = providersOf<ProxmoxSettings>(cluster.castle)
                                         .value(machine.host.provider, cluster.settings);
    VmSpec spec;
    spec.enablesAgent = cluster.capabilities().fallsBackToAcpi();
    static_cast<Hardware &>(spec) = machine;
    spec.host = machine.host;
    spec.vmid = vmid;
    spec.name = machine.name;
    spec.pool = provider.pool;
    spec.smbiosUuid = machine.id.uuid;
    spec.allowsQcow2Tpm = cluster.capabilities().allowsQcow2Tpm();
    spec.diskStorage = storageOf(provider, machine);
    spec.dataStorages = storagesOfFurtherDisks(provider, machine, {});
    for (const ProxmoxStorage &storage : cluster.inventory.storages.value(machine.host.host)) {
        if (storage.type == u"dir" || storage.type == u"nfs" || storage.type == u"cifs") {
            spec.fileStorages.append(storage.name);
        }
    }
    spec.image = image;
    spec.systemDisk = machine.systemDisk;
    spec.dataDisks = machine.dataDisks.values();
    for (const MachineInterface &card : machine.interfaces) {
        const Network network = cluster.castle.networks.value(card.network);
        const bool hasGateway = std::ranges::any_of(
            spec.cards, [](const VmCard &other) { return other.gateway.has_value(); });
        spec.cards.append({card.mac,
            provider.bridges.value(card.network),
            network.vlan,
            card.address,
            network.cidr.prefixLength(),
            hasGateway ? std::nullopt : network.gateway}); // there is one default route
        for (const IpAddress &server : network.dns) {
            if (!spec.nameservers.contains(server)) {
                spec.nameservers.append(server);
            }
        }
    }
    return spec;
}

namespace {

/// Whether a VM that was perhaps made comes in sight: looked at once the server has had time to
/// write it down, and while it holds the VMID and may not be seen, as one does that is in the
/// making and has not joined its pool.
Async<bool> appears(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    for (int look = 0; look < kLooksForBirth; ++look) {
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(std::chrono::seconds {10}, stop));
        CASTELLO_CO_TRY(isFree, proxmox->isVmidFree(vmidOf(step), stop));
        if (isFree) {
            co_return false;
        }
        const auto vm = co_await proxmox->readVm(*step.host, vmidOf(step), stop);
        if (vm || vm.error().code != ErrorCode::PermissionDenied) {
            co_return true;
        }
    }
    co_return false;
}

/// Waits until a call that makes a VM has done so. A lost answer is settled by looking.
Async<void> awaitBirth(ProxmoxPointer cluster,
    StepOrder step,
    Result<Upid> begun,
    StepNotes *context,
    std::stop_token stop)
{
    if (begun) {
        CASTELLO_CO_TRY(outcome, followTask(cluster, step, kTaskFact, *begun, context, stop));
        co_return {};
    }
    if (begun.error().code == ErrorCode::UnknownOutcome) {
        context->report(
            Text::tr("waiting for VM %1 to appear; the response to the create request was lost")
                .arg(step.vm));
        CASTELLO_CO_TRY(isThere, appears(cluster, step, stop));
        if (isThere) {
            co_return {};
        }
    }
    co_return std::unexpected(begun.error());
}

/// Makes the VM with its disk imported from the image, or with the ISO to install it from.
Async<void> sendCreate(ProxmoxPointer cluster,
    StepOrder step,
    Machine machine,
    StepNotes *context,
    std::stop_token stop)
{
    const auto proxmox = cluster->client;
    const QString storage = cluster->settings.imageStorage;
    const QString file = proxmoxImage(cluster->castle, step.image, machine.groupKey).fileName();
    CASTELLO_CO_TRY(image, proxmox->findImage(*step.host, storage, file, stop));
    if (!image) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the image %1 is not on the storage %2 any more; deploy again")
                .arg(file, storage));
    }
    const QString place = VmPlaceFact {*step.host, vmidOf(step)}.toString();
    if (const auto recorded = context->record(kCreateFact, place); !recorded) {
        co_return std::unexpected(recorded.error());
    }
    VmSpec spec = specOf(*cluster, machine, vmidOf(step), *image);
    spec.description = descriptionOf(step);
    const auto begun = co_await proxmox->createVm(spec, stop);
    CASTELLO_CO_CHECK(awaitBirth(cluster, step, begun, context, stop));
    co_return {};
}

/// The clone's name in our journal; the same again when an earlier call of this step may still come
/// to be.
QUuid cloneNamed(const VmPlaceFact &place, const StepNotes *context)
{
    const auto earlier = CloneFact::parse(context->recorded(kCloneFact).value_or(QString()));
    return earlier && earlier->place == place ? earlier->clone : QUuid::createUuid();
}

/// The template, read now. Errors: NotFound and Conflict when it is not there, or none.
Async<void> requireTemplate(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    if (step.original.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the template %1 is missing on %2, or its name is not unique; plan again")
                .arg(cluster->settings.templateVm, step.host->toString()));
    }
    CASTELLO_CO_TRY(
        vm, cluster->client->readVm(*step.host, step.original.toInt(), std::move(stop)));
    if (!vm || !vm->isTemplate) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("VM %1 on %2 is no longer a template; plan again")
                .arg(step.original)
                .arg(step.host->toString()));
    }
    co_return {};
}

/// Makes the VM by cloning the template; finishClone is to follow.
Async<void> sendClone(ProxmoxPointer cluster,
    StepOrder step,
    Machine machine,
    StepNotes *context,
    std::stop_token stop)
{
    CASTELLO_CO_CHECK(requireTemplate(cluster, step, stop));
    const ProxmoxSettings provider = cluster->settings;
    const auto proxmox = cluster->client;
    const VmPlaceFact place {*step.host, vmidOf(step)};
    const QUuid clone = cloneNamed(place, context);
    for (const auto &[key, value] : {std::pair(kCloneFact, CloneFact {place, clone}.toString()),
             std::pair(kCreateFact, place.toString())}) {
        if (const auto recorded = context->record(key, value); !recorded) {
            co_return std::unexpected(recorded.error());
        }
    }
    cluster->ownClones.insert(clone, place);
    CloneSpec spec;
    spec.host = *step.host;
    spec.templateVmid = step.original.toInt();
    spec.vmid = vmidOf(step);
    spec.name = machine.name;
    spec.pool = provider.pool;
    spec.description = descriptionOf(step, clone);
    spec.isLinked = provider.linkedClone.value_or(true);
    spec.diskStorage = storageOf(provider, machine);
    auto begun = co_await proxmox->cloneVm(spec, stop);
    if (!begun && saysCannotLink(begun.error()) && !provider.linkedClone) {
        spec.isLinked = false; // refused at once, so that nothing was made
        begun = co_await proxmox->cloneVm(spec, stop);
    }
    CASTELLO_CO_CHECK(awaitBirth(cluster, step, begun, context, stop));
    co_return {};
}

bool isNoBareClone(const std::optional<ObservedVm> &vm, const Machine *machine)
{
    return vm && machine != nullptr && vm->systemUuid == machine->id.uuid;
}

/// Makes a clone the machine: everything in one call, before it first starts.
Async<void> finishClone(ProxmoxPointer cluster,
    StepOrder step,
    Machine machine,
    ObservedVm vm,
    StepNotes *context,
    std::stop_token stop)
{
    if (vm.disks.keys() != QStringList {u"scsi0"_s}) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("the template on %1 has the disks %2; it must have exactly one disk, scsi0, "
                     "with Talos on it")
                .arg(step.host->toString(), vm.disks.keys().join(u", "_s)));
    }
    VmSpec spec = specOf(*cluster, machine, vmidOf(step), {});
    spec.description = descriptionOf(step);
    const auto begun
        = co_await cluster->client->configureClone(spec, tagsOf(*cluster, machine.role), vm, stop);
    CASTELLO_CO_CHECK(followOrLook(cluster, step, begun, isNoBareClone, context, stop));
    co_return {};
}

/// Sets the tags of a VM that was created. Not in the create call: a token limited to a pool may
/// not set them there.
Async<void> finishCreated(
    ProxmoxPointer cluster, StepOrder step, Machine machine, ObservedVm vm, std::stop_token stop)
{
    const auto tagged = co_await cluster->client->setTags(
        *step.host, vmidOf(step), tagsOf(*cluster, machine.role), vm.digest, stop);
    if (!tagged && tagged.error().code == ErrorCode::UnknownOutcome) {
        const auto now = co_await readOwnVm(cluster, step, stop);
        if (now && *now && step.whose(**now, {}) == Whose::Ours) {
            co_return {};
        }
    }
    co_return tagged;
}

/// Waits until nobody creates or clones the VM any more.
Async<std::optional<ObservedVm>> readUnlocked(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    for (;;) {
        CASTELLO_CO_TRY(vm, cluster->client->readVm(*step.host, vmidOf(step), stop));
        // A clone in the making bears nothing of ours yet.
        const bool isInTheMaking = vm && vm->lock == "clone"_L1 && !step.original.isEmpty();
        if (!isInTheMaking) {
            vm.reset();
            CASTELLO_CO_TRY(own, readOwnVm(cluster, step, stop));
            if (!own || own->lock.isEmpty()) {
                co_return own;
            }
            vm = own;
        }
        context->report(
            Text::tr("waiting for VM %1 to be unlocked (%2)").arg(step.vm).arg(vm->lock));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(std::chrono::seconds {2}, stop));
    }
}

/// Why the VM that holds the VMID cannot be read. When it is hidden from us, that is noted: the
/// next plan goes around it.
Error explainHolder(const StepOrder &step, StepNotes *context, const Error &error)
{
    if (error.code != ErrorCode::PermissionDenied) {
        return error;
    }
    const QString place = VmPlaceFact {*step.host, vmidOf(step)}.toString();
    if (const auto recorded = context->record(kTakenFact, place); !recorded) {
        return recorded.error();
    }
    return {ErrorCode::Occupied,
        Text::tr("the VMID %1 is used by a VM that the token cannot see; deploy again to give %2 "
                 "another VMID")
            .arg(step.vm)
            .arg(step.subject),
        {},
        {}};
}

} // namespace

Async<QString> createVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    const Machine *machine = step.wantedMachine();
    if (!machine) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 is not in the castle any more; plan again").arg(step.subject));
    }
    const auto proxmox = cluster->client;
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    context->report(Text::tr("checking whether VMID %1 is free").arg(step.vm));
    CASTELLO_CO_TRY(isFree, proxmox->isVmidFree(vmidOf(step), stop));
    const bool isCloned = !cluster->settings.templateVm.isEmpty();
    if (isFree && isCloned) {
        CASTELLO_CO_CHECK(sendClone(cluster, step, *machine, context, stop));
    } else if (isFree) {
        CASTELLO_CO_CHECK(sendCreate(cluster, step, *machine, context, stop));
    }
    const auto read = co_await readUnlocked(cluster, step, context, stop);
    if (!read) {
        co_return std::unexpected(
            isFree ? read.error() : explainHolder(step, context, read.error()));
    }
    const std::optional<ObservedVm> &vm = *read;
    if (!vm) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr(
                "VM %1 was created but cannot be found; check its task in Proxmox and deploy again")
                .arg(step.vm));
    }
    if (vm->isOwnClone) {
        CASTELLO_CO_CHECK(finishClone(cluster, step, *machine, *vm, context, stop));
    } else if (step.whose(*vm, {}) == Whose::Unfinished) {
        CASTELLO_CO_CHECK(finishCreated(cluster, step, *machine, *vm, stop));
    }
    CASTELLO_CO_TRY(finished, readExistingVm(cluster, step, stop));
    if (step.whose(finished, {}) != Whose::Ours) {
        co_return notOurs(step);
    }
    co_return Text::tr("the machine is VM %1 on %2").arg(step.vm).arg(step.host->toString());
}

} // namespace castello::proxmox
