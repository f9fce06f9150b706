// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/addressuse.h"

#include "model/base/text.h"

namespace castello {

namespace {

using namespace Qt::StringLiterals;

void addUses(const QString &key, const Network &network, QList<AddressUse> &uses)
{
    const QStringList path {u"networks"_s, key};
    if (network.cidr.prefixLength() < 31) {
        uses.append({key,
            singleAddress(network.cidr.network()),
            path + QStringList {u"cidr"_s},
            Text::tr("the network address")});
        uses.append({key,
            singleAddress(network.cidr.lastAddress()),
            path + QStringList {u"cidr"_s},
            Text::tr("the broadcast address")});
    }
    if (network.gateway) {
        uses.append({key,
            singleAddress(*network.gateway),
            path + QStringList {u"gateway"_s},
            Text::tr("the gateway")});
    }
    if (network.dhcpRange) {
        uses.append({key,
            *network.dhcpRange,
            path + QStringList {u"dhcpRange"_s},
            Text::tr("the DHCP range")});
    }
}

} // namespace

AddressRange singleAddress(const IpAddress &address)
{
    return {address, address};
}

QString networkOf(const Castle &castle, const IpAddress &address)
{
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        if (network.cidr.contains(address)) {
            return key;
        }
    }
    return {};
}

QList<AddressUse> addressUses(const Castle &castle)
{
    QList<AddressUse> uses;
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        addUses(key, network, uses);
    }
    if (const auto &vip = castle.cluster.endpoint.vip) {
        uses.append({networkOf(castle, *vip),
            singleAddress(*vip),
            {u"cluster"_s, u"endpoint"_s, u"vip"_s},
            Text::tr("the virtual IP (VIP)")});
    }
    const auto address = IpAddress::parse(castle.cluster.endpoint.loadBalancer);
    const bool isRouter = address
        && std::ranges::contains(castle.networks, std::optional(*address), &Network::gateway);
    if (address && !isRouter) {
        uses.append({networkOf(castle, *address),
            singleAddress(*address),
            {u"cluster"_s, u"endpoint"_s, u"loadBalancer"_s},
            Text::tr("the load balancer in front of the control planes")});
    }
    for (const Group &group : castle.groups) {
        for (const auto &[key, list] : group.addresses.asKeyValueRange()) {
            for (const AddressRange &range : list.ranges()) {
                uses.append({key,
                    range,
                    {u"groups"_s, group.key, u"addresses"_s, key},
                    Text::tr("the address range of “%1”").arg(group.key)});
            }
        }
    }
    if (castle.components.metallb) {
        const AddressRange &pool = castle.components.metallb->pool;
        uses.append({networkOf(castle, pool.first()),
            pool,
            {u"components"_s, u"metallb"_s, u"pool"_s},
            Text::tr("the load balancer's pool")});
    }
    return uses;
}

} // namespace castello
