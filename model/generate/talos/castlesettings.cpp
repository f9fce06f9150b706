// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/castlesettings.h"

#include "model/castle/groupnetworks.h"
#include "model/generate/cilium.h"
#include "model/generate/proxy.h"
#include "model/generate/storagemachines.h"
#include "model/generate/talos/schematic.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlemitter.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString withLength(const IpAddress &address, const Cidr &network)
{
    return u"%1/%2"_s.arg(address.toString()).arg(network.prefixLength());
}

void addLinks(TalosSettings &settings, const Castle &castle, const Machine &machine)
{
    bool hasDefaultRoute = false; // the first network with a gateway has it
    bool hasIpv6Route = false;
    for (const MachineInterface &interface : machine.interfaces) {
        const Network network = castle.networks.value(interface.network);
        LinkSettings link {u"net%1"_s.arg(settings.links.size()),
            interface.mac,
            {withLength(interface.address, network.cidr)},
            {},
            network.mtu};
        if (network.gateway && !hasDefaultRoute) {
            link.gateways.append(*network.gateway);
            hasDefaultRoute = true;
        }
        if (interface.ipv6) {
            link.addresses.append(withLength(*interface.ipv6, *network.ipv6));
            if (network.ipv6Gateway && !hasIpv6Route) {
                link.gateways.append(*network.ipv6Gateway);
                hasIpv6Route = true;
            }
        }
        settings.links.append(link);
        for (const IpAddress &server : network.dns) {
            settings.nameservers.append(server.toString());
        }
        settings.timeServers.append(network.ntp);
    }
    settings.nameservers.removeDuplicates();
    settings.timeServers.removeDuplicates();
}

/// The cluster's network without the VIP, which wanders: etcd has been seen to advertise it.
/// Source: siderolabs/talos issue 12410.
QStringList addressSubnets(const Castle &castle, const Machine &machine)
{
    QStringList subnets;
    if (!machine.interfaces.isEmpty()) {
        const QString &network = machine.interfaces.first().network;
        subnets.append(castle.networks.value(network).cidr.toString());
    } else if (const Group *group = castle.findGroup(machine.groupKey);
        group && !group->addresses.isEmpty()) { // its provider assigns an address there
        subnets.append(castle.networks.value(networksOf(castle, *group).first()).cidr.toString());
    }
    if (const auto &vip = castle.cluster.endpoint.vip) {
        const int length = vip->family() == IpAddress::Family::Ipv4 ? 32 : 128;
        subnets.append(u"!%1/%2"_s.arg(vip->toString()).arg(length));
    }
    return subnets;
}

/// Pods and services with two addresses each, for which machines need two as well.
void addIpv6(TalosSettings &settings, const Castle &castle, const Machine &machine)
{
    if (!castle.cluster.dualStack || machine.interfaces.isEmpty()) {
        return;
    }
    settings.podSubnets.append(castle.cluster.podSubnetIpv6.toString());
    settings.serviceSubnets.append(castle.cluster.serviceSubnetIpv6.toString());
    if (const auto &ipv6 = castle.networks.value(machine.interfaces.first().network).ipv6) {
        settings.ipv6Subnets.append(ipv6->toString());
    }
}

void addTopology(TalosSettings &settings, const Castle &castle, const Machine &machine)
{
    const QString zone = u"topology.kubernetes.io/zone"_s;
    if (castle.cluster.hasZoneLabels && !settings.labels.contains(zone)) {
        const auto title = kindAt(castle, machine.host).hostTitle;
        settings.labels.insert(zone,
            title ? title(castle.providers.value(machine.host.provider), machine.host.host)
                  : machine.host.host);
    }
    for (const MachineInterface &interface : machine.interfaces) {
        if (castle.components.longhorn
            && interface.network == castle.components.longhorn->network) {
            settings.annotations.insert(kFlannelAddressAnnotation, interface.address.toString());
        }
    }
}

