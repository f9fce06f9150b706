// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/addressuse.h"
#include "model/castle/groupnetworks.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

bool isWithin(const AddressRange &range, const Cidr &cidr)
{
    return cidr.contains(range.first()) && cidr.contains(range.last());
}

/// What the network itself takes; among themselves these may meet (a gateway inside the DHCP
/// range).
bool belongsToNetwork(const AddressUse &use)
{
    return use.path.first() == u"networks";
}

} // namespace

void checkGateways(const Castle &castle, Findings &findings)
{
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        const QStringList path {u"networks"_s, key};
        const bool isEdge = network.gateway && network.cidr.prefixLength() < 31
            && (*network.gateway == network.cidr.network()
                || *network.gateway == network.cidr.lastAddress());
        if (network.gateway && (isEdge || !network.cidr.contains(*network.gateway))) {
            findings.error("gateway-outside",
                path + QStringList {u"gateway"_s},
                Text::tr("The gateway %1 is not a usable address in %2")
                    .arg(network.gateway->toString(), network.cidr.toString()),
                Text::tr("Use the address of your router in this network, or correct the network's "
                         "CIDR."));
        }
        if (network.dhcpRange && !isWithin(*network.dhcpRange, network.cidr)) {
            findings.error("dhcp-outside",
                path + QStringList {u"dhcpRange"_s},
                Text::tr("The DHCP range is not inside %1").arg(network.cidr.toString()),
                Text::tr("Use the range that your router assigns in this network, or omit the "
                         "range if the network has no DHCP server."));
        }
    }
}

void checkSubnets(const Castle &castle, Findings &findings)
{
    struct Subnet
    {
        Cidr cidr;
        QStringList path;
    };
    QList<Subnet> subnets;
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        subnets.append({network.cidr, {u"networks"_s, key, u"cidr"_s}});
        if (network.ipv6) {
            subnets.append({*network.ipv6, {u"networks"_s, key, u"ipv6"_s}});
        }
    }
    subnets.append({castle.cluster.podSubnet, {u"cluster"_s, u"podSubnet"_s}});
    subnets.append({castle.cluster.serviceSubnet, {u"cluster"_s, u"serviceSubnet"_s}});
    if (castle.cluster.dualStack) {
        subnets.append({castle.cluster.podSubnetIpv6, {u"cluster"_s, u"podSubnetIpv6"_s}});
        subnets.append({castle.cluster.serviceSubnetIpv6, {u"cluster"_s, u"serviceSubnetIpv6"_s}});
    }
    // Those of pods and services may stand nowhere in the file.
    const auto adviceOn = [&subnets](const Subnet &wrong) {
        if (wrong.path.first() != u"cluster"
            || wrong.cidr.network().family() != IpAddress::Family::Ipv4) {
            return QString();
        }
        for (const QStringView text :
            {u"10.96.0.0/16", u"10.245.0.0/16", u"172.29.0.0/16", u"172.30.0.0/16"}) {
            const Cidr free = *Cidr::parse(text);
            if (std::ranges::none_of(subnets, [&](const Subnet &it) {
                    return it.path != wrong.path && it.cidr.overlaps(free);
                })) {
                return Text::tr("The overlapping subnet is %1 (set in the file or by default), and "
                                "its last address is %2. The subnet %3 is free.")
                    .arg(wrong.path.join(u'.'), wrong.cidr.lastAddress().toString(), text);
            }
        }
        return QString();
    };
    for (qsizetype i = 0; i < subnets.size(); ++i) {
        for (const Subnet &other : subnets.first(i)) {
            if (subnets.at(i).cidr.overlaps(other.cidr)) {
                findings.error("subnets-overlap",
                    subnets.at(i).path,
                    Text::tr("The subnet %1 overlaps %2 of “%3”; use another subnet")
                        .arg(subnets.at(i).cidr.toString(),
                            other.cidr.toString(),
                            other.path.join(u'.')),
                    adviceOn(subnets.at(i)));
            }
        }
    }
}

