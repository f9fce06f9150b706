// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/steps/vmsteps.h"

#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "backends/providers/proxmox/orphanedvolumes.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/steps/proxmoxtasks.h"
#include "backends/providers/proxmox/steps/stepvm.h"
#include "model/base/text.h"
#include "model/plan/drift.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/vmdrift.h"

#include <algorithm>

namespace castello::proxmox {

using namespace Qt::StringLiterals;

namespace {

/// The HA manager may start a VM again right before it is taken away.
constexpr int kDestroyAttempts = 3;

QList<DiskMatch> disksToGrow(const Machine &machine, const ObservedVm &vm)
{
    QList<DiskMatch> disks = matchDisks(machine, vm);
    disks.removeIf([](const DiskMatch &disk) { return !disk.isTooSmall(); });
    return disks;
}

/// But for disks that are to grow, which is a step of its own.
bool isAsAsked(const std::optional<ObservedVm> &vm, const Machine *machine)
{
    return vm && machine != nullptr && std::ranges::all_of(driftOf(*machine, *vm), isDiskGrowth);
}

bool isGone(const std::optional<ObservedVm> &vm, const Machine *)
{
    return !vm;
}

/// A VM that is off may be about to be started again by the HA manager.
Async<bool> staysOff(ProxmoxPointer cluster, StepOrder step, ObservedVm vm, std::stop_token stop)
{
    if (vm.isRunning) {
        co_return false;
    }
    CASTELLO_CO_TRY(power, cluster->client->power(*step.host, vmidOf(step), stop));
    co_return power.staysOff();
}

/// Without quorum, Proxmox VE stops a VM but can neither change, start nor destroy it. The token
/// may not read the quorum, so this writes the VM's description again, unchanged.
Async<void> requireQuorum(ProxmoxPointer cluster, ObservedVm vm, std::stop_token stop)
{
    auto written = co_await cluster->client->setDescription(
        vm.host, vmidOf(vm), vm.description, vm.digest, stop);
    if (written || !saysNoQuorum(written.error())) {
        co_return {}; // any other cause is reported by the call that follows
    }
    co_return failure(ErrorCode::Conflict,
        Text::tr("VM %1 was not stopped, because the Proxmox cluster has no quorum and could not "
                 "change or start it afterwards; bring enough of its hosts back online")
            .arg(vm.id),
        written.error().detail);
}

bool hasOfflineHost(const ProxmoxCluster &cluster)
{
    return !std::ranges::all_of(cluster.inventory.hosts, &ProxmoxHost::isOnline);
}

/// The result of a destroy step. `outcome` is that of its task, if that was seen.
Async<QString> describeLeftDisks(ProxmoxPointer cluster,
    StepOrder step,
    std::optional<TaskOutcome> outcome,
    StrayVolumes stray,
    StepNotes *context,
    std::stop_token stop)
{
    Result<QStringList> stuck = stuckDisksIn(outcome.value_or(TaskOutcome()).warnings);
    // If the log could not be read, the only warning is the task's exit status.
    if (!outcome || outcome->warnings.value(0).startsWith(u"WARNINGS: ")) {
        const VmPlaceFact place {*step.host, vmidOf(step)};
        stuck = co_await findStuckDisks(cluster, place, stop);
    }
    if (!stuck) {
        context->warn(stuck.error().message);
    }
    if (!stray.uncheckedHosts.isEmpty()) {
        context->warn(Text::tr("these hosts could not be checked for disks of VM %1: %2")
                .arg(step.vm, stray.uncheckedHosts.join(u", ")));
    }
    QStringList left = stray.volumes;
    for (const QString &disk : stuck.value_or(QStringList())) {
        left.append(Text::tr("volume %1 on %2").arg(disk, step.host->toString()));
    }
    cluster->leftVolumes += left;
    co_return left.isEmpty()
        ? Text::tr("the VM is destroyed")
        : Text::tr("the VM is destroyed, but disks with its VMID remain: %1. %2")
              .arg(left.join(u", "), adviceOnLeftVolumes());
}

/// Returns nothing if the task that destroyed the VM is not known. Precondition: the VM was read
/// right before and is ours.
Async<std::optional<TaskOutcome>> destroyInSpiteOfHa(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    for (int attempt = 1;; ++attempt) {
        const auto begun = co_await proxmox->destroyVm(*step.host, vmidOf(step), stop);
        const auto done = co_await followOrLook(cluster, step, begun, isGone, context, stop);
        if (done) {
            co_return begun ? std::optional(*done) : std::nullopt;
        }
        if (done.error().code != ErrorCode::Conflict || attempt == kDestroyAttempts) {
            co_return std::unexpected(done.error());
        }
        const auto power = co_await proxmox->power(*step.host, vmidOf(step), stop);
        if (!power || !power->isUnderHa || !power->isRunning) {
            co_return std::unexpected(done.error());
        }
        CASTELLO_CO_CHECK(switchVm(cluster, step, Switch::Stop, context, stop));
        CASTELLO_CO_TRY(vm, readProvenVm(cluster, step, stop));
        if (!vm) {
            co_return std::nullopt;
        }
    }
}

} // namespace

Async<QString> configureVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    const Machine *machine = step.wantedMachine();
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(vm, readExistingVm(cluster, step, stop));
    if (machine == nullptr || isAsAsked(vm, machine)) {
        co_return Text::tr("the machine is up to date");
    }
    VmSpec spec = specOf(*cluster, *machine, vmidOf(step), {});
    spec.host = *step.host; // it stays where it is
    spec.dataStorages = storagesOfFurtherDisks(cluster->settings, *machine, vm);
    const auto begun
        = co_await cluster->client->changeVm(spec, furtherDisks(*machine, vm), vm, stop);
    CASTELLO_CO_CHECK(followOrLook(cluster, step, begun, isAsAsked, context, stop));
    co_return Text::tr("the VM has %n core(s) and %1 of memory", nullptr, machine->cores)
        .arg(machine->memory.toString());
}

