// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/machineconfigs.h"

#include "model/generate/talos/machineconfig.h"
#include "model/import/remainder.h"
#include "model/import/talosparts.h"
#include "model/providers/proxmox/talosimage.h"

#include <algorithm>
#include <array>
#include <vector>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Where a config says something: in its main document, or in one of its own since some contract.
struct Place
{
    QStringView main;
    QStringView kind;
    QStringView member;
};

constexpr Place kHostname {u"machine.network.hostname", u"HostnameConfig", u"hostname"};
constexpr Place kNameservers {u"machine.network.nameservers", u"ResolverConfig", u"nameservers"};
constexpr Place kTimeServers {u"machine.time.servers", u"TimeSyncConfig", u"ntp.servers"};
constexpr Place kLabels {u"machine.nodeLabels", u"KubeNodeConfig", u"labels"};
constexpr Place kTaints {u"machine.nodeTaints", u"KubeNodeConfig", u"taints"};
constexpr Place kKubelet {u"machine.kubelet.image", u"KubeletConfig", u"image"};
constexpr Place kInstaller {
    u"machine.install.image", u"UnattendedInstallConfig", u"installer.image"};
constexpr Place kClusterName {u"cluster.clusterName", u"KubeClusterConfig", u"clusterName"};
constexpr Place kEndpoint {u"cluster.controlPlane.endpoint", u"KubeClusterConfig", u"endpoint"};
constexpr Place kDnsDomain {u"cluster.network.dnsDomain", u"KubeNetworkConfig", u"dnsDomain"};
constexpr Place kPodSubnets {u"cluster.network.podSubnets", u"KubeNetworkConfig", u"podSubnets"};
constexpr Place kServiceSubnets {
    u"cluster.network.serviceSubnets", u"KubeNetworkConfig", u"serviceSubnets"};

/// The documents of one file.
class ForeignConfig
{
public:
    explicit ForeignConfig(const QList<YamlValue> &documents)
        : m_documents(documents)
    { }

    [[nodiscard]] const YamlValue *find(const Place &place) const
    {
        for (const YamlValue &document : m_documents) {
            const QString kind = textAt(document, u"kind");
            const YamlValue *found = kind.isEmpty() ? below(document, place.main)
                : kind == place.kind                ? below(document, place.member)
                                                    : nullptr;
            if (found) {
                return found;
            }
        }
        return nullptr;
    }
    [[nodiscard]] QString text(const Place &place) const
    {
        const YamlValue *found = find(place);
        return found && found->isScalar() ? found->text() : QString();
    }
    [[nodiscard]] const YamlValue *main(QStringView path) const { return find({path, {}, {}}); }
    [[nodiscard]] bool has(QStringView kind) const
    {
        return std::ranges::any_of(m_documents,
            [kind](const YamlValue &document) { return textAt(document, u"kind") == kind; });
    }
    [[nodiscard]] const QList<YamlValue> &documents() const { return m_documents; }

private:
    const QList<YamlValue> &m_documents;
};

/// `ghcr.io/siderolabs/kubelet:v1.36.2@sha256:…`: what follows the name.
QString versionOf(const QString &image)
{
    const QString plain = image.section(u'@', 0, 0);
    return plain.contains(u':') ? plain.section(u':', -1) : QString();
}

// --- The cluster --------------------------------------------------------------------------------

void takeSubnet(
    const ForeignConfig &config, const Place &place, const ForeignValue &main, Cidr &target)
{
    const YamlValue *found = config.find(place);
    const QStringList subnets = found ? listOf(*found) : QStringList();
    target = Cidr::parse(subnets.value(0)).value_or(target);
    if (subnets.size() > 1) {
        main.leave(ImportText::tr("%1: a castle has one such network, the first")
                .arg(subnets.join(", "_L1)));
    }
}

