// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/observed.h"
#include "model/plan/planner.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/settings.h"

#include <algorithm>

/// Castles and worlds for the tests of the planner, in a line or two.

namespace castello::test {

using namespace Qt::StringLiterals;

const QUuid kCastleId(0x0b5c7a10, 0x1111, 0x4222, 0x83, 0x33, 0x44, 0x44, 0x55, 0x55, 0x66, 0x66);

inline Group makeGroup(
    const QString &key, MachineRole role, int count, const QString &addresses, VmidRange vmids)
{
    Group group;
    group.key = key;
    group.id = key;
    group.role = role;
    group.count = count;
    group.hosts = {{u"home"_s, u"pve"_s}};
    group.addresses.insert(u"lan"_s, AddressRange::parse(addresses).value());
    group.proxmox.vmids = vmids;
    group.cores = 2;
    group.memory = Mebibytes::fromGibibytes(4);
    group.systemDisk = Mebibytes::fromGibibytes(32);
    return group;
}

inline Castle makeCastle(int controlPlanes = 3, int workers = 3)
{
    Castle castle;
    castle.name = u"tazlab"_s;
    castle.id = kCastleId;
    castle.versions.talos = u"v1.13.9"_s;
    castle.versions.kubernetes = u"v1.36.2"_s;
    castle.networks[u"lan"_s].cidr = Cidr::parse(u"192.168.1.0/24").value();
    ProxmoxSettings provider;
    provider.pool = u"tazlab"_s;
    provider.diskStorage = u"local-lvm"_s;
    provider.imageStorage = u"local"_s;
    castle.providers.insert(u"home"_s, provider);
    castle.groups = {
        makeGroup(u"controlplane"_s,
            MachineRole::ControlPlane,
            controlPlanes,
            u"192.168.1.151-192.168.1.154"_s,
            {400, 405}),
        makeGroup(u"worker"_s,
            MachineRole::Worker,
            workers,
            u"192.168.1.155-192.168.1.160"_s,
            {420, 427}),
    };
    castle.groups.last().dataDisks.insert(u"longhorn"_s, Mebibytes::fromGibibytes(100));
    return castle;
}

inline OwnershipClaim claimFor(
    const Castle &castle, const Machine &machine, bool isConfigured = true)
{
    return {castleIdOrRehearsalId(castle),
        castle.name,
        machine.id.uuid,
        machine.name,
        isConfigured ? QString(64, u'a') : QString()};
}

/// The machine's VM as a finished deploy leaves it: ours, configured and running.
inline ObservedVm vmFor(const Castle &castle, const Machine &machine)
{
    ObservedVm vm;
    vm.host = machine.host;
    vm.id = machine.preferredId;
    vm.name = machine.name;
    vm.isRunning = true;
    vm.pool = u"tazlab"_s;
    vm.tags = {ownershipTag(castleIdOrRehearsalId(castle))};
    vm.describe(writeOwnershipClaim(claimFor(castle, machine)));
    vm.systemUuid = machine.id.uuid;
    vm.macs = {machine.interfaces.first().mac};
    vm.cores = machine.cores;
    vm.memory = machine.memory;
    vm.disks = disksOf(machine);
    vm.storages = {u"local-lvm"_s};
    vm.address = machine.address();
    return vm;
}

/// Everything that the castle asks for, up and ready.
inline ObservedWorld healthyWorld(const Castle &castle)
{
    ObservedWorld world;
    world.isBootstrapped = true;
    world.isKubernetesReachable = true;
    for (const Machine &machine : machinesOf(castle)) {
        world.vms.append(vmFor(castle, machine));
        world.machines.insert(machine.id,
            {ObservedMachine::Stage::Running,
                machine.role == MachineRole::ControlPlane,
                true,
                true,
                u"v1.13.9"_s});
        world.machines[machine.id].address = machine.address();
        world.kubernetesNodes.insert(machine.name, machine.id.uuid);
        world.images.insert(machine.host, {QString()});
    }
    return world;
}

inline ObservedVm &vmNamed(ObservedWorld &world, const QString &name)
{
    return *std::ranges::find(world.vms, name, &ObservedVm::name);
}

inline Machine machineNamed(const Castle &castle, const QString &name)
{
    const auto machines = machinesOf(castle);
    return *std::ranges::find(machines, name, &Machine::name);
}

inline QStringList idsOf(const Plan &plan)
{
    QStringList ids;
    for (const Step &step : plan.steps) {
        ids.append(step.id);
    }
    return ids;
}

/// Whether one step comes after another, directly or not.
inline bool comesAfter(const Plan &plan, const StepId &later, const StepId &earlier)
{
    const Step *step = plan.findStep(later);
    return step != nullptr && std::ranges::any_of(step->after, [&](const StepId &before) {
        return before == earlier || comesAfter(plan, before, earlier);
    });
}

/// Precondition: the planner does not refuse.
inline Plan deploy(const Castle &castle, const ObservedWorld &world)
{
    return planDeploy(castle, world).value();
}

/// Whether each step comes after the one before it, directly or not.
inline bool isInOrder(const Plan &plan, const QStringList &ids)
{
    for (qsizetype i = 1; i < ids.size(); ++i) {
        if (!comesAfter(plan, ids.at(i), ids.at(i - 1))) {
            qWarning("%s does not come after %s", qPrintable(ids.at(i)), qPrintable(ids.at(i - 1)));
            return false;
        }
    }
    return true;
}

} // namespace castello::test
