// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/preflight.h"

#include "backends/providers/proxmox/preflight/migrationrules.h"
#include "backends/providers/proxmox/preflight/providerview.h"
#include "backends/providers/proxmox/preflight/questions.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/machinedisks.h"

#include <algorithm>

namespace castello {

using namespace preflighting;

namespace {

/// Awaits an answer and puts it where it belongs.
template <class T>
Async<void> put(Async<T> asked, T *place)
{
    CASTELLO_CO_TRY(answer, std::move(asked));
    *place = std::move(answer);
    co_return {};
}

Async<void> seePool(Async<QStringList> asked, QString pool, bool *hasPool)
{
    CASTELLO_CO_TRY(pools, std::move(asked));
    *hasPool = pools.contains(pool);
    co_return {};
}

/// The lab's clock runs faster than life, so that nothing can be said about it.
std::chrono::seconds clockAhead(const ProxmoxCluster &cluster, const QDateTime &date)
{
    if (cluster.time || !date.isValid()) {
        return {};
    }
    return std::chrono::duration_cast<std::chrono::seconds>(
        std::chrono::milliseconds(date.toMSecsSinceEpoch())
        - cluster.clock->now().time_since_epoch());
}

/// The clocks are compared as the answer comes: those to other questions may take a minute.
Async<void> seeRelease(
    ProxmoxPointer cluster, Async<ProxmoxRelease> asked, std::shared_ptr<ProviderView> view)
{
    CASTELLO_CO_TRY(release, std::move(asked));
    view->release = release;
    view->clockAhead = clockAhead(*cluster, release.date);
    co_return {};
}

QList<Question> questionsFor(const ProxmoxPointer &cluster,
    const QList<HostRef> &hosts,
    const std::shared_ptr<ProviderView> &view,
    const std::stop_token &stop)
{
    const auto proxmox = cluster->client;
    const QString pool = cluster->settings.pool;
    QList<Question> questions {
        [=] { return seeRelease(cluster, proxmox->release(stop), view); },
        [=] { return put(proxmox->permissions(stop), &view->permissions); },

        [=] { return put(proxmox->vnets(stop), &view->vnets); },
        [=] { return seePool(proxmox->pools(stop), pool, &view->hasPool); },
    };
    if (view->hosts.isEmpty()) {
        questions.append([=] { return put(proxmox->hosts(stop), &view->hosts); });
    }
    for (const HostRef &host : hosts) {
        questions += questionsAboutHost(proxmox, host, view, stop);
    }
    return questions;
}

/// VMs that the token may not see can hold a device too; then the start of the machine fails.
Async<void> seeDevices(
    ProxmoxPointer cluster, HostRef host, std::shared_ptr<ProviderView> view, std::stop_token stop)
{
    const QStringList buses {QStringLiteral("pci"), QStringLiteral("usb")};
    for (const QString &bus : buses) {
        CASTELLO_CO_TRY(mappings, cluster->client->mappings(host, bus, stop));
        view->mappings[host.host].insert(mappings);
    }
    QList<VmSummary> listed = cluster->inventory.vms;
    listed.removeIf([&host](const VmSummary &vm) { return vm.host != host; });
    const QList<VmidRange> all {{1, std::numeric_limits<int>::max()}};
    CASTELLO_CO_TRY(vms,
        cluster->client->observeVms(listed, cluster->settings.pool, all, cluster->knownVms, stop));
    std::ranges::copy_if(vms, std::back_inserter(view->runningVms), &ObservedVm::isRunning);
    co_return {};
}

const ObservedVm *knownVmOf(const ProxmoxCluster &cluster, const Machine &machine)
{
    const auto vm = std::ranges::find(
        cluster.knownVms, std::optional(machine.id.uuid), &ObservedVm::systemUuid);
    return vm == cluster.knownVms.cend() ? nullptr : &*vm;
}

/// Gives the machine the storages that its disks are on. Only disks that are copied to another host
/// take space again.
void takeExistingDisks(Machine &machine, const ObservedVm &vm, const ProxmoxInventory &inventory)
{
    for (const DiskMatch &disk : matchDisks(machine, vm)) {
        if (disk.isMissing()) {
            continue;
        }
        const QString storage = vm.proxmox.diskStorages.value(disk.place);
        const bool stays = vm.host == machine.host
            || std::ranges::any_of(inventory.storages.value(vm.host.host),
                [&storage](const ProxmoxStorage &it) { return it.name == storage && it.isShared; });
        const bool isSystem = disk.volume.isEmpty();
        (isSystem ? machine.proxmox.storage : machine.diskOptions[disk.volume].storage) = storage;
        (isSystem ? machine.systemDisk : machine.dataDisks[disk.volume])
            = stays ? Mebibytes() : disk.found;
    }
}

Async<ProviderView> viewFor(ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    QList<HostRef> hosts;
    for (const Machine &machine : std::as_const(machines)) {
        if (!hosts.contains(machine.host)) {
            hosts.append(machine.host);
        }
    }
    const auto view = std::make_shared<ProviderView>();
    view->token = cluster->client->tokenName();
    view->templates = cluster->templates; // as was just observed
    view->hosts = cluster->inventory.hosts;
    CASTELLO_CO_CHECK(askAll(questionsFor(cluster, hosts, view, stop)));
    if (isGranted(view->permissions, QStringLiteral("/"), QStringLiteral("Sys.Audit"))) {
        CASTELLO_CO_CHECK(put(cluster->client->tagPolicy(stop), &view->tags));
    }
    for (const Machine &machine : std::as_const(machines)) {
        const QString &host = machine.host.host;
        if (!devicesOf(machine).isEmpty() && !view->mappings.contains(host)
            && !view->troubles.contains(host)) {
            CASTELLO_CO_CHECK(seeDevices(cluster, machine.host, view, stop));
        }
    }
    co_return *view;
}

} // namespace

Async<QList<Diagnostic>> checkCluster(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    CASTELLO_CO_TRY(view, viewFor(cluster, machines, stop));
    co_return judgeProvider(cluster->castle, cluster->key, machines, view);
}

Async<QList<Diagnostic>> checkChanges(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    for (Machine &machine : machines) {
        const ObservedVm *vm = knownVmOf(*cluster, machine);
        if (vm == nullptr) {
            continue;
        }
        machine.host = vm->host;
        takeExistingDisks(machine, *vm, cluster->inventory);
        const auto host = std::ranges::find(
            std::as_const(cluster->inventory.hosts), vm->host.host, &ProxmoxHost::name);
        const bool fitsHost
            = host == cluster->inventory.hosts.cend() || machine.memory <= host->memory;
        if (vm->isRunning && fitsHost) { // the host counts its present memory as used
            machine.memory.count = std::max<qint64>(machine.memory.count - vm->memory.count, 0);
        }
    }
    CASTELLO_CO_TRY(view, viewFor(cluster, machines, stop));
    co_return judgeExistingVms(cluster->castle, cluster->key, machines, view, false);
}

Async<QList<Diagnostic>> checkMigrations(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    QList<Diagnostic> refusals;
    for (const Machine &machine : std::as_const(machines)) {
        const ObservedVm *vm = knownVmOf(*cluster, machine);
        if (vm != nullptr && (vm->proxmox.hasSnapshots || vm->proxmox.isUnderHa)) {
            CASTELLO_CO_TRY(found, checkMigrationOf(cluster, *vm, machine.host.host, stop));
            refusals += found;
        }
    }
    for (Machine &machine : machines) {
        if (const ObservedVm *vm = knownVmOf(*cluster, machine)) {
            takeExistingDisks(machine, *vm, cluster->inventory);
            for (const QString &slot : deviceChanges(machine, *vm).unmanaged) {
                (slot.startsWith(u"usb") ? machine.usbDevices : machine.pciDevices)
                    .append(vm->proxmox.devices.value(slot));
            }
        }
    }
    CASTELLO_CO_TRY(view, viewFor(cluster, machines, stop));
    co_return judgeExistingVms(cluster->castle, cluster->key, machines, view, true) + refusals;
}

} // namespace castello
