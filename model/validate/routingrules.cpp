// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

#include <QMap>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

void checkDefaultRoutes(const Castle &castle, Findings &findings)
{
    if (castle.sources.isOffline || !castle.cluster.proxy.isEmpty()) {
        return;
    }
    QMap<QString, QStringList> isolated; // groups by their first network
    for (const Group &group : castle.groups) {
        const QStringList networks = group.addresses.keys();
        const auto lacksGateway = [&castle](const QString &key) {
            const auto network = castle.networks.find(key);
            return network != castle.networks.end() && !network->gateway && !network->ipv6Gateway;
        };
        if (!networks.isEmpty() && std::ranges::all_of(networks, lacksGateway)) {
            isolated[networks.first()].append(group.key);
        }
    }
    for (const auto &[network, groups] : isolated.asKeyValueRange()) {
        findings.warning("gateway-missing",
            {u"networks"_s, network, u"gateway"_s},
            Text::tr(
                "These groups have no gateway, so they cannot pull images from the internet: %1")
                .arg(groups.join(u", ")),
            Text::tr("Write the address of your router as networks.%1.gateway.").arg(network));
    }
}

void checkProxy(const Castle &castle, Findings &findings)
{
    static const QRegularExpression url(
        uR"(\Ahttps?://(?:[\w.-]+|\[[\da-fA-F:]+\])(?::\d{1,5})?/?\z)"_s);
    static const QRegularExpression exception(uR"(\A[\w.*:/\[\]-]+\z)"_s);
    static const QRegularExpression publicSsh(
        uR"(\Assh://(?:\w+@)?(?:github\.com|gitlab\.com|codeberg\.org|bitbucket\.org)[:/])"_s);
    const ClusterSettings &cluster = castle.cluster;
    if (!cluster.proxy.isEmpty() && !url.match(cluster.proxy).hasMatch()) {
        findings.error("proxy-form",
            {u"cluster"_s, u"proxy"_s},
            Text::tr(
                "Write the proxy as a URL without a login, such as http://proxy.example.org:3128"));
    }
    for (const QString &name : cluster.noProxy) {
        if (!exception.match(name).hasMatch()) {
            findings.error("proxy-form",
                {u"cluster"_s, u"noProxy"_s},
                Text::tr("“%1” is not a host, domain or subnet; write a list such as "
                         "[.example.org, 10.0.0.0/8]")
                    .arg(name));
        }
    }
    const auto hasTimeServer = [](const Network &network) { return !network.ntp.isEmpty(); };
    if (!cluster.proxy.isEmpty() && std::ranges::none_of(castle.networks, hasTimeServer)) {
        findings.warning("proxy-bypassed",
            {u"cluster"_s, u"proxy"_s},
            Text::tr("Talos does not send NTP through an HTTP proxy, and waits for the time; set "
                     "“ntp” of a network, or allow NTP in your firewall"));
    }
    if (!cluster.proxy.isEmpty() && castle.gitops.workloads
        && publicSsh.match(castle.gitops.workloads->remote).hasMatch()) {
        findings.warning("proxy-bypassed",
            {u"gitops"_s, u"workloads"_s, u"remote"_s},
            Text::tr("Flux does not send SSH through an HTTP proxy; allow SSH to this server in "
                     "your firewall"));
    }
}

void checkStorageNetwork(const Castle &castle, Findings &findings)
{
    const QString network = castle.components.longhorn.value_or(Longhorn()).network;
    if (network.isEmpty()) {
        return;
    }
    const QStringList path {u"components"_s, u"longhorn"_s, u"network"_s};
    if (!castle.networks.contains(network)) {
        findings.error("longhorn-network",
            path,
            Text::tr("The castle has no network “%1”; choose one of: %2")
                .arg(network, castle.networks.keys().join(u", ")));
        return;
    }
    if (castle.cluster.cni != Cni::Flannel
        || castle.networks.value(network).cidr.network().family() != IpAddress::Family::Ipv4) {
        findings.error("longhorn-network",
            path,
            Text::tr("A network for Longhorn needs IPv4 addresses and “cni: flannel”"));
    }
    if (castle.cluster.dualStack && !castle.networks.value(network).ipv6) {
        findings.error("longhorn-network",
            path,
            Text::tr("Set networks.%1.ipv6 to an IPv6 subnet.").arg(network));
    }
    for (const Group &group : castle.groups) {
        if (!group.addresses.contains(network)) {
            findings.error("longhorn-network",
                path,
                Text::tr("Connect the group “%1” to the network %2, which carries all traffic "
                         "between pods")
                    .arg(group.key, network),
                {},
                quickfix::takeFreeAddresses(castle, group.key, network));
        }
    }
}

} // namespace castello
