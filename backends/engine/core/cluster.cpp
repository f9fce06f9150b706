// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/cluster.h"

#include "backends/engine/core/site.h"
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/machineconfig.h"
#include "model/generate/talos/schematic.h"
#include "model/generate/talos/tokenissuer.h"
#include "model/plan/ownership.h"
#include "model/plan/providerplanner.h"
#include "model/plan/upgraderoute.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

Cluster::Cluster(SitePointer where)
    : site(std::move(where))
    , castle(site->castle)
    , castleId(site->castleId)
    , clock(site->clock)
    , machines(machinesOf(castle))
{ }

Cluster::Cluster(SitePointer where, ObservedWorld seen)
    : Cluster(std::move(where))
{
    ownership = classifyOwnership(castleId, castle.name, seen.vms);
    vms = ownership.ours;
    machines = underLivingNames(std::move(machines), ownership);
    if (!seen.endpoint.isEmpty()) {
        setEndpoint(seen.endpoint);
    }
    world = std::move(seen);
}

QDateTime Cluster::now() const
{
    return site->now();
}

SuggestedCommand Cluster::suggest(Suggestion kind, QStringList arguments) const
{
    return site->suggest(kind, std::move(arguments));
}

bool Cluster::hasAccess() const
{
    return site->hasAccess();
}

const Machine *Cluster::findMachine(const MachineId &id) const
{
    const auto it = std::ranges::find(machines, id, &Machine::id);
    return it == machines.end() ? nullptr : &*it;
}

std::optional<IpAddress> Cluster::addressOf(const MachineId &id) const
{
    if (const auto living = livingAddresses.constFind(id); living != livingAddresses.cend()) {
        return *living;
    }
    const Machine *machine = findMachine(id);
    const bool isAsDrawn = machine != nullptr && !machine->interfaces.isEmpty();
    return isAsDrawn ? std::optional(machine->address()) : vms.value(id).address;
}

QUuid Cluster::systemUuidOf(const MachineId &id) const
{
    return systemUuids.value(id, id.uuid);
}

MachineId Cluster::machineOf(const KubernetesNode &object) const
{
    // What a machine tells of itself goes first: its predecessor, or a copy, has the same label.
    const MachineId labelled {object.labelledAs};
    const bool isByLabel = !labelled.uuid.isNull() && !systemUuids.contains(labelled)
        && std::ranges::any_of(
            kindsOf(castle), [](const ProviderKind *kind) { return kind->platform.assignsUuids; });
    return systemUuids.key(object.systemUuid, isByLabel ? labelled : MachineId {object.systemUuid});
}

const TalosPlatform &Cluster::platformOf(const HostRef &host) const
{
    return kindAt(castle, host).platform;
}

std::shared_ptr<const Provider> Cluster::providerOf(const HostRef &host) const
{
    return site->providers.value(host.provider);
}

QList<Machine> Cluster::controlPlanes() const
{
    QList<Machine> found;
    std::ranges::copy_if(machines, std::back_inserter(found), [](const Machine &machine) {
        return machine.role == MachineRole::ControlPlane;
    });
    return found;
}

void Cluster::setEndpoint(const QString &endpoint)
{
    castle.cluster.endpoint = {};
    castle.cluster.endpoint.loadBalancer = endpoint;
}

MachineApiPointer Cluster::talos(const IpAddress &address, TalosEntry entry) const
{
    return site->network->talos({address.toString(), kTalosApiPort}, std::move(entry));
}

MachineApiPointer Cluster::runningTalos(const IpAddress &address) const
{
    return talos(address, site->access().talos());
}

MachineApiPointer Cluster::runningTalos(const Machine &machine) const
{
    const auto address = addressOf(machine.id);
    return site->network->talos(
        {address ? address->toString() : QString(), kTalosApiPort}, site->access().talos());
}

Async<TalosPresence> Cluster::presence(const IpAddress &address, std::stop_token stop) const
{
    return site->network->presence(
        {address.toString(), kTalosApiPort}, site->access().talos(), std::move(stop));
}

Result<GeneratedFile> Cluster::machineConfig(
    const Machine &machine, const KubernetesVersions &kubernetes) const
{
    Machine actual
        = kindAt(castle, machine.host).planner.withLivingDisks(machine, vms.value(machine.id));
    actual.patches = withSecrets(machine.patches, site->secrets->ofPatches);
    if (machine.role == MachineRole::ControlPlane && !world.tokenIssuer.isEmpty()) {
        actual.patches.prepend(tokenIssuerPatch(world.tokenIssuer, *site->contract));
    }
    if (vms.contains(machine.id) && !site->migrations.contains(machine.id)) {
        actual.host.host = vms.value(machine.id).host.host; // its zone is where it runs
    }
    return generateMachineConfig(castle,
        actual,
        *site->contract,
        site->access().bundle,
        site->extraSubjectNames,
        site->secrets->logins,
        kubernetes == KubernetesVersions() ? livingParts(castle, world)
                                           : kubernetes.orElse(livingKubernetes(castle, world)));
}

Result<KubernetesClient> Cluster::kubernetes() const
{
    return kubernetesAt(QUrl(clusterEndpointUrl(castle)));
}

Result<KubernetesClient> Cluster::kubernetesAt(const QUrl &server) const
{
    return site->network->kubernetes(
        {server, site->access().bundle.kubernetes.certificate, site->access().kubernetesAdmin});
}

Async<void> Cluster::registerSchematicOf(const Machine &machine, std::stop_token stop) const
{
    const Schematic schematic = schematicOf(castle, machine);
    return site->factory->registerSchematic(
        canonicalText(schematic), schematicId(schematic), std::move(stop));
}

} // namespace castello
