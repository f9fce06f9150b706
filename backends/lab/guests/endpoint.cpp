// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/endpoint.h"

#include "backends/lab/guests/flux/traefik.h"
#include "backends/lab/guests/guestpark.h"

#include <QUrl>

#include <algorithm>

namespace castello::lab {

namespace {

constexpr quint16 kTalosPort = 50000;
constexpr quint16 kKubernetesPort = 6443;
constexpr quint16 kHttpsPort = 443;

Endpoint endpointOf(const TalosMachine &machine, Endpoint::Kind kind, quint16 port)
{
    Endpoint endpoint;
    endpoint.kind = kind;
    endpoint.vmid = machine.vmid();
    endpoint.address = machine.hardware().publicAddress.value_or(*machine.address());

    endpoint.port = port;
    endpoint.boot = machine.boot();
    endpoint.dnsNames = {machine.hostname()};
    // Both. Source: Talos v1.13, platform/aws ExternalIPs and secrets/api_cert_sans.go.
    endpoint.certificateAddresses = {*machine.address()};
    if (machine.hardware().publicAddress) {
        endpoint.certificateAddresses.append(endpoint.address);
    }

    return endpoint;
}

void addNames(Endpoint &endpoint, const QStringList &names)
{
    for (const QString &name : names) {
        if (const auto address = IpAddress::parse(name)) {
            endpoint.certificateAddresses.append(*address);
        } else {
            endpoint.dnsNames.append(name);
        }
    }
}

Endpoint talosEndpoint(const TalosMachine &machine)
{
    Endpoint endpoint = endpointOf(machine, Endpoint::Kind::Talos, kTalosPort);
    endpoint.authority = machine.session().issuer;
    addNames(endpoint, machine.disk().config->certSans);
    return endpoint;
}

Endpoint kubernetesEndpoint(const TalosMachine &machine)
{
    Endpoint endpoint = endpointOf(machine, Endpoint::Kind::Kubernetes, kKubernetesPort);
    endpoint.authority = machine.disk().config->kubernetesAuthority;
    addNames(endpoint, {QUrl(machine.disk().config->endpoint).host()});
    return endpoint;
}

/// What one machine has open.
std::vector<Endpoint> endpointsOf(const TalosMachine &machine)
{
    std::vector<Endpoint> open;
    const auto stage = machine.stage();
    if (stage == TalosMachine::Stage::Off || !machine.address()) {
        return open;
    }
    if (stage == TalosMachine::Stage::Maintenance) {
        open.push_back(endpointOf(machine, Endpoint::Kind::Maintenance, kTalosPort));
    } else if (stage == TalosMachine::Stage::Running && machine.session().apid.isOn()) {
        open.push_back(talosEndpoint(machine));
    }
    if (machine.isApiServerUp()) {
        open.push_back(kubernetesEndpoint(machine));
        const auto vip = machine.disk().config->vip;
        if (vip && machine.disk().cluster->vipHolder == machine.vmid()) {
            open.push_back(kubernetesEndpoint(machine));
            open.back().address = *vip;
        }
    }
    return open;
}

/// Traefik's node port on every machine that is Ready, and its address on the first of them.
void addIngresses(const GuestPark &park, std::vector<Endpoint> &open)
{
    QHash<const TalosCluster *, TraefikPorts> known;
    for (const auto &[vmid, machine] : park.machines()) {
        const bool runs = machine->stage() == TalosMachine::Stage::Running && machine->address();
        const TalosCluster *cluster = runs ? machine->cluster(park) : nullptr;
        if (cluster == nullptr || park.isIsolated(*machine)) {
            continue;
        }
        if (!known.contains(cluster)) {
            known.insert(cluster, traefikPorts(cluster->objects));
        }
        TraefikPorts &ports = known[cluster];
        const KubernetesNode *member = ports.nodePort != 0 || ports.address
            ? cluster->kubernetes.findNode(machine->hostname())
            : nullptr;
        if (member == nullptr || member->ready != KubernetesNode::Ready::Yes) {
            continue;
        }
        if (ports.nodePort != 0) {
            open.push_back(endpointOf(*machine, Endpoint::Kind::Ingress, ports.nodePort));
        }
        if (const auto address = std::exchange(ports.address, std::nullopt)) {
            open.push_back(endpointOf(*machine, Endpoint::Kind::Ingress, kHttpsPort));
            open.back().address = *address;
        }
    }
}

} // namespace

std::vector<Endpoint> openEndpoints(const GuestPark &park)
{
    std::vector<Endpoint> open;
    for (const auto &[vmid, machine] : park.machines()) {
        for (const Endpoint &endpoint : endpointsOf(*machine)) {
            const bool isTaken = std::ranges::any_of(open, [&](const Endpoint &other) {
                return other.address == endpoint.address && other.port == endpoint.port;
            });
            if (!isTaken && !park.isIsolated(*machine)) {
                open.push_back(endpoint);
            }
        }
    }
    addIngresses(park, open);
    return open;
}

} // namespace castello::lab