void takeCluster(const ForeignConfig &config, const ForeignValue &main)
{
    FoundCluster &found = main.found();
    ClusterSettings &cluster = found.castle.cluster;
    if (const QString name = config.text(kClusterName); !name.isEmpty()) {
        found.castle.name = castleNameOf(name);
    }
    if (const QString endpoint = config.text(kEndpoint);
        !endpoint.isEmpty() && found.endpoint.isEmpty()) {
        takeEndpoint(main, endpoint);
    }
    takeSubnet(config, kPodSubnets, main, cluster.podSubnet);
    takeSubnet(config, kServiceSubnets, main, cluster.serviceSubnet);
    if (const QString domain = config.text(kDnsDomain); !domain.isEmpty()) {
        cluster.dnsDomain = domain;
    }
    const YamlValue *cni = config.main(u"cluster.network.cni.name");
    const bool hasNoFlannel = config.has(u"KubeClusterConfig") && config.has(u"KubeAPIServerConfig")
        && !config.has(u"KubeFlannelCNIConfig");
    if ((cni && cni->text() != u"flannel") || hasNoFlannel) {
        cluster.cni = Cni::None;
    }
    if (cni && cni->text() == u"custom") {
        main.leave(ImportText::tr("the castle brings no pod network; have Flux install yours"));
    }
    const YamlValue *proxy = config.main(u"cluster.proxy.disabled");
    const YamlValue *enabled
        = config.find({u"cluster.proxy.enabled", u"KubeProxyConfig", u"enabled"});
    cluster.kubeProxy
        = cluster.kubeProxy && !(proxy && proxy->toBool()) && (!enabled || enabled->toBool());
    const YamlValue *taints = config.find(kTaints);
    const bool isUntainted = config.has(u"KubeNodeConfig") && config.has(u"KubeAPIServerConfig")
        && !(taints && taints->find(u"node-role.kubernetes.io/control-plane"));
    const YamlValue *workloads = config.main(u"cluster.allowSchedulingOnControlPlanes");
    cluster.workloadsOnControlPlanes
        = cluster.workloadsOnControlPlanes || (workloads && workloads->toBool()) || isUntainted;
}

/// Which extensions an image has is written in its schematic only, of which the id is known.
void takeInstaller(const ForeignConfig &config, const ForeignValue &main)
{
    const YamlValue *extensions = config.main(u"machine.install.extensions");
    for (const YamlValue &extension : extensions ? extensions->items() : QList<YamlValue>()) {
        if (const YamlValue *image = extension.find(u"image")) {
            takeExtension(main, image->text());
        }
    }
    const QString image = config.text(kInstaller);
    if (!image.contains("factory.talos.dev/"_L1)) {
        return;
    }
    const QString schematic = image.section(u'/', -1).section(u':', 0, 0);
    Castle withLonghorn;
    withLonghorn.components.longhorn = Longhorn {};
    if (schematic == schematicId(proxmoxSchematic(withLonghorn))) {
        main.found().castle.components.longhorn = Longhorn {};
    } else if (schematic != schematicId(proxmoxSchematic(Castle()))) {
        main.leave(ImportText::tr("the image %1 may have extensions that a castle's image lacks")
                .arg(image));
    }
}

// --- One machine --------------------------------------------------------------------------------

void takeServers(const ForeignConfig &config, Castle &castle)
{
    const YamlValue *nameservers = config.find(kNameservers);
    for (const YamlValue &server : nameservers ? nameservers->items() : QList<YamlValue>()) {
        const YamlValue *inDocument = server.find(u"address");
        const auto address = IpAddress::parse(inDocument ? inDocument->text() : server.text());
        if (address && !clusterNetwork(castle).dns.contains(*address)) {
            clusterNetwork(castle).dns.append(*address);
        }
    }
    if (const YamlValue *servers = config.find(kTimeServers)) {
        clusterNetwork(castle).ntp = listOf(*servers);
    }
}

