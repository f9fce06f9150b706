// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/deathproof.h"

#include "model/base/text.h"

namespace castello {

namespace {

std::unexpected<Error> stillRuns(const QString &machine, const QString &sign)
{
    return failure(ErrorCode::Conflict,
        Text::tr("%1 may still write to its volumes: %2. Drain it, or stop its VM first")
            .arg(machine, sign));
}

bool isFenced(const Cluster &cluster, const InspectedMachine &machine)
{
    return std::ranges::any_of(cluster.world.vms, [&](const ObservedVm &vm) {
        return vm.isFenced && vm.host == machine.host
            && vm.tags.contains(ownershipTag(cluster.castleId))
            && (vm.name == machine.name || vm.likelyName == machine.name);
    });
}

} // namespace

Async<DeathProof> proveDeath(LookoutPointer lookout, QString name, std::stop_token stop)
{
    const ClusterPointer cluster = lookout->cluster;
    const InspectedMachine machine = lookout->seen.machines.value(name);
    const QJsonObject object = lookout->seen.kubernetesNode(name);
    if (object.isEmpty()) {
        co_return failureWithRemedy(ErrorCode::NotFound,
            Text::tr("%1 is not a Kubernetes node").arg(name),
            {Text::tr("To see the cause of this error, run"),
                lookout->cluster->suggest(Suggestion::Health)});
    }
    // Whatever its provider says: a VM may have been moved on paper only.
    if (const auto talos = lookout->talos(name); talos && co_await (*talos)->version(stop)) {
        co_return stillRuns(name, Text::tr("the machine's Talos API still responds"));
    }
    if (findCondition(object[u"status"], u"Ready").status != u"Unknown") {
        co_return failure(ErrorCode::Conflict,
            Text::tr("Kubernetes received a heartbeat from %1 within the last minute; wait, and "
                     "try again")
                .arg(name));
    }
    const QString host = machine.host.host;
    if (machine.vm && !lookout->seen.isOffline(machine.host)) {
        const auto read
            = co_await cluster->providerOf(machine.vm->host)->read(machine.vm->ref(), stop);
        const std::optional<ObservedVm> vm = read.value_or(std::nullopt);
        if (vm && (vm->isRunning || !vm->lock.isEmpty())) {
            co_return stillRuns(
                name, Text::tr("%1 reports that the VM is running or locked").arg(host));
        }
        if (vm) {
            co_return DeathProof {
                Text::tr("The VM's host %1 reports that the VM is stopped.").arg(host)};
        }
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    if (isFenced(*cluster, machine)) {
        co_return DeathProof {Text::tr("The HA manager has fenced the VM's host %1.").arg(host)};
    }
    co_return DeathProof {
        Text::tr("Castello cannot confirm that the machine is off: a host that has only lost its "
                 "network does not respond either. If the machine is still running, two machines "
                 "will write to the same volumes and destroy their data. Continue only if you have "
                 "verified that %1 is powered off.")
            .arg(host),
        host};
}

} // namespace castello
