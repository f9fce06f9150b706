// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/groupnetworks.h"
#include "model/generate/talos/schematic.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/aws/awsparts.h"
#include "model/providers/aws/instancetypes.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// That on which the cluster talks.
QString mainNetworkOf(const Castle &castle)
{
    const auto leaders = std::ranges::find(castle.groups, MachineRole::ControlPlane, &Group::role);
    return leaders == castle.groups.cend() ? castle.networks.keys().value(0)
                                           : networksOf(castle, *leaders).value(0);
}

/// Gives the group and its machines the cores and the memory of their instance types, where those
/// are known.
void fitToTypes(const AwsSettings &settings, Group &group)
{
    const auto typeFor = [&](int cores, Mebibytes memory) {
        Hardware wish;
        wish.cores = cores;
        wish.memory = memory;
        wish.aws = group.aws;
        return knownType(instanceTypeOf(settings, wish)).value_or(KnownType {{}, cores, memory});
    };
    for (MachineOverride &own : group.overrides) {
        const KnownType type
            = typeFor(own.cores.value_or(group.cores), own.memory.value_or(group.memory));
        own.cores = type.cores;
        own.memory = type.memory;
    }
    const KnownType type = typeFor(group.cores, group.memory);
    group.cores = type.cores;
    group.memory = type.memory;
}

/// Removes what only the hardware and the network at home have. Returns the keys that were set.
QStringList removeLocalSettings(Castle &castle)
{
    QStringList keys;
    const auto remove = [&keys]<class T>(T &value, const QString &key) {
        if (std::exchange(value, T()) != T() && !keys.contains(key)) {
            keys.append(key);
        }
    };
    for (Group &group : castle.groups) {
        remove(group.pciDevices, u"pciDevices"_s);
        remove(group.usbDevices, u"usbDevices"_s);
        remove(group.hasSecureBoot, u"secureBoot"_s);
        for (MachineOverride &own : group.overrides) {
            remove(own.pciDevices, u"pciDevices"_s);
            remove(own.usbDevices, u"usbDevices"_s);
        }
    }
    remove(castle.cluster.proxy, u"cluster.proxy"_s);
    if (castle.cluster.diskEncryption == kKeyOfTpm) {
        remove(castle.cluster.diskEncryption, u"cluster.diskEncryption"_s);
    }
    if (castle.components.longhorn) {
        remove(castle.components.longhorn->network, u"components.longhorn.network"_s);
    }
    return keys;
}

void adaptToAws(Castle &replica)
{
    removeLocalSettings(replica);
    const QString key = replica.providers.firstKey();
    const QString main = mainNetworkOf(replica);
    replica.networks.removeIf(
        [&main](const auto &entry) { return entry.key() != main; }); // Talos has one card there
    for (Network &network : replica.networks) {
        network = {network.cidr,
            network.cidr.network().advanced(1),
            {},
            {},
            {network.cidr.network().advanced(2)},
            {},
            {},
            {},
            {}};
    }
    QStringList zones = zonesOf(replica);
    zones = zones.isEmpty() ? QStringList {AwsSettings::kind()->usualHost} : zones;
    for (Group &group : replica.groups) {
        group.addresses.removeIf([&main](const auto &entry) { return entry.key() != main; });
        for (const QString &zone : group.hosts.isEmpty() ? zones : QStringList()) {
            group.hosts.append({key, zone});
        }
        fitToTypes(awsOf(replica), group);
    }
    if (zonesOf(replica).size() > 1) {
        replica.cluster.hasZoneLabels = true; // Longhorn spreads replicas by that label
    }
    replica.cluster.endpoint = {.vip = {},
        .address = {},
        .dns = {},
        .loadBalancer = u"balancer-of-aws.invalid"_s}; // until it is there
    replica.components.metallb.reset(); // EC2 carries no ARP
    if (replica.components.traefik) {
        replica.components.traefik->address.reset();
    }
}

