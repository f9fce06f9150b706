// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/cutoffhosts.h"

#include "backends/async/lanes.h"
#include "backends/engine/etcd/feature.h"
#include "backends/engine/machines/machineobserver.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kProbesAtOnce = 16;

/// A VM on a host that does not answer, and the machine that it is or seems to be.
struct CutOffVm
{
    qsizetype place = 0; ///< in ObservedWorld::vms
    MachineId machine;
    QString name;
    std::optional<IpAddress> address {};
    ObservedMachine seen {};
};

bool isCutOff(const ObservedWorld &world, const ObservedVm &vm)
{
    const auto host = world.hosts.constFind(vm.host);
    return host != world.hosts.cend() && !host->isOnline;
}

/// Where a machine of a group is, or was before the castle did without it.
std::optional<IpAddress> drawnAddress(Castle castle, const Group &group, int ordinal)
{
    const auto drawn = std::ranges::find(castle.groups, group.id, &Group::id);
    drawn->count = std::max(drawn->count, ordinal);
    drawn->overrides[ordinal].absent = false;
    const MachineId id = machineId(castleIdOrRehearsalId(castle), group.id, ordinal);
    const QList<Machine> machines = machinesOf(castle);
    const auto machine = std::ranges::find(machines, id, &Machine::id);
    return machine == machines.cend() || machine->interfaces.isEmpty()
        ? std::nullopt
        : std::optional(machine->address());
}

/// By what it says of itself, else by its name.
std::optional<CutOffVm> identify(const Cluster &cluster, const ObservedVm &vm)
{
    if (vm.claim && vm.claim->castle == cluster.castleId) {
        const MachineId machine {vm.claim->machine};
        return CutOffVm {0, machine, vm.claim->machineName, cluster.addressOf(machine)};
    }
    if (!vm.tags.contains(ownershipTag(cluster.castleId))) {
        return std::nullopt;
    }
    const QString name = vm.name.isEmpty() ? vm.likelyName : vm.name;
    return placeNamed(cluster.castle, name).transform([&](const GroupPlace &place) {
        return CutOffVm {0,
            machineId(cluster.castleId, place.group->id, place.ordinal),
            name,
            drawnAddress(cluster.castle, *place.group, place.ordinal)};
    });
}

Async<CutOffVm> askMachine(ClusterPointer cluster, CutOffVm vm, std::stop_token stop)
{
    if (!vm.address) {
        co_return vm;
    }
    const MachineApiPointer talos = cluster->runningTalos(*vm.address);
    const auto uuid = co_await talos->systemUuid(stop);
    if (uuid && *uuid == cluster->systemUuidOf(vm.machine)) {
        vm.seen.stage = ObservedMachine::Stage::Running;
        vm.seen.address = vm.address;
        if (const auto version = co_await talos->version(stop)) {
            vm.seen.talosVersion = version->tag;
        }
    }
    co_return vm;
}

} // namespace

QStringList machinesOnLostHosts(const Cluster &cluster)
{
    QStringList names;
    for (const ObservedVm &vm : cluster.world.vms) {
        if (const auto known = isCutOff(cluster.world, vm) ? identify(cluster, vm) : std::nullopt) {
            names.append(known->name);
        }
    }
    return names;
}

Async<void> observeCutOffHosts(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    QList<CutOffVm> vms;
    for (qsizetype place = 0; cluster->hasAccess() && place < world->vms.size(); ++place) {
        const ObservedVm &vm = world->vms.at(place);
        auto known = isCutOff(*world, vm) ? identify(*cluster, vm) : std::nullopt;
        if (known) {
            known->place = place;
            vms.append(*known);
        }
    }
    if (vms.isEmpty()) {
        co_return {};
    }
    CASTELLO_CO_TRY(members, steps::etcdMemberNames(cluster, stop));
    CASTELLO_CO_TRY(
        asked, inLanes<CutOffVm, CutOffVm>(vms, kProbesAtOnce, [cluster, stop](const CutOffVm &vm) {
            return askMachine(cluster, vm, stop);
        }));
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    for (const auto &answer : asked) {
        const bool runs = answer->seen.stage == ObservedMachine::Stage::Running;
        const bool isMember = members.contains(answer->name);
        ObservedVm &vm = world->vms[answer->place];
        vm.isRunning = runs;
        vm.name = runs ? answer->name : vm.name; // which its provider may have forgotten
        if (runs && !vm.trouble.isEmpty()) {
            vm.trouble = Text::tr("%1 is running, but its host %2 is cut off from the other hosts; "
                                  "restore the connection between the hosts")
                             .arg(answer->name, vm.host.host);
        }
        if (runs || isMember) {
            ObservedMachine &machine = world->machines[answer->machine];
            machine.stage = answer->seen.stage;
            machine.address = answer->seen.address;
            machine.talosVersion = answer->seen.talosVersion;
            machine.isEtcdMember = isMember;
        }
    }
    if (world->isKubernetesReachable) { // what it says of those that were added
        CASTELLO_CO_CHECK(observeKubernetes(cluster, world, stop));
    }
    co_return {};
}

} // namespace castello
