// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/groupnetworks.h"
#include "model/castle/machine.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

namespace castello {

namespace {

using namespace Qt::StringLiterals;

bool isIpv6(const Cidr &cidr)
{
    return cidr.network().family() == IpAddress::Family::Ipv6;
}

/// The machine whose IPv6 address this is; empty = it is free.
QString ownerOf(const Castle &castle, const QString &network, const IpAddress &address)
{
    for (const Machine &machine : machinesOf(castle)) {
        for (const MachineInterface &card : machine.interfaces) {
            if (card.network == network && card.ipv6 == address) {
                return machine.name;
            }
        }
    }
    return {};
}

} // namespace

void checkNetworkIpv6(const Castle &castle, Findings &findings)
{
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        const QStringList path {u"networks"_s, key};
        const auto &gateway = network.ipv6Gateway;
        const QStringList gatewayPath = path + QStringList {u"ipv6Gateway"_s};
        const bool isPair = network.ipv6 && !isIpv6(network.cidr) && isIpv6(*network.ipv6)
            && network.ipv6->prefixLength() <= 64;
        if (network.ipv6 && !isPair) {
            findings.error("ipv6-network",
                path + QStringList {u"ipv6"_s},
                Text::tr("%1 cannot be the IPv6 subnet of %2")
                    .arg(network.ipv6->toString(), network.cidr.toString()),
                Text::tr("The network's main CIDR must be IPv4, and its IPv6 subnet must be a /64 "
                         "or larger, for example fd00:1::/64."));
        } else if (gateway && (!isPair || !network.ipv6->contains(*gateway))) {
            findings.error("gateway-outside",
                gatewayPath,
                Text::tr("The gateway %1 is not in the network's IPv6 subnet")
                    .arg(gateway->toString()),
                Text::tr("Use your router's address in that subnet, or omit the gateway if the "
                         "router advertises itself."));
        } else if (const QString owner = gateway ? ownerOf(castle, key, *gateway) : QString();
            !owner.isEmpty()) {
            findings.error("address-duplicate",
                gatewayPath,
                Text::tr("%1 is the gateway's address, but would also be assigned to %2")
                    .arg(gateway->toString(), owner),
                Text::tr("Castello derives each machine's IPv6 address from its IPv4 address. Give "
                         "the group another range, or give your router another IPv6 address."));
        }
    }
}

void checkDualStack(const Castle &castle, Findings &findings)
{
    const ClusterSettings &cluster = castle.cluster;
    if (!cluster.dualStack) {
        return;
    }
    const auto checkPair = [&findings](const QString &key, const Cidr &first, const Cidr &second) {
        if (isIpv6(first) || !isIpv6(second)) {
            findings.error("ipv6-network",
                {u"cluster"_s, key + u"Ipv6"_s},
                Text::tr("%1 cannot be the IPv6 subnet of %2")
                    .arg(second.toString(), first.toString()),
                Text::tr("cluster.%1 must be an IPv4 subnet, and cluster.%1Ipv6 an IPv6 subnet.")
                    .arg(key));
        }
    };
    checkPair(u"podSubnet"_s, cluster.podSubnet, cluster.podSubnetIpv6);
    checkPair(u"serviceSubnet"_s, cluster.serviceSubnet, cluster.serviceSubnetIpv6);
    for (const Group &group : castle.groups) {
        const QString key = networksOf(castle, group).value(0);
        const auto network = castle.networks.constFind(key);
        if (network != castle.networks.cend() && !network->ipv6) {
            const QStringList path {u"cluster"_s, u"dualStack"_s};
            findings.error("ipv6-missing",
                path,
                Text::tr("Dual stack gives pods IPv6 addresses, but the machines of “%1” have no "
                         "IPv6 address")
                    .arg(group.key),
                Text::tr("Set networks.%1.ipv6 to an IPv6 subnet.").arg(key),
                quickfix::remove(path, Text::tr("Give pods IPv4 addresses only")));
        }
    }
}

void checkIpv6Pool(const Castle &castle, Findings &findings)
{
    const auto pool = castle.components.metallb.value_or(MetalLb()).ipv6Pool;
    if (!pool) {
        return;
    }
    const QStringList path {u"components"_s, u"metallb"_s, u"pool"_s};
    const auto network = std::ranges::find_if(castle.networks, [&pool](const Network &it) {
        return it.ipv6 && it.ipv6->contains(pool->first()) && it.ipv6->contains(pool->last());
    });
    if (!castle.cluster.dualStack) {
        findings.error("ipv6-missing",
            path,
            Text::tr("Services get IPv6 addresses only with cluster.dualStack: true"));
    }
    if (network == castle.networks.end()) {
        findings.error("pool-outside",
            path,
            Text::tr("The load balancer pool %1 is not in any of the castle's networks")
                .arg(pool->toString()));
        return;
    }
    QList<std::optional<IpAddress>> used {network->ipv6Gateway};
    for (const Machine &machine : machinesOf(castle)) {
        std::ranges::transform(
            machine.interfaces, std::back_inserter(used), &MachineInterface::ipv6);
    }
    const auto taken = std::ranges::find_if(
        used, [&pool](const auto &address) { return address && pool->contains(*address); });
    if (taken != used.end()) {
        findings.error("address-duplicate",
            path,
            Text::tr("The load balancer's pool contains %1, which a machine or the gateway uses; "
                     "choose another range")
                .arg((*taken)->toString()));
    }
}

} // namespace castello
