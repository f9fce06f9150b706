// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/machineaddresses.h"

namespace castello {

namespace {

QList<IpAddress> possibleAddresses(const Cluster &cluster, const MachineId &id)
{
    QList<IpAddress> addresses;
    const ObservedVm vm = cluster.vms.value(id);
    const Machine *machine = cluster.findMachine(id);
    if (machine != nullptr && !machine->interfaces.isEmpty()) {
        addresses.append(machine->address());
    }
    if (vm.address && !addresses.contains(*vm.address)) {
        addresses.append(*vm.address);
    }
    return addresses;
}

/// Any machine of the cluster lets us in: whose address it was is seen by its UUID.
Async<bool> isMachine(MachineApiPointer talos, QUuid expected, std::stop_token stop)
{
    const auto uuid = co_await talos->systemUuid(stop);
    if (!uuid && uuid.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(uuid.error());
    }
    co_return uuid && *uuid == expected;
}

} // namespace

Async<ObservedMachine> findLivingMachine(
    ClusterPointer cluster, MachineId machine, std::stop_token stop)
{
    ObservedMachine found;
    cluster->livingAddresses.remove(machine);
    const QList<IpAddress> possible = possibleAddresses(*cluster, machine);
    for (const IpAddress &address : possible) {
        CASTELLO_CO_TRY(presence, cluster->presence(address, stop));
        if (presence.kind == TalosPresence::Kind::Maintenance) {
            found.stage = ObservedMachine::Stage::Maintenance;
        }
        if (presence.kind == TalosPresence::Kind::Running) {
            if (possible.size() > 1) { // one of them may be another machine's
                CASTELLO_CO_TRY(isIt,
                    isMachine(
                        cluster->runningTalos(address), cluster->systemUuidOf(machine), stop));
                if (!isIt) {
                    continue;
                }
            }
            found.stage = ObservedMachine::Stage::Running;
            found.address = address;
            if (cluster->addressOf(machine) != address) {
                cluster->livingAddresses.insert(machine, address);
            }
            co_return found;
        }
    }
    co_return found;
}

Async<void> learnSystemUuid(ClusterPointer cluster, MachineId machine, std::stop_token stop)
{
    const auto vm = cluster->vms.constFind(machine);
    const auto address = cluster->addressOf(machine);
    if (vm == cluster->vms.cend() || !cluster->platformOf(vm->host).assignsUuids
        || cluster->systemUuids.contains(machine) || !address) {
        co_return {};
    }
    const auto uuid = co_await cluster->runningTalos(*address)->systemUuid(std::move(stop));
    if (uuid) {
        cluster->systemUuids.insert(machine, *uuid);
    } else if (uuid.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(uuid.error());
    }
    co_return {};
}

} // namespace castello
