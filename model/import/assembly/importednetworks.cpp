// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/alterations.h"
#include "model/edit/freeplaces.h"
#include "model/import/assembly/assembly.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <QUrl>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString networkAround(const Castle &castle, const IpAddress &address)
{
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        if (network.cidr.contains(address)) {
            return key;
        }
    }
    return {};
}

QString addNetworkOf(Castle &castle, const Cidr &cidr)
{
    const QString key
        = castle.networks.isEmpty() ? u"lan"_s : u"lan%1"_s.arg(castle.networks.size() + 1);
    castle.networks[key].cidr = cidr;
    return key;
}

/// The usual size, or a somewhat larger one that has the gateway and the VIP too.
Cidr likelyNetwork(const IpAddress &address, const QList<std::optional<IpAddress>> &neighbours)
{
    if (address.family() == IpAddress::Family::Ipv6) {
        return Cidr::around(address, 64);
    }
    int length = 24;
    for (const auto &neighbour : neighbours) {
        while (neighbour && Cidr::around(address, 22).contains(*neighbour)
            && !Cidr::around(address, length).contains(*neighbour)) {
            --length;
        }
    }
    const auto hasUnusableAddress = [&](const Cidr &cidr) {
        const auto used = neighbours + QList {std::optional(address)};
        return used.contains(cidr.network()) || used.contains(cidr.lastAddress());
    };
    while (length > 8 && hasUnusableAddress(Cidr::around(address, length))) {
        --length;
    }
    return Cidr::around(address, length);
}

std::optional<IpAddress> addressOf(const QString &text)
{
    const auto address = IpAddress::parse(text);
    return address ? std::optional(*address) : std::nullopt;
}

QString endpointHost(const FoundCluster &found)
{
    return QUrl(found.told(Fact::Endpoint).text, QUrl::StrictMode).host();
}

QString textOf(const QList<IpAddress> &addresses)
{
    QStringList texts;
    std::ranges::transform(addresses, std::back_inserter(texts), &IpAddress::toString);
    return texts.join(u", "_s);
}

/// The first machine that says something of its network says it for all of them.
void takeFromMachine(Assembly &assembly, const QString &key, const FoundMachine &machine)
{
    Network &network = assembly.castle.networks[key];
    const auto take
        = [&](const QString &name, const QString &own, const QString &present, const auto &set) {
              if (own.isEmpty() || own == present) {
                  return;
              }
              assembly.found.report.add({present.isEmpty() ? ImportNote::Kind::Read
                                                           : ImportNote::Kind::LeftOut,
                  machine.place,
                  u"networks.%1.%2"_s.arg(key, name),
                  present.isEmpty()
                      ? QString()
                      : ImportText::tr(
                            "all machines in a network must use the same value for this setting"),
                  own,
                  present.isEmpty() ? own : present});
              if (present.isEmpty()) {
                  set();
              }
          };
    const auto number = [](int value) { return value > 0 ? QString::number(value) : QString(); };
    const auto address
        = [](const std::optional<IpAddress> &it) { return it ? it->toString() : QString(); };
    take(u"gateway"_s, address(machine.gateway), address(network.gateway), [&] {
        network.gateway = machine.gateway;
    });
    take(u"dns"_s, textOf(machine.dns), textOf(network.dns), [&] { network.dns = machine.dns; });
    take(u"ntp"_s, machine.ntp.join(u", "_s), network.ntp.join(u", "_s), [&] {
        network.ntp = machine.ntp;
    });
    take(u"vlan"_s, number(machine.vlan), number(network.vlan.value_or(0)), [&] {
        network.vlan = machine.vlan;
    });
    take(u"mtu"_s, number(machine.mtu), number(network.mtu.value_or(0)), [&] {
        network.mtu = machine.mtu;
    });
}

/// Machines that had theirs from DHCP had a gateway, too.
void assumeGateway(Assembly &assembly, const QString &key)
{
    Network &network = assembly.castle.networks[key];
    const IpAddress first = network.cidr.network().advanced(1);
    if (!network.gateway
        && !std::ranges::contains(
            assembly.machines, std::optional(first), &FoundMachine::address)) {
        network.gateway = first;
        assembly.assume(u"networks.%1.gateway"_s.arg(key),
            first.toString(),
            ImportText::tr("not specified in the imported files"));
    }
}

void tellOfSmallerMtu(Assembly &assembly)
{
    for (qsizetype i = 0; i < assembly.machines.size(); ++i) {
        const auto mtu = assembly.castle.networks.value(assembly.networks.at(i)).mtu;
        if (mtu && assembly.machines.at(i).mtu == 0) {
            assembly.assume(u"networks.%1.mtu"_s.arg(assembly.networks.at(i)),
                QString::number(*mtu),
                ImportText::tr("only some machines had this MTU; it now applies to all machines in "
                               "the network"));
        }
    }
}

/// A config that gives a machine its address would give it the VIP too.
bool hasNoVipForSure(const Assembly &assembly)
{
    return std::ranges::any_of(assembly.machines, [](const FoundMachine &it) {
        return it.role == MachineRole::ControlPlane && it.prefixLength > 0 && !it.config.isEmpty()
            && it.config.first().isOfWholeConfig;
    });
}