void addMachineRows(const Castle &replica, QList<PortRow> &rows)
{
    QMap<QString, QStringList> types; // by group
    for (const Machine &machine : machinesOf(replica)) {
        const QString name = instanceTypeOf(awsOf(replica), machine);
        if (name.isEmpty()) { // which a rule tells
            continue;
        }
        const auto type = knownType(name);
        types[machine.groupKey].append(type ? Text::tr("%1 (%2 vCPUs, %3)")
                                                  .arg(name)
                                                  .arg(type->cores)
                                                  .arg(type->memory.toString())
                                            : name);
    }
    for (auto &&[group, names] : types.asKeyValueRange()) {
        const qsizetype count = names.size();
        names.removeDuplicates();
        rows.append({PortRow::Fate::Changed,
            "groups."_L1 + group,
            u"%1 × %2"_s.arg(count).arg(names.join(", "_L1))});
    }
    rows.append({PortRow::Fate::Changed,
        u"systemDisk, dataDisks, storage"_s,
        Text::tr("encrypted gp3 volumes, with a system disk of at least %1; they are deleted with "
                 "their instance")
            .arg(kSmallestRootVolume.toString())});
    rows.append({PortRow::Fate::Changed,
        u"versions.talos"_s,
        replica.components.longhorn ? Text::tr("Talos's official AMI; each new machine installs "
                                               "Longhorn's extensions and reboots once")
                                    : Text::tr("Talos's official AMI")});
    if (std::ranges::any_of(machinesOf(replica), [&replica](const Machine &machine) {
            return architectureOf(instanceTypeOf(awsOf(replica), machine)) == Architecture::Arm64;
        })) {
        rows.append({PortRow::Fate::Manual,
            u"apps, charts"_s,
            Text::tr("every container image must be built for arm64")});
    }
}

void addIngressRows(const Castle &replica, QList<PortRow> &rows)
{
    using enum PortRow::Fate;
    const AwsSettings settings = awsOf(replica);
    rows.append({Changed,
        u"components.traefik"_s,
        Text::tr("the ingress uses ports 80 and 443 of the load balancer; Traefik gets the "
                 "visitor's address through the PROXY protocol")});
    rows.append({Manual,
        u"apps.*.host"_s,
        settings.elasticIps.isEmpty()
            ? Text::tr("add a CNAME record for the load balancer. Its DNS name changes with each "
                       "redeploy; set elasticIps for a fixed address")
            : Text::tr("add DNS A records that point to %1")
                  .arg(addressTexts(settings.elasticIps).join(", "_L1))});
    if (settings.webAccess.isEmpty()) {
        rows.append({Manual,
            u"providers.%1.webAccess"_s.arg(replica.providers.firstKey()),
            Text::tr("every Ingress becomes public, also those meant for your home network; list "
                     "the networks that may reach ports 80 and 443")});
    }
}

void addNetworkRows(const Castle &origin, const Castle &replica, QList<PortRow> &rows)
{
    using enum PortRow::Fate;
    const QString vpc = vpcOf(replica).toString();
    const bool isOneZone = zonesOf(replica).size() == 1;
    rows.append({isOneZone ? Same : Changed,
        u"networks, addresses"_s,
        isOneZone ? Text::tr("the network is a VPC (%1) in one availability zone; each machine "
                             "keeps its address and also gets a public one")
                        .arg(vpc)
                  : Text::tr("the network is a VPC (%1) with a subnet in each availability zone; "
                             "AWS assigns the addresses")
                        .arg(vpc)});
    rows.append({Changed,
        u"dns, ntp, mtu, vlan, ipv6"_s,
        Text::tr("the machines use the VPC's DNS and NTP servers; IPv4 only")});
    for (const QString &key : origin.networks.keys()) {
        if (!replica.networks.contains(key)) {
            rows.append({Changed,
                "networks."_L1 + key,
                Text::tr(
                    "this network is left out: on AWS, a machine has only one network interface")});
        }
    }
    rows.append({Changed,
        u"cluster.endpoint"_s,
        Text::tr("the cluster endpoint is the DNS name of a Network Load Balancer")});
    if (origin.components.metallb) {
        rows.append({Changed,
            u"components.metallb"_s,
            Text::tr("MetalLB is left out: Services of type LoadBalancer, except the ingress, stay "
                     "pending")});
    }
    if (hasBalancedIngress(replica)) {
        addIngressRows(replica, rows);
    }
    if (awsOf(replica).access.isEmpty()) {
        rows.append({Manual,
            u"providers.%1.access"_s.arg(replica.providers.firstKey()),
            Text::tr("the Talos and Kubernetes APIs are open to the internet, protected by "
                     "certificates; list your networks to restrict access")});
    }
}

