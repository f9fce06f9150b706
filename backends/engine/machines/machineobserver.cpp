// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/machineobserver.h"

#include "backends/async/lanes.h"
#include "backends/engine/machines/machineaddresses.h"
#include "backends/engine/machines/machinereadiness.h"

#include <algorithm>

namespace castello {

namespace {

/// Machines that are asked at a time: each answer costs us a TLS handshake.
constexpr int kLooksAtOnce = 16;

struct MachineFindings
{
    MachineId id;
    ObservedMachine machine;
    QList<EtcdMember> etcdMembers;
};

/// What the castle does not ask for may be either.
bool mayBeControlPlane(const Cluster &cluster, const MachineId &id)
{
    const Machine *machine = cluster.findMachine(id);
    return machine == nullptr || machine->role == MachineRole::ControlPlane;
}

Async<MachineFindings> observeMachine(ClusterPointer cluster, MachineId id, std::stop_token stop)
{
    MachineFindings found {id, {}, {}};
    if (!cluster->vms.value(id).isRunning) {
        cluster->livingAddresses.remove(id);
        co_return found;
    }
    CASTELLO_CO_TRY(machine, findLivingMachine(cluster, id, stop));
    found.machine = machine;
    if (found.machine.stage != ObservedMachine::Stage::Running) {
        co_return found;
    }
    const MachineApiPointer talos = cluster->runningTalos(*found.machine.address);
    if (!cluster->vms.value(id).iso.isEmpty()) {
        const auto isOnDisk = co_await isInstalled(cluster, id, stop);
        found.machine.isInstalling = !isOnDisk.value_or(false);
    }
    CASTELLO_CO_CHECK(learnSystemUuid(cluster, id, stop));
    if (const auto version = co_await talos->version(stop)) {
        found.machine.talosVersion = version->tag;
    }
    const auto members = co_await talos->etcdMembers(stop);
    if (members) {
        found.etcdMembers = *members;
    } else if (!mayBeControlPlane(*cluster, id)) {
        co_return found;
    } else if (const auto hasData = co_await talos->hasEtcdData(stop)) {
        found.machine.hasEtcdData = *hasData;
    }
    co_return found;
}

} // namespace

Async<void> observeMachines(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    CASTELLO_CO_TRY(all,
        inLanes<MachineFindings, MachineId>(cluster->vms.keys(),
            kLooksAtOnce,
            [cluster, stop](const MachineId &id) { return observeMachine(cluster, id, stop); }));
    QStringList voters;
    for (const auto &found : all) {
        if (!found) {
            co_return std::unexpected(found.error());
        }
        world->machines.insert(found->id, found->machine);
        for (const EtcdMember &member : found->etcdMembers) {
            if (!world->etcdMembers.contains(member.hostname)) {
                world->etcdMembers.append(member.hostname);
            }
            if (!member.isLearner) {
                voters.append(member.hostname);
            }
        }
    }
    world->isBootstrapped = !voters.isEmpty();
    for (auto it = world->machines.begin(); it != world->machines.end(); ++it) {
        const auto claim = cluster->vms.value(it.key()).claim;
        it->isEtcdMember = claim && voters.contains(claim->machineName);
    }
    co_return {};
}

Async<void> observeKubernetes(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return {}; // the castle says no endpoint any more; whoever deploys is told so before
    }
    const auto machines = co_await kubernetes->kubernetesNodes(stop);
    if (!machines) {
        if (machines.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(machines.error());
        }
        co_return {};
    }
    world->isKubernetesReachable = true;
    QList<MachineId> ready;
    for (const KubernetesNode &found : *machines) {
        const MachineId machine = cluster->machineOf(found);
        world->kubernetesNodes.insert(found.name, machine.uuid);
        const auto it = world->machines.find(machine);
        if (it == world->machines.end()) {
            // Its VM is gone. The one that is made anew inherits our marks, with nothing installed.
            if (cluster->findMachine(machine)
                && (found.isCordonedByUs || !found.upgradeMark.isEmpty())) {
                ObservedMachine &heir = world->machines[machine];
                heir.isCordonedByUs = found.isCordonedByUs;
                heir.upgrade.state = found.upgradeMark.isEmpty() ? UpgradeMark::State::None
                                                                 : UpgradeMark::State::Begun;
            }
            continue;
        }
        it->isKubernetesNode = true;
        it->isCordonedByUs = found.isCordonedByUs;
        it->isCordoned = found.isUnschedulable;
        it->kubernetesVersion = found.kubeletVersion;
        it->lastTalosVersion = found.osImage.section(u'(', 1).section(u')', 0, 0);
        it->upgrade = UpgradeMark::parse(found.upgradeMark);
        if (found.isReady) {
            ready.append(it.key());
        }
    }
    CASTELLO_CO_TRY(missing,
        inLanes<Missing, MachineId>(ready, kLooksAtOnce, [cluster, stop](const MachineId &id) {
            return missingOnMachine(cluster, id, stop);
        }));
    for (qsizetype i = 0; i < ready.size(); ++i) {
        world->machines[ready.at(i)].isReady = missing[i] && missing[i]->condition.isEmpty();
        world->machines[ready.at(i)].isSettling = missing[i] && missing[i]->mayPass;
    }
    co_return {};
}

} // namespace castello