/// What Castello would tell such a machine, without secrets and without a place in the network.
QList<YamlValue> usualDocuments(MachineRole role, const Castle &castle, const QString &endpoint)
{
    TalosSettings settings;
    settings.role = role;
    settings.clusterName = castle.name;
    settings.endpoint = u"https://%1:6443"_s.arg(endpoint);
    settings.kubernetesVersion = castle.versions.kubernetes;
    settings.dnsDomain = castle.cluster.dnsDomain;
    settings.podSubnets = {castle.cluster.podSubnet.toString()};
    settings.serviceSubnets = {castle.cluster.serviceSubnet.toString()};
    settings.cni = castle.cluster.cni;
    settings.hasKubeProxy = castle.cluster.kubeProxy;
    settings.schedulesOnControlPlanes = castle.cluster.workloadsOnControlPlanes;
    const auto contract = TalosContract::find(castle.versions.contract);
    return contract ? machineConfigDocuments(settings, {}, *contract) : QList<YamlValue>();
}

/// A config without an address is for all machines of its role that have none of their own yet.
QList<qsizetype> machinesMeant(const FoundMachine &read, FoundCluster &found)
{
    QList<qsizetype> meant;
    for (qsizetype i = 0; !read.address && read.name.isEmpty() && i < found.machines.size(); ++i) {
        if (found.machines.at(i).role == read.role && found.machines.at(i).patches.isEmpty()) {
            meant.append(i);
        }
    }
    if (meant.isEmpty()) {
        const FoundMachine &machine = found.machineAt(read.address, read.name);
        meant.append(&machine - found.machines.constData());
    }
    return meant;
}

} // namespace

bool isMachineConfig(const QList<YamlValue> &documents)
{
    return std::ranges::any_of(documents,
        [](const YamlValue &document) { return document.find(u"machine", u"type") != nullptr; });
}

void readMachineConfig(
    const QList<YamlValue> &documents, const QString &fileName, FoundCluster &found)
{
    const ForeignConfig config(documents);
    const ForeignValue main(documents.first(), fileName, found, fileName);
    takeCluster(config, main);
    takeVersions(found,
        fileName,
        versionOf(config.text(kInstaller)),
        versionOf(config.text(kKubelet)),
        config.has(u"KubeClusterConfig") ? 14 : 13);
    takeInstaller(config, main);
    takeServers(config, found.castle);

    FoundMachine read;
    const YamlValue *type = config.main(u"machine.type");
    read.role
        = type && type->text() == u"controlplane" ? MachineRole::ControlPlane : MachineRole::Worker;
    read.name = config.text(kHostname);
    takeLinks(documents, main, read);
    read.labels = ownTexts(config.find(kLabels) ? *config.find(kLabels) : YamlValue());
    read.taints = ownTexts(config.find(kTaints) ? *config.find(kTaints) : YamlValue());
    read.patches
        = patchesBeyond(documents, usualDocuments(*read.role, found.castle, found.endpoint), main);
    for (const qsizetype index : machinesMeant(read, found)) {
        FoundMachine &machine = found.machines[index];
        machine.role = read.role;
        machine.network = read.network.isEmpty() ? machine.network : read.network;
        machine.labels = read.labels;
        machine.taints = read.taints;
        machine.patches = read.patches;
    }
}

bool isTalosconfig(const YamlValue &document)
{
    return document.find(u"context") && document.find(u"contexts")
        && document.find(u"contexts")->isMapping();
}

void readTalosconfig(const YamlValue &document, const QString &fileName, FoundCluster &found)
{
    const QString current = document.find(u"context")->text();
    const YamlValue *context = document.find(u"contexts", current);
    const ForeignValue value(document, fileName, found, u"contexts"_s);
    if (!context) {
        value.leave(ImportText::tr("there is no context %1").arg(current));
        return;
    }
    if (found.castle.name.isEmpty()) {
        found.castle.name = castleNameOf(current);
    }
    const auto take = [&](const YamlValue *addresses, MachineRole role) {
        for (const QString &text : addresses ? listOf(*addresses) : QStringList()) {
            FoundMachine read;
            if (takeAddress(found.castle, read, text)) {
                FoundMachine &machine = found.machineAt(read.address, {});
                const bool isSurer = role == MachineRole::ControlPlane; // than a name
                machine.role = isSurer ? role : machine.role.value_or(role);
            }
        }
    };
    take(context->find(u"endpoints"), MachineRole::ControlPlane);
    take(context->find(u"nodes"), MachineRole::Worker);
}

} // namespace castello
