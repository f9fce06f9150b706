// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/vmplaces.h"

#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

using namespace std::chrono_literals;

constexpr Backoff kLook {2s, 10s, 1.3}; ///< at a VM on its way

/// How Proxmox calls the lock of a VM that is migrated, and what it says to whoever wants to change
/// one. Source: qemu-server 9.2 PVE::QemuMigrate phase1, PVE::AbstractConfig check_lock.
constexpr QLatin1StringView kMigration("migrate");
constexpr QLatin1StringView kMigrationWords("VM is locked (migrate)");

std::optional<VmPlaceNow> placeIn(const ProxmoxInventory &inventory, int vmid)
{
    const auto vm = std::ranges::find(inventory.vms, vmid, &VmSummary::vmid);
    if (vm == inventory.vms.cend()) {
        return std::nullopt;
    }
    const auto host = std::ranges::find(inventory.hosts, vm->host.host, &ProxmoxHost::name);
    return VmPlaceNow {
        vm->host, vm->lock == kMigration, host == inventory.hosts.cend() || host->isOnline};
}

Error tooLongOnItsWay(const VmRef &vm)
{
    return {ErrorCode::Conflict,
        Text::tr("VM %1 is still migrating to another host; run again when the migration has "
                 "finished. If Proxmox shows no migration task, the migration was interrupted: ask "
                 "an administrator to run qm unlock %1 on %2.")
            .arg(vm.id, vm.host.host),
        {},
        {}};
}

Error hostIsCutOff(const VmRef &vm, const Error &error)
{
    return {ErrorCode::Unreachable,
        Text::tr("%1 does not respond to the other hosts of its Proxmox cluster, so Castello "
                 "cannot manage VM %2 on it. The VM may still be running. Check that the host is "
                 "up and can reach the other hosts, then run again.")
            .arg(vm.host.host, vm.id),
        error.toString(),
        {}};
}

} // namespace

QList<VmidRange> vmidsOf(const ProxmoxCluster &cluster, const QList<VmSummary> &listed)
{
    QList<VmidRange> ranges;
    for (const Group &group : cluster.castle.groups) {
        const bool usesProvider = std::ranges::any_of(
            group.hosts, [&](const HostRef &host) { return host.provider == cluster.key; });
        if (usesProvider) {
            ranges.append(group.proxmox.vmids);
        }
    }
    for (const VmSummary &vm : listed) {
        if (vm.tags.contains(ownershipTag(cluster.castleId))) {
            ranges.append({vm.vmid, vm.vmid});
        }
    }
    return ranges;
}

Async<std::optional<VmPlaceNow>> findVmPlace(ProxmoxPointer cluster, int vmid, std::stop_token stop)
{
    CASTELLO_CO_TRY(inventory, cluster->client->inventory(std::move(stop)));
    co_return placeIn(inventory, vmid);
}

Async<void> readMovedVms(ProxmoxPointer cluster, QList<ObservedVm> *vms, std::stop_token stop)
{
    std::optional<ProxmoxInventory> inventory; // asked once
    for (ObservedVm &vm : *vms) {
        if (vm.trouble.isEmpty()) {
            continue;
        }
        if (!inventory) {
            CASTELLO_CO_TRY(now, cluster->client->inventory(stop));
            inventory = now;
        }
        const auto place = placeIn(*inventory, vmidOf(vm));
        if (!place || place->host == vm.host) {
            continue; // there is another reason why it could not be read
        }
        const auto read = co_await cluster->client->readVm(place->host, vmidOf(vm), stop);
        if (read && *read) {
            const QString pool = vm.pool;
            vm = **read;
            vm.pool = pool;
        }
    }
    co_return {};
}

bool isOnItsWay(const ObservedVm &vm)
{
    return vm.lock == kMigration;
}

Error onItsWay(int vmid)
{
    return {ErrorCode::Conflict,
        Text::tr("VM %1 is migrating to another host").arg(vmid),
        kMigrationWords,
        {}};
}

bool saysOnItsWay(const Error &error)
{
    return error.detail.contains(kMigrationWords);
}

bool mayBeElsewhere(const Error &error)
{
    return error.code == ErrorCode::NotFound || error.code == ErrorCode::Unreachable
        || error.code == ErrorCode::Timeout;
}

Async<std::optional<HostRef>> goAfterVm(ProxmoxPointer cluster,
    VmRef vm,
    Error error,
    std::chrono::system_clock::time_point end,
    StepNotes *notes,
    std::stop_token stop)
{
    for (int look = 0;; ++look) {
        const auto place = co_await findVmPlace(cluster, vm.id.toInt(), stop);
        if (!place && place.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(place.error());
        }
        if (!place || !*place) { // the caller's own error says more
            co_return std::nullopt;
        }
        const bool isThere = (*place)->host == vm.host;
        if (!(*place)->isOnItsWay) {
            if (isThere && !(*place)->isHostOnline && error.code != ErrorCode::NotFound) {
                co_return std::unexpected(hostIsCutOff(vm, error));
            }
            co_return isThere && !saysOnItsWay(error) ? std::nullopt
                                                      : std::optional((*place)->host);
        }
        if (cluster->clock->now() >= end) {
            co_return std::unexpected(tooLongOnItsWay({(*place)->host, vm.id}));
        }
        if (notes != nullptr) {
            notes->report(Text::tr("waiting for VM %1 to migrate to another host").arg(vm.id));
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kLook.after(look), stop));
    }
}

Async<std::optional<ObservedVm>> readWherever(
    ProxmoxPointer cluster, HostRef host, int vmid, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    auto vm = co_await proxmox->readVm(host, vmid, stop);
    if (!vm && mayBeElsewhere(vm.error())) {
        const auto place = co_await findVmPlace(cluster, vmid, stop);
        if (place && *place && (*place)->host != host) {
            vm = co_await proxmox->readVm((*place)->host, vmid, stop);
        }
    }
    co_return vm;
}

} // namespace castello
