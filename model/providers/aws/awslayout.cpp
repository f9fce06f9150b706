// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/aws/awslayout.h"

#include "model/generate/storagemachines.h"
#include "model/providers/providerkind.h"

namespace castello {

using namespace Qt::StringLiterals;

AwsSettings awsOf(const Castle &replica)
{
    return providersOf<AwsSettings>(replica).values().value(0);
}

QStringList zonesOf(const Castle &replica)
{
    QStringList zones;
    for (const HostRef &host : replica.hosts()) {
        zones.append(host.host);
    }
    zones.sort();
    return zones;
}

Cidr vpcOf(const Castle &replica)
{
    return replica.networks.values().value(0).cidr;
}

Cidr subnetOf(const Castle &replica, const QString &zone)
{
    const Cidr vpc = vpcOf(replica);
    const QStringList zones = zonesOf(replica);
    if (zones.size() == 1) {
        return vpc;
    }
    const int length = vpc.prefixLength() + 2;
    return Cidr::around(
        vpc.network().advanced(quint64(zones.indexOf(zone)) << (32 - length)), length);
}

std::optional<IpAddress> privateAddressOf(const Castle &replica, const Machine &machine)
{
    const Group *group = replica.findGroup(machine.groupKey);
    if (group == nullptr || group->addresses.isEmpty() || zonesOf(replica).size() > 1) {
        return std::nullopt;
    }
    return group->addresses.first().at(quint64(machine.ordinal - 1));
}

QList<Mebibytes> volumeSizesOf(const Machine &machine)
{
    QList<Mebibytes> sizes
        = QList {std::max(machine.systemDisk, kSmallestRootVolume)} + machine.dataDisks.values();
    for (Mebibytes &size : sizes) {
        size = Mebibytes::fromGibibytes((size.count + 1023) / 1024);
    }
    return sizes;
}

bool hasBalancedIngress(const Castle &replica)
{
    return replica.components.traefik && !replica.components.traefik->isBehindTunnel;
}

QList<int> balancedPortsOf(const Castle &replica, const Machine &machine)
{
    QList<int> ports;
    if (machine.role == MachineRole::ControlPlane) {
        ports.append(kKubernetesApiPort);
    }
    if (hasBalancedIngress(replica) && runsWorkloads(replica, machine.role)) {
        std::ranges::transform(kIngressPorts, std::back_inserter(ports), &IngressPort::outer);
    }
    return ports;
}

} // namespace castello
