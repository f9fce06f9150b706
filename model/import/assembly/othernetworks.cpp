// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/addressuse.h"
#include "model/castle/machine.h"
#include "model/edit/alterations.h"
#include "model/import/assembly/assembly.h"
#include "model/providers/proxmox/proxmoxkind.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Returns its key; empty if it overlaps another network.
QString networkFor(Assembly &assembly, const FoundAddress &other, const SourcePlace &place)
{
    Castle &castle = assembly.castle;
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        if (network.cidr.contains(other.address)
            || other.network().contains(network.cidr.network())) {
            return network.cidr == other.network() ? key : QString();
        }
    }
    const QString key = u"lan%1"_s.arg(castle.networks.size() + 1);
    Network &network = castle.networks[key];
    network.cidr = other.network();
    if (other.vlan >= 1 && other.vlan <= 4094) {
        network.vlan = other.vlan;
    }
    if (other.mtu >= 1280 && other.mtu <= 65520 && other.mtu != 1500) {
        network.mtu = other.mtu;
    }
    assembly.found.report.add({ImportNote::Kind::Read,
        place,
        u"networks.%1.cidr"_s.arg(key),
        {},
        {},
        network.cidr.toString()});
    proxmoxOf(castle.providers.first())
        .bridges.insert(key, other.bridge.isEmpty() ? QString(kUsualBridge) : other.bridge);
    if (other.bridge.isEmpty()) {
        assembly.assume(u"providers.home.bridges."_s + key,
            kUsualBridge,
            ImportText::tr("not specified in the imported files"));
    }
    return key;
}

/// From the address of its first machine if that range is free; a group's addresses follow each
/// other.
void connectGroup(Assembly &assembly, Group &group, const QString &network, const IpAddress &first)
{
    const auto range = AddressRange::parse(
        QString(first.toString() + u'-' + first.advanced(quint64(group.count - 1)).toString()));
    const auto isInTheWay = [&range](const AddressUse &use) {
        return use.range.contains(range->first()) || range->contains(use.range.first());
    };
    if (range && std::ranges::none_of(addressUses(assembly.castle), isInTheWay)) {
        group.addresses.insert(network, *range);
    } else {
        (void)connect(assembly.castle, group, network); // a failure shows in reportChangedAddresses
    }
}

void takeIpv6(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    for (qsizetype i = 0; i < assembly.machines.size(); ++i) {
        const FoundMachine &machine = assembly.machines.at(i);
        Network &network = castle.networks[assembly.networks.at(i)];
        if (machine.ipv6 && !network.ipv6
            && network.cidr.network().family() == IpAddress::Family::Ipv4) {
            network.ipv6 = machine.ipv6->network();
            network.ipv6Gateway = machine.ipv6->gateway;
            assembly.found.report.add({ImportNote::Kind::Read,
                machine.place,
                u"networks.%1.ipv6"_s.arg(assembly.networks.at(i)),
                {},
                {},
                network.ipv6->toString()});
        }
    }
    const bool isPossible = std::ranges::all_of(assembly.networks,
        [&castle](const QString &key) { return castle.networks.value(key).ipv6.has_value(); });
    const auto takeSubnet = [&](Fact fact, const QString &subject, Cidr &subnet) {
        const QString told = assembly.found.told(fact).text;
        if (const auto parsed = Cidr::parse(told); parsed && isPossible) {
            castle.cluster.dualStack = true;
            subnet = *parsed;
            assembly.record(fact, subject, subnet.toString());
        } else if (!told.isEmpty()) {
            assembly.replace(fact,
                subject,
                {},
                ImportText::tr(
                    "to use both IPv4 and IPv6, set cluster.dualStack and the network's ipv6 key"));
        }
    };
    takeSubnet(Fact::PodSubnetIpv6, u"cluster.podSubnetIpv6"_s, castle.cluster.podSubnetIpv6);
    takeSubnet(
        Fact::ServiceSubnetIpv6, u"cluster.serviceSubnetIpv6"_s, castle.cluster.serviceSubnetIpv6);
}

void reportChangedAddresses(Assembly &assembly)
{
    for (const Machine &machine : machinesOf(assembly.castle)) {
        const FoundMachine &found
            = assembly.machines.at(assembly.places.value(machine.groupKey).value(machine.ordinal));
        QList<IpAddress> given;
        for (const MachineInterface &interface : machine.interfaces) {
            given << interface.address << interface.ipv6.value_or(interface.address);
        }
        for (const FoundAddress &had :
            found.ipv6 ? found.otherNetworks + QList {*found.ipv6} : found.otherNetworks) {
            const auto now = std::ranges::find_if(
                given, [&had](const IpAddress &it) { return had.network().contains(it); });
            if (!given.contains(had.address)) {
                assembly.found.report.add({ImportNote::Kind::LeftOut,
                    found.place,
                    machine.name + u".addresses"_s,
                    ImportText::tr("in a castle, the addresses of a group are consecutive, and "
                                   "each IPv6 address ends like the machine's IPv4 address"),
                    had.address.toString(),
                    now == given.end() ? QString() : now->toString()});
            }
        }
    }
}

} // namespace

void settleOtherNetworks(Assembly &assembly)
{
    constexpr qsizetype kMostInterfaces = 31;
    for (Group &group : assembly.castle.groups) {
        const FoundMachine &first = assembly.machines.at(assembly.places.value(group.key).first());
        for (const FoundAddress &other : first.otherNetworks.mid(0, kMostInterfaces)) {
            if (const QString key = networkFor(assembly, other, first.place);
                !key.isEmpty() && !group.addresses.contains(key)) {
                connectGroup(assembly, group, key, other.address);
            }
        }
    }
    takeIpv6(assembly);
    reportChangedAddresses(assembly);
}

} // namespace castello