void takeEndpoint(Assembly &assembly)
{
    Endpoint &endpoint = assembly.castle.cluster.endpoint;
    const QString host = endpointHost(assembly.found);
    const auto address = addressOf(host);
    endpoint.vip = addressOf(assembly.found.told(Fact::Vip).text);
    if (endpoint.vip) {
        assembly.record(Fact::Vip, u"cluster.endpoint.vip"_s, endpoint.vip->toString());
    } else if (!address) {
        endpoint.dns = host;
    } else if (std::ranges::contains(assembly.machines, address, &FoundMachine::address)) {
        return;
    } else if (networkAround(assembly.castle, *address).isEmpty() || hasNoVipForSure(assembly)) {
        endpoint.loadBalancer = host;
    } else {
        endpoint.vip = address;
        assembly.assume(u"cluster.endpoint.vip"_s,
            host,
            ImportText::tr("no machine has this address, so it is treated as a virtual IP (VIP); "
                           "if it belongs to a load balancer, set loadBalancer instead"));
    }
}

void recordEndpoint(Assembly &assembly)
{
    const QString subject = u"cluster.endpoint"_s;
    const QString host = endpointHost(assembly.found);
    const QString made = assembly.castle.cluster.endpoint.host();
    const QString told = assembly.found.told(Fact::Endpoint).text;
    if (told.isEmpty() || host == made) {
        const bool hasVip = !assembly.found.told(Fact::Vip).text.isEmpty();
        assembly.record(Fact::Endpoint,
            subject,
            made,
            hasVip ? QString() : ImportText::tr("not specified in the imported files"));
    } else {
        assembly.replace(Fact::Endpoint,
            subject,
            made,
            host.isEmpty() ? ImportText::tr("not a valid Kubernetes API address")
                : assembly.found.told(Fact::Vip).text.isEmpty()
                ? ImportText::tr("the imported cluster endpoint is the address of one machine and "
                                 "is unreachable when that machine fails; the castle uses one "
                                 "endpoint for all control planes")
                : ImportText::tr("the castle uses the virtual IP (VIP) as its endpoint; the old "
                                 "endpoint stays in the certificates"));
    }
    if (QUrl(told).port(6443) != 6443) {
        assembly.replace(Fact::Endpoint,
            subject,
            made,
            ImportText::tr("Castello always uses port 6443 for the Kubernetes API"));
    }
}

} // namespace

void settleNetworks(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    const auto vip = addressOf(assembly.found.told(Fact::Vip).text);
    const auto endpoint = addressOf(endpointHost(assembly.found));
    for (const FoundMachine &machine : std::as_const(assembly.machines)) {
        if (machine.address && machine.prefixLength > 0
            && networkAround(castle, *machine.address).isEmpty()) {
            const Cidr cidr = Cidr::around(*machine.address, machine.prefixLength);
            assembly.found.report.add({ImportNote::Kind::Read,
                machine.place,
                u"networks.%1.cidr"_s.arg(addNetworkOf(castle, cidr)),
                {},
                {},
                cidr.toString()});
        }
    }
    QStringList assumed;
    const auto assumeAround
        = [&](const IpAddress &address, const std::optional<IpAddress> &gateway) {
              const Cidr cidr = likelyNetwork(address, {gateway, vip, endpoint});
              assumed.append(addNetworkOf(castle, cidr));
              assembly.assume(u"networks.%1.cidr"_s.arg(assumed.last()),
                  cidr.toString(),
                  ImportText::tr("no file specifies the prefix length of this network"));
          };
    for (const FoundMachine &machine : std::as_const(assembly.machines)) {
        if (machine.address && networkAround(castle, *machine.address).isEmpty()) {
            assumeAround(*machine.address, machine.gateway);
        }
    }
    if (const auto known = vip ? vip : endpoint; castle.networks.isEmpty() && known) {
        assumeAround(*known, {});
    } else if (castle.networks.isEmpty()) {
        const QString key = addNetwork(castle);
        assembly.assume(u"networks."_s + key,
            castle.networks.value(key).cidr.toString(),
            ImportText::tr("not specified in the imported files"));
    }
    for (const FoundMachine &machine : std::as_const(assembly.machines)) {
        assembly.networks.append(
            machine.address ? networkAround(castle, *machine.address) : castle.networks.firstKey());
        takeFromMachine(assembly, assembly.networks.last(), machine);
    }
    for (const QString &key : std::as_const(assumed)) {
        assumeGateway(assembly, key);
    }
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        if (!network.gateway) {
            assembly.assume(u"networks.%1.gateway"_s.arg(key),
                {},
                ImportText::tr("no gateway was found; set it to the address of your router"));
        }
    }
    tellOfSmallerMtu(assembly);
}

void settleEndpoint(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    takeEndpoint(assembly);
    if (QString &url = proxmoxOf(castle.providers.first()).url; url.isEmpty()) {
        url = usualProvider(castle).url;
        assembly.assume(
            u"providers.home.url"_s, url, ImportText::tr("not specified in the imported files"));
    }
    for (Group &group : castle.groups) {
        const QString network = castle.networks.firstKey();
        if (group.addresses.isEmpty() && connect(castle, group, network)) {
            assembly.assume(group.key + u".addresses"_s,
                group.addresses.value(network).toString(),
                ImportText::tr("no file specifies a static address"));
        }
    }
    if (castle.cluster.endpoint == Endpoint()) {
        addEndpoint(castle);
    }
    recordEndpoint(assembly);
}

} // namespace castello