/// Data disks are attached in the order of their names.
void addVolumes(TalosSettings &settings, const Castle &castle, const Machine &machine)
{
    const auto hasTwin = [&machine](Mebibytes size) {
        return std::ranges::count_if(machine.dataDisks, [size](Mebibytes other) {
            return std::abs(size.count - other.count) < kDiskSizeTolerance.count;
        }) > 1;
    };
    const QString link = kindAt(castle, machine.host).platform.dataDiskLink;
    int slot = 0;
    for (auto it = machine.dataDisks.cbegin(); it != machine.dataDisks.cend(); ++it) {
        ++slot;
        if (machine.diskOptions.value(it.key()).format == DiskFormat::None) {
            continue;
        }
        settings.volumes.append({it.key(),
            slot,
            it.value(),
            hasTwin(it.value()),
            link.isEmpty() ? link : link.arg(slot)});
    }
    if (isStorageMachine(castle, machine)) {
        if (!machine.dataDisks.contains(kLonghornVolume)) {
            settings.volumes.append({kLonghornVolume, 0, {}, false});
        }
        settings.kubeletMounts.append({kLonghornPath, {u"bind"_s, u"rshared"_s, u"rw"_s}});
    }
}

} // namespace

QString clusterEndpointUrl(const Castle &castle)
{
    const QString host = castle.cluster.endpoint.host();
    const bool isIpv6 = host.contains(u':');
    return (isIpv6 ? u"https://[%1]:6443"_s : u"https://%1:6443"_s).arg(host);
}

TalosSettings talosSettings(
    const Castle &castle, const Machine &machine, const QStringList &extraNames)
{
    const bool isControlPlane = machine.role == MachineRole::ControlPlane;
    TalosSettings settings;
    settings.role = machine.role;
    settings.clusterName = castle.name;
    settings.endpoint = clusterEndpointUrl(castle);
    settings.kubernetes = KubernetesVersions().orElse(castle.versions.kubernetes);
    settings.dnsDomain = castle.cluster.dnsDomain;
    settings.podSubnets = {castle.cluster.podSubnet.toString()};
    settings.serviceSubnets = {castle.cluster.serviceSubnet.toString()};
    addIpv6(settings, castle, machine);
    settings.cni = castle.cluster.cni;
    settings.hasKubeProxy = castle.cluster.kubeProxy && castle.cluster.cni != Cni::Cilium;
    if (isControlPlane && castle.cluster.cni == Cni::Cilium) {
        settings.manifests.insert(
            u"cilium"_s, QString::fromUtf8(emitYamlDocuments(ciliumInstaller(castle))));
    }
    settings.apiServerNames = extraNames;
    settings.schedulesOnControlPlanes = runsWorkloads(castle, MachineRole::ControlPlane);
    // Machines that run workloads may serve load balancers.
    settings.hidesFromLoadBalancers = !settings.schedulesOnControlPlanes;
    settings.hostname = machine.name;
    settings.certificateNames = extraNames;
    addLinks(settings, castle, machine);
    settings.vip = isControlPlane ? castle.cluster.endpoint.vip : std::nullopt;
    settings.addressSubnets = addressSubnets(castle, machine);
    addVolumes(settings, castle, machine);
    settings.diskEncryption = castle.cluster.diskEncryption;
    settings.kernelModules = castle.cluster.kernelModules;
    if (const Group *group = castle.findGroup(machine.groupKey)) {
        settings.labels = group->labels;
        settings.taints = group->taints;
        settings.kernelModules += group->kernelModules;
    }
    if (isStorageMachine(castle, machine) && !settings.labels.contains(kStorageLabel)) {
        settings.labels.insert(kStorageLabel, u"true"_s);
    }
    settings.sysctls = castle.cluster.sysctls;
    settings.environment = proxyEnvironment(castle);
    addTopology(settings, castle, machine);
    settings.kernelModules.removeDuplicates();
    for (const auto &[registry, url] : castle.cluster.registryMirrors.asKeyValueRange()) {
        settings.registryMirrors.insert(registry, {url});
    }
    for (const auto &[server, text] : castle.sources.authorities.asKeyValueRange()) {
        settings.registryAuthorities.insert(server, certificatesAsPem(text));
    }
    const QString factory = serverOf(castle.sources.imageFactory);
    if (!factory.isEmpty() && settings.registryMirrors.contains(u"*"_s)
        && !settings.registryMirrors.contains(factory)) {
        settings.registryMirrors.insert(factory, {u"https://"_s + factory});
    }
    settings.isOffline = castle.sources.isOffline;
    // Its engine enters iscsid's namespaces through /host/proc. Source: longhorn/longhorn#12548.
    settings.isolatesWorkloads = !castle.components.longhorn;
    const TalosPlatform &platform = kindAt(castle, machine.host).platform;
    if (platform.assignsUuids) {
        settings.labels.insert(kMachineLabel, machine.id.toString());
    }
    settings.installSlot = platform.installDisk;
    settings.installerImage = installerImage(castle, machine, castle.versions.talos);
    return settings;
}

} // namespace castello