void checkGroupAddresses(const Castle &castle, Findings &findings)
{
    for (const Group &group : castle.groups) {
        if (group.addresses.isEmpty()) {
            findings.error("addresses-missing",
                {u"groups"_s, group.key, u"addresses"_s},
                Text::tr("The group “%1” is not connected to a network; give it an address range "
                         "in one of the networks")
                    .arg(group.key),
                {},
                quickfix::connectGroup(castle, group.key));
        }
        for (const auto &[key, range] : group.addresses.asKeyValueRange()) {
            const QStringList path {u"groups"_s, group.key, u"addresses"_s, key};
            const auto network = castle.networks.constFind(key);
            if (network == castle.networks.cend()) {
                findings.error("network-unknown",
                    path,
                    Text::tr("There is no network “%1”; the castle's networks are: %2")
                        .arg(key, castle.networks.keys().join(u", "_s)));
                continue;
            }
            if (!std::ranges::all_of(range.ranges(),
                    [&](const AddressRange &it) { return isWithin(it, network->cidr); })) {
                findings.error("address-outside",
                    path,
                    Text::tr("The address range %1 is not inside the network %2")
                        .arg(range.toString(), network->cidr.toString()),
                    {},
                    quickfix::takeFreeAddresses(castle, group.key, key));
            }
            if (range.size() < quint64(group.count)) {
                findings.error("addresses-too-few",
                    path,
                    Text::tr(
                        "The address range %1 is too small for %n machine(s)", nullptr, group.count)
                        .arg(range.toString()),
                    {},
                    quickfix::takeFreeAddresses(castle, group.key, key));
            }
        }
    }
}

void checkAddressOverlaps(const Castle &castle, Findings &findings)
{
    const QList<AddressUse> uses = addressUses(castle);
    for (qsizetype i = 0; i < uses.size(); ++i) {
        const AddressUse &one = uses.at(i);
        for (const AddressUse &other : uses.first(i)) {
            const bool mayMeet = belongsToNetwork(one) && belongsToNetwork(other);
            if (one.network.isEmpty() || one.network != other.network || mayMeet
                || !one.range.overlaps(other.range)) {
                continue;
            }
            findings.error("address-duplicate",
                one.path,
                Text::tr("%1 is used by both %2 and %3; an address can be used only once")
                    .arg(std::max(one.range.first(), other.range.first()).toString(),
                        one.what,
                        other.what),
                Text::tr("Use other IP addresses in the setting “%1” or “%2”.")
                    .arg(one.path.join(u'.'), other.path.join(u'.')),
                quickfix::moveAway(castle, one));
        }
    }
}