Async<QString> resizeDisk(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    const Machine *machine = step.wantedMachine();
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(vm, readExistingVm(cluster, step, stop));
    const QList<DiskMatch> disks = machine ? disksToGrow(*machine, vm) : QList<DiskMatch>();
    QStringList sizes;
    for (const DiskMatch &disk : disks) {
        if (!sizes.isEmpty()) { // the last one changed the configuration
            CASTELLO_CO_TRY(now, readExistingVm(cluster, step, stop));
            vm = now;
        }
        const auto begun = co_await cluster->client->resizeDisk(
            *step.host, vmidOf(step), disk.place, disk.asked, vm.digest, stop);
        const VmCondition hasGrown
            = [disk](const std::optional<ObservedVm> &seen, const Machine *) {
                  return seen && seen->disks.value(disk.place) >= disk.asked;
              };
        CASTELLO_CO_CHECK(followOrLook(cluster, step, begun, hasGrown, context, stop));
        sizes.append(disk.asked.toString());
    }
    co_return sizes.isEmpty() ? Text::tr("the disks are already large enough")
                              : Text::tr("disks enlarged to %1").arg(sizes.join(", "_L1));
}

Async<QString> startVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(vm, readExistingVm(cluster, step, stop));
    if (vm.isRunning) {
        CASTELLO_CO_TRY(power, cluster->client->power(*step.host, vmidOf(step), stop));
        if (power.staysOn()) {
            co_return Text::tr("the VM is already running");
        }
    }
    CASTELLO_CO_CHECK(switchVm(cluster, step, Switch::Start, context, stop));
    co_return Text::tr("the VM is running");
}

Async<QString> ejectIso(ProxmoxPointer cluster, StepOrder step, StepNotes *, std::stop_token stop)
{
    CASTELLO_CO_TRY(vm, readExistingVm(cluster, step, stop));
    if (vm.iso.isEmpty()) {
        co_return Text::tr("the VM has no ISO in its drive");
    }
    const auto ejected
        = co_await cluster->client->ejectIso(*step.host, vmidOf(step), vm.digest, stop);
    if (!ejected && ejected.error().code == ErrorCode::UnknownOutcome) {
        CASTELLO_CO_TRY(now, readExistingVm(cluster, step, stop));
        if (now.iso.isEmpty()) {
            co_return Text::tr("the VM now boots only from its disk");
        }
    }
    if (!ejected) {
        co_return std::unexpected(ejected.error());
    }
    co_return Text::tr("the VM now boots only from its disk");
}

Async<QString> shutDownVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(vm, readExistingVm(cluster, step, stop));
    CASTELLO_CO_TRY(isOff, staysOff(cluster, step, vm, stop));
    if (!isOff) {
        CASTELLO_CO_CHECK(step.beforeShutdown());
        CASTELLO_CO_CHECK(requireQuorum(cluster, vm, stop));
        context->report(Text::tr("waiting for the machine to shut down"));
        CASTELLO_CO_CHECK(switchVm(cluster, step, Switch::ShutDown, context, stop));
    }
    co_return Text::tr("the VM is off");
}

Async<QString> stopVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(vm, readProvenVm(cluster, step, stop));
    if (!vm) {
        co_return Text::tr("the VM is off");
    }
    CASTELLO_CO_TRY(isOff, staysOff(cluster, step, *vm, stop));
    if (!isOff && hasOfflineHost(*cluster)) {
        CASTELLO_CO_CHECK(requireQuorum(cluster, *vm, stop));
    }
    if (!isOff) {
        CASTELLO_CO_CHECK(switchVm(cluster, step, Switch::Stop, context, stop));
    }
    co_return Text::tr("the VM is off");
}

Async<QString> destroyVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(isFree, proxmox->isVmidFree(vmidOf(step), stop));
    if (isFree && context->recorded(kDestroyFact)) { // an earlier attempt lost sight of its task
        co_return co_await describeLeftDisks(cluster, step, std::nullopt, {}, context, stop);
    }
    if (isFree) {
        co_return Text::tr("the VM is destroyed");
    }
    // Before the VM is read, because the destroy must follow that at once.
    StrayVolumes stray;
    const auto known = std::ranges::find(cluster->knownVms, step.vm, &ObservedVm::id);
    if (known != cluster->knownVms.end()) {
        ObservedVm placed = *known;
        placed.host = *step.host;
        CASTELLO_CO_TRY(found, findStrayVolumes(cluster, placed, cluster->inventory.hosts, stop));
        stray = found;
    }
    CASTELLO_CO_TRY(vm, readProvenVm(cluster, step, stop));
    if (!vm) {
        co_return Text::tr("the VM is destroyed");
    }
    const DestroyFact fact {{*step.host, vmidOf(step)}, vm->storages};
    if (const auto recorded = context->record(kDestroyFact, fact.toString()); !recorded) {
        co_return std::unexpected(recorded.error());
    }
    CASTELLO_CO_TRY(outcome, destroyInSpiteOfHa(cluster, step, context, stop));
    co_return co_await describeLeftDisks(cluster, step, outcome, stray, context, stop);
}

} // namespace castello::proxmox
