// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/hostcapacities.h"

#include <algorithm>

namespace castello {

namespace {

constexpr qint64 kBytesPerMebibyte = 1024 * 1024;

void addUse(HostCapacity &capacity, const HostRef &host, const QList<VmSummary> &vms)
{
    for (const VmSummary &vm : vms) {
        if (vm.host == host && vm.isRunning) {
            capacity.usedCores += vm.cores;
            capacity.usedMemory.count += vm.memory.count;
        }
    }
}

void addDisk(HostCapacity &capacity, const QString &name, const QList<ProxmoxStorage> &storages)
{
    const auto it = std::ranges::find(storages, name, &ProxmoxStorage::name);
    if (it != storages.end()) {
        capacity.disk = {it->totalBytes / kBytesPerMebibyte};
        capacity.usedDisk = {(it->totalBytes - it->availableBytes) / kBytesPerMebibyte};
    }
}

} // namespace

QMap<HostRef, HostCapacity> capacitiesOf(const ProxmoxCluster &cluster)
{
    QMap<HostRef, HostCapacity> capacities;
    const ProxmoxInventory &inventory = cluster.inventory;
    const QList<HostRef> drawn = cluster.castle.hosts();
    for (const ProxmoxHost &found : inventory.hosts) {
        const HostRef host {cluster.key, found.name};
        HostCapacity capacity;
        capacity.isOnline = found.isOnline;
        if (drawn.contains(host)) { // what goes on elsewhere is no news
            capacity.cores = found.cores;
            capacity.memory = found.memory;
            addUse(capacity, host, inventory.vms);
            addDisk(capacity, cluster.settings.diskStorage, inventory.storages.value(found.name));
        }
        capacities.insert(host, capacity);
    }
    return capacities;
}

} // namespace castello
