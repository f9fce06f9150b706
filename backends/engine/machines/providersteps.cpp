// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/lease.h"
#include "backends/engine/core/traefikrelease.h"
#include "backends/engine/core/verdict.h"
#include "backends/engine/etcd/feature.h"
#include "backends/engine/machines/feature.h"
#include "model/base/text.h"
#include "model/generate/talos/schematic.h"

namespace castello::steps {

namespace {

/// What a new VM is to say of itself.
OwnershipClaim claimFor(const Cluster &cluster, const Machine &machine)
{
    OwnershipClaim claim {cluster.castleId, cluster.castle.name, machine.id.uuid, machine.name, {}};
    claim.bornAt = cluster.now();
    claim.managesImage = hasCustomImage(cluster.castle, machine.groupKey);
    claim.hasSecureBoot = machine.hasSecureBoot;
    if (cluster.lease && cluster.lease->machine == machine.id) {
        claim.lease = cluster.lease->lease;
    }
    return claim;
}

Verdict verdictFor(const ClusterPointer &cluster, const Step &step)
{
    return [cluster, step](const ObservedVm &vm,
               const std::optional<QList<ObservedVm>> &others) -> Result<Whose> {
        const auto other
            = step.kind == StepKind::CreateVm ? othersLease(*cluster, {vm}) : std::nullopt;
        if (other) {
            return refuse(*other);
        }
        return whose(*cluster, *step.machine, vm, others);
    };
}

Result<Secret> configFor(const Cluster &cluster, const Machine &machine)
{
    if (!cluster.hasAccess()) {
        return failure(ErrorCode::NotFound,
            Text::tr("the secrets for %1 are missing; deploy again").arg(machine.name));
    }
    return cluster.machineConfig(machine).transform(
        [](const GeneratedFile &config) { return Secret(config.content); });
}

Async<bool> traefikAcceptsProxyProtocol(ClusterPointer cluster, std::stop_token stop)
{
    const std::function read = [&] { return readTraefikRelease(cluster, stop); };
    CASTELLO_CO_TRY(release, persist<TraefikRelease>(cluster, read, stop));
    if (!release.isSettled) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("Traefik's HelmRelease is not ready, so the load balancer was left unchanged; "
                     "deploy again when it is ready"));
    }
    co_return bool(release.acceptsProxyProtocol);
}

/// What the other steps of the run must know.
void learnFrom(Cluster &cluster, const StepOrder &step, const StepResult &result)
{
    if (!result.endpoint.isEmpty()) {
        cluster.setEndpoint(result.endpoint);
    }
    if (step.machine && (step.kind == StepKind::ShutDownVm || step.kind == StepKind::DestroyVm)) {
        cluster.livingAddresses.remove(*step.machine);
    }
    if (step.kind == StepKind::DestroyVm) {
        cluster.vms.remove(*step.machine);
        cluster.systemUuids.remove(*step.machine);
    }
    if (step.kind == StepKind::MigrateVm) {
        cluster.vms[*step.machine].host = step.wanted->host;
    }
    if (result.vm && step.machine) {
        cluster.vms.insert(*step.machine, *result.vm);
        if (cluster.lease && cluster.lease->machine == *step.machine) {
            cluster.lease->vm = result.vm->ref();
        }
    } else if (step.kind == StepKind::CreateVm) {
        ObservedVm &created = cluster.vms[*step.machine];
        created.host = *step.host;
        created.id = step.vm;
        created.name = step.claim.machineName;
        created.claim = step.claim;
    }
}

} // namespace

Async<QString> byProvider(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto provider = cluster->providerOf(*step.host);
    if (step.vm.isEmpty() && step.machine) { // its provider chose the id while the run was on
        step.vm = cluster->vms.value(*step.machine).id;
    }
    StepOrder order;
    static_cast<Step &>(order) = step;
    const Machine *machine = step.machine ? cluster->findMachine(*step.machine) : nullptr;
    if (machine != nullptr) {
        order.wanted = *machine;
        order.claim = claimFor(*cluster, *machine);
    }
    if (machine != nullptr && step.kind == StepKind::CreateVm
        && cluster->platformOf(*step.host).readsUserData) {
        const auto config = configFor(*cluster, *machine);
        if (!config) {
            co_return std::unexpected(config.error());
        }
        order.config = *config;
        order.claim.configDigest = configDigestOf(config->reveal());
    }
    if (step.machine) {
        order.whose = verdictFor(cluster, step);
    }
    if (step.kind == StepKind::ShutDownVm) {
        order.beforeShutdown = [=] { return awaitEtcdElsewhere(cluster, step, context, stop); };
    }
    order.acceptsProxyProtocol = [=] { return traefikAcceptsProxyProtocol(cluster, stop); };
    CASTELLO_CO_TRY(result, provider->perform(order, context, stop));
    learnFrom(*cluster, order, result);
    co_return QString(result.words);
}

Async<void> noteConfig(
    ClusterPointer cluster, Step step, Secret config, StepNotes *context, std::stop_token stop)
{
    const QString digest = configDigestOf(config.reveal());
    const Machine *configured = cluster->findMachine(*step.machine);
    const bool managesImage = cluster->world.machines.value(*step.machine).needsImage
        || (configured != nullptr && hasCustomImage(cluster->castle, configured->groupKey));
    const auto claim = [machine = *step.machine, step, digest, managesImage](
                           const ObservedVm &vm) -> Result<OwnershipClaim> {
        if (!vm.claim || vm.claim->machine != machine.uuid) {
            return failure(ErrorCode::Conflict,
                Text::tr("VM %1 is no longer the machine %2, or may not belong to this cluster, so "
                         "it was not changed. Check the VM and plan again")
                    .arg(vm.id, step.subject));
        }
        OwnershipClaim wanted = *vm.claim;
        wanted.configDigest = digest;
        wanted.managesImage = wanted.managesImage || managesImage;
        return wanted;
    };
    const auto provider = cluster->providerOf(*step.host);
    const QString id = step.vm.isEmpty() ? cluster->vms.value(*step.machine).id : step.vm;
    const ClaimOrder order {{*step.host, id}, claim, step.deadline * 3 / 4, context};
    CASTELLO_CO_CHECK(provider->writeClaim(order, stop));
    co_return {};
}

} // namespace castello::steps
