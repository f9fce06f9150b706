// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/linkfacts.h"

#include "model/generate/talos/talospatch.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kUsualMtu = 1500;

/// Talos merges what several patches say of one link.
void addLink(QList<ForeignValue> &links, const ForeignValue &link)
{
    const auto same = std::ranges::find_if(links, [&link](const ForeignValue &other) {
        return std::ranges::any_of(
            std::array {u"interface", u"deviceSelector", u"name"}, [&](QStringView key) {
                return link.value.find(key) != nullptr && link[key].value == other[key].value
                    && link[u"kind"].value == other[u"kind"].value;
            });
    });
    if (same == links.end()) {
        links.append(link);
    } else if (const QList<YamlValue> merged = patchedDocuments({same->value}, {link.value});
        merged.isEmpty()) {
        links.erase(same);
    } else {
        *same = {merged.first(), link.place, link.path, std::nullopt};
    }
}

/// Items of `machine.network.interfaces` with their VLANs, and the documents that took their place.
QList<ForeignValue> linksOf(const QList<ConfigPart> &config)
{
    static const QStringList kinds {
        u"BondConfig"_s, u"BridgeConfig"_s, u"LinkConfig"_s, u"VLANConfig"_s};
    constexpr qsizetype kMostLinks = 200;
    QList<ForeignValue> devices;
    for (const ConfigPart &part : config) {
        for (const ForeignValue &device : kinds.contains(textAt(part.value, u"kind"))
                ? QList<ForeignValue> {part}
                : part[u"machine.network.interfaces"].items()) {
            devices.size() < kMostLinks ? addLink(devices, device) : devices.append(device);
        }
    }
    QList<ForeignValue> links;
    for (const ForeignValue &device : std::as_const(devices)) {
        links += QList {device} + device[u"vlans"].items();
    }
    return links;
}

QList<ForeignValue> addressesOf(const ForeignValue &link)
{
    QList<ForeignValue> addresses = link[u"addresses"].items();
    for (ForeignValue &address : addresses) {
        address = address.value.isMapping() ? address[u"address"] : address;
    }
    if (link[u"cidr"].isSaid()) {
        addresses.append(link[u"cidr"]);
    }
    return addresses;
}

bool isDefaultRoute(const ForeignValue &route)
{
    const QString to = route[u"network"].text() + route[u"destination"].text();
    return route[u"gateway"].isSaid() && (to.isEmpty() || to.endsWith("/0"_L1));
}

/// The address by which the machine is known, else the first that is not link-local.
QString addressOn(const ForeignValue &link, const std::optional<IpAddress> &known)
{
    for (const ForeignValue &written : addressesOf(link)) {
        const auto address = IpAddress::parse(written.text().section(u'/', 0, 0));
        if (address && (known ? *known == *address : !written.text().startsWith("169.254."_L1))) {
            return written.text();
        }
    }
    return {};
}

/// How surely a link is the one by which the machine is reached; 0 = it is not.
int rankOf(const ForeignValue &link, const std::optional<IpAddress> &known)
{
    const bool hasAddress = !addressOn(link, known).isEmpty();
    const bool leadsOut
        = std::ranges::any_of(link[u"routes"].items(), isDefaultRoute) || link[u"vip"].isSaid();
    const bool isLent = link[u"dhcp"].isTrue();
    if (hasAddress) {
        return known || leadsOut ? 5 : 2;
    }
    const bool isRouteOnly = !isLent && !link[u"vip"].isSaid();
    return !addressesOf(link).isEmpty() ? 0
        : leadsOut && !isRouteOnly      ? (isLent ? 4 : 3)
                                        : (leadsOut || isLent ? 1 : 0);
}

/// False unless the link has one static address and no routes.
bool takeOtherNetwork(const ForeignValue &link, FoundMachine &machine)
{
    const QList<ForeignValue> addresses = addressesOf(link);
    auto other = FoundAddress::parse(addresses.value(0).text());
    if (!other || addresses.size() > 1 || link[u"routes"].isSaid() || link[u"wireguard"].isSaid()) {
        return false;
    }
    other->mtu = link[u"mtu"].text().toInt();
    other->vlan = (link[u"vlanId"].text() + link[u"vlanID"].text()).toInt();
    machine.otherNetworks.append(*other);
    return true;
}