void checkEndpoint(const Castle &castle, Findings &findings)
{
    const Endpoint &endpoint = castle.cluster.endpoint;
    const QStringList path {u"cluster"_s, u"endpoint"_s};
    if (endpoint == Endpoint()) {
        findings.error("endpoint-missing",
            path,
            Text::tr("The Kubernetes API has no address yet; set a virtual IP (vip)"),
            {},
            quickfix::addEndpoint(castle));
    }
    const QString &balancer = endpoint.loadBalancer;
    if (!balancer.isEmpty() && !isDnsName(balancer) && !IpAddress::parse(balancer)) {
        findings.error("endpoint-name",
            path + QStringList {u"loadBalancer"_s},
            Text::tr("“%1” is not a valid host name").arg(balancer),
            Text::tr("Write the host name without https:// and without a port."));
    }
    if (endpoint.vip && networkOf(castle, *endpoint.vip).isEmpty()) {
        findings.error("endpoint-outside",
            path + QStringList {u"vip"_s},
            Text::tr("The virtual IP %1 is not in any of the castle's networks")
                .arg(endpoint.vip->toString()),
            {},
            quickfix::addEndpoint(castle));
    }
    const QString shared = endpoint.vip ? networkOf(castle, *endpoint.vip) : QString();
    for (const Group &group : castle.groups) {
        if (group.role == MachineRole::ControlPlane && !shared.isEmpty()
            && !group.addresses.isEmpty() && !group.addresses.contains(shared)) {
            findings.error("endpoint-outside",
                path + QStringList {u"vip"_s},
                Text::tr("The virtual IP is in the network “%1”, where the group %2 has no network "
                         "interface; use an address in one of that group's networks")
                    .arg(shared, group.key));
        }
    }
    if (!endpoint.address) {
        return;
    }
    QList<IpAddress> controlPlanes;
    for (const Group &group : castle.groups) {
        const QString network = networksOf(castle, group).value(0);
        for (int ordinal = 1; group.role == MachineRole::ControlPlane && ordinal <= group.count;
            ++ordinal) {
            if (!group.overrides.value(ordinal).absent && !network.isEmpty()) {
                controlPlanes.append(
                    group.addresses.value(network).at(quint64(ordinal - 1)).value_or(IpAddress()));
            }
        }
    }
    if (controlPlanes.size() != 1 || controlPlanes.first() != *endpoint.address) {
        findings.error("endpoint-address",
            path + QStringList {u"address"_s},
            Text::tr("The endpoint address must be the address of the only control plane; with "
                     "several control planes, use vip instead"),
            {},
            quickfix::addEndpoint(castle));
    }
}

void checkWaysOut(const Castle &castle, Findings &findings)
{
    const Endpoint &endpoint = castle.cluster.endpoint;
    const std::optional<IpAddress> &address = endpoint.vip ? endpoint.vip : endpoint.address;
    for (const Group &group : castle.groups) {
        QStringList ways;
        bool hasEndpoint = false;
        for (const QString &key : group.addresses.keys()) {
            const Network network = castle.networks.value(key);
            hasEndpoint = hasEndpoint || (address && network.cidr.contains(*address));
            if (network.gateway) {
                ways.append(key);
            }
        }
        if (ways.size() > 1 && !hasEndpoint) {
            findings.error("network-ambiguous",
                {u"groups"_s, group.key, u"addresses"_s},
                Text::tr(
                    "The group “%1” is on several networks that have a gateway (%2); keep the "
                    "gateway only on the network that the machines should use to reach each other")
                    .arg(group.key, ways.join(u", "_s)),
                Text::tr("Castello cannot infer the network between the machines from the cluster "
                         "endpoint, because the endpoint is a DNS name or an address outside their "
                         "networks."));
        }
    }
}

void checkLoadBalancerPool(const Castle &castle, Findings &findings)
{
    const auto &metallb = castle.components.metallb;
    if (metallb) {
        const bool isInside = std::ranges::any_of(castle.networks,
            [&metallb](const Network &network) { return isWithin(metallb->pool, network.cidr); });
        if (!isInside) {
            findings.error("pool-outside",
                {u"components"_s, u"metallb"_s, u"pool"_s},
                Text::tr("The load balancer pool %1 is not in any of the castle's networks")
                    .arg(metallb->pool.toString()),
                Text::tr("Use free addresses in one of the castle's networks. Machines, DHCP and "
                         "other devices must not use them."));
        }
    }
    const auto &traefik = castle.components.traefik;
    if (metallb && traefik && traefik->address && !metallb->pool.contains(*traefik->address)) {
        findings.error("traefik-address",
            {u"components"_s, u"traefik"_s, u"address"_s},
            Text::tr("%1 is not in the load balancer's pool (components.metallb.pool)")
                .arg(traefik->address->toString()),
            Text::tr("Use an address from the load balancer pool."),
            quickfix::write(
                {u"components"_s, u"traefik"_s, u"address"_s}, metallb->pool.first().toString()));
    }
}

} // namespace castello