PortReport reportOnAws(const Castle &origin, const Castle &replica)
{
    const AwsCost cost = costOf(replica);
    PortReport report {{}, cost.dollarsPerHour, cost.toText(), !cost.unpriced.isEmpty()};
    addMachineRows(replica, report.rows);
    addNetworkRows(origin, replica, report.rows);
    Castle stripped = origin;
    if (const QStringList keys = removeLocalSettings(stripped); !keys.isEmpty()) {
        report.rows.append({PortRow::Fate::Changed,
            keys.join(u", "),
            Text::tr("left out of the cloud deployment: these settings depend on your own hardware "
                     "or network")});
    }
    if (std::ranges::any_of(replica.groups,
            [&replica](const Group &group) { return hasCustomImage(replica, group.key); })) {
        report.rows.append({PortRow::Fate::Manual,
            u"extensions, kernelArgs, kernelModules"_s,
            Text::tr("each new machine installs these extensions and kernel settings and reboots "
                     "once; a GPU driver needs an instance type with that GPU")});
    }
    return report;
}

CloudTopology topologyOnAws(const Castle &replica)
{
    CloudTopology topology {.region = Text::tr("Region %1").arg(awsOf(replica).region),
        .network = kAwsNetwork,
        .balancer = u"Network Load Balancer"_s,
        .isApiPublic = awsOf(replica).access.isEmpty(),
        .webAccess = addressTexts(awsOf(replica).webAccess)};
    const QStringList zones = zonesOf(replica);
    constexpr int kSmallestVpc = 28; // validation reports more zones, or a smaller network
    if (!replica.networks.isEmpty() && zones.size() <= kMostZones
        && vpcOf(replica).prefixLength() <= kSmallestVpc) {
        for (const QString &zone : zones) {
            topology.subnets.insert(zone, subnetOf(replica, zone).toString());
        }
    }
    return topology;
}

CloudCharges chargesOnAws(const Castle &replica, const ObservedWorld &world)
{
    QList<ObservedVm> vms = world.vms;
    vms.removeIf([&replica](const ObservedVm &vm) {
        return !vm.claim || vm.claim->castleName != replica.name;
    });
    const AwsCost cost = costOf(replica, vms, !world.endpoint.isEmpty());
    CloudCharges charges {{}, cost.dollarsPerHour, !cost.unpriced.isEmpty()};
    if (!world.endpoint.isEmpty()) {
        charges.resources.append(Text::tr("the load balancer"));
    }
    if (!vms.isEmpty()) {
        charges.resources.append(Text::tr("%n instance(s) with disks", nullptr, int(vms.size())));
    }
    return charges;
}

} // namespace

const Porting &awsPorting()
{
    static constexpr Porting kPorting {
        [] {
            return ProviderSettings(AwsSettings {.region = u"eu-central-1"_s, .hosts = {u"a"_s}});
        },
        adaptToAws,
        reportOnAws,
        topologyOnAws,
        chargesOnAws};
    return kPorting;
}

} // namespace castello