void takeLink(const ForeignValue &link, FoundMachine &machine, FoundCluster &found)
{
    const QString own = addressOn(link, machine.address);
    if (takeAddress(machine, own)) {
        machine.isAddressLent = false;
    }
    for (const ForeignValue &address : addressesOf(link)) {
        const auto second = FoundAddress::parse(address.text());
        if (second && !machine.ipv6 && address.text().contains(u':') && own.contains(u'.')) {
            machine.ipv6 = second;
        } else if (address.text() != own && !found.resolved(address).isEmpty()) {
            found.leaveOut(address,
                ImportText::tr("Castello supports only one address per machine in each network"));
        }
    }
    for (const ForeignValue &route : link[u"routes"].items()) {
        const auto gateway = IpAddress::parse(route[u"gateway"].text());
        if (gateway && isDefaultRoute(route)
            && (!machine.address || gateway->family() == machine.address->family())) {
            machine.gateway = *gateway;
        } else if (gateway && isDefaultRoute(route) && machine.ipv6
            && machine.ipv6->network().contains(*gateway)) {
            machine.ipv6->gateway = *gateway;
        } else {
            found.leaveOut(route, ImportText::tr("only the default route is imported"));
        }
    }
    const int mtu = link[u"mtu"].text().toInt();
    machine.mtu = mtu == 0 ? machine.mtu : mtu == kUsualMtu ? 0 : mtu;
    if (const int vlan = (link[u"vlanId"].text() + link[u"vlanID"].text()).toInt(); vlan > 0) {
        machine.vlan = vlan;
    }
}

} // namespace

bool takeAddress(FoundMachine &machine, const QString &written)
{
    const auto address = IpAddress::parse(written.section(u'/', 0, 0));
    if (!address) {
        return false;
    }
    machine.address = *address;
    const int length = written.section(u'/', 1).toInt();
    if (length > 0 && length < (address->family() == IpAddress::Family::Ipv4 ? 31 : 127)) {
        machine.prefixLength = length;
    }
    return true;
}

bool hasStaticAddress(const QList<ConfigPart> &config)
{
    return std::ranges::any_of(linksOf(config),
        [](const ForeignValue &link) { return !addressOn(link, std::nullopt).isEmpty(); });
}

void takeLinkFacts(FoundMachine &machine, FoundCluster &found)
{
    const QList<ForeignValue> links = linksOf(machine.config);
    const auto rank
        = [known = machine.address](const ForeignValue &link) { return rankOf(link, known); };
    const auto chosen = std::ranges::max_element(links, {}, rank);
    for (auto link = links.begin(); link != links.end(); ++link) {
        found.tell(Fact::Vip, (*link)[u"vip.ip"]);
        const QString kind = (*link)[u"kind"].text();
        if (link == chosen && (rank(*link) > 0 || addressesOf(*link).isEmpty())) {
            takeLink(*link, machine, found);
        } else if (const auto addresses = addressesOf(*link); !takeOtherNetwork(*link, machine)
            && ((!addresses.isEmpty() && !found.resolved(addresses.first()).isEmpty())
                || (*link)[u"routes"].isSaid()
                || ((*link)[u"dhcp"].isTrue() && !(*link)[u"vip"].isSaid()))) {
            found.leaveOut(*link,
                ImportText::tr("this additional network was not imported; add a network to the "
                               "castle, then give the group addresses in it"));
        }
        if ((*link)[u"bond"].isSaid() || (*link)[u"bridge"].isSaid()
            || (*link)[u"wireguard"].isSaid() || kind == u"BondConfig" || kind == u"BridgeConfig") {
            found.leaveOut(*link,
                ImportText::tr("VMs have plain network interfaces; configure bonds, bridges and "
                               "VLANs on the host"));
        }
    }
    for (const ConfigPart &part : std::as_const(machine.config)) {
        if (textAt(part.value, u"kind") == u"Layer2VIPConfig") {
            found.tell(Fact::Vip, part[u"name"]);
        }
    }
}

} // namespace castello
