// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/proxy.h"

namespace castello {

using namespace Qt::StringLiterals;

QMap<QString, QString> proxyEnvironment(const Castle &castle)
{
    const ClusterSettings &cluster = castle.cluster;
    if (cluster.proxy.isEmpty()) {
        return {};
    }
    // Flux's controllers call each other by names with a final dot.
    QStringList direct {u"localhost"_s,
        u"127.0.0.1"_s,
        u".svc"_s,
        u'.' + cluster.dnsDomain,
        u'.' + cluster.dnsDomain + u'.',
        cluster.endpoint.host(),
        cluster.podSubnet.toString(),
        cluster.serviceSubnet.toString()};
    if (cluster.dualStack) {
        direct << cluster.podSubnetIpv6.toString() << cluster.serviceSubnetIpv6.toString();
    }
    for (const Network &network : castle.networks) {
        direct << network.cidr.toString() << (network.ipv6 ? network.ipv6->toString() : QString());
    }
    direct += cluster.noProxy;
    direct.removeAll(QString());
    direct.removeDuplicates();
    return {{u"http_proxy"_s, cluster.proxy},
        {u"https_proxy"_s, cluster.proxy},
        {u"no_proxy"_s, direct.join(u',')}};
}

QList<YamlValue> proxyVariables(const Castle &castle)
{
    QList<YamlValue> variables;
    for (const auto &[name, value] : proxyEnvironment(castle).asKeyValueRange()) {
        variables.append(YamlValue::mapping({{u"name"_s, name.toUpper()}, {u"value"_s, value}}));
    }
    return variables;
}

} // namespace castello
