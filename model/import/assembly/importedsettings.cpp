// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/alterations.h"
#include "model/edit/newcastle.h"
#include "model/generate/storagemachines.h"
#include "model/import/assembly/assembly.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/versions/locks.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString noFileTells()
{
    return ImportText::tr("not specified in the imported files");
}

bool isRelease(const QString &version)
{
    static const QRegularExpression form(uR"(\Av1\.\d{1,2}\.\d{1,3}(?:-[a-z]+\.\d+)?\z)"_s);
    return form.match(version).hasMatch();
}

bool hasKubernetesDocuments(const QList<FoundMachine> &machines)
{
    return std::ranges::any_of(machines, [](const FoundMachine &machine) {
        return std::ranges::any_of(machine.config, [](const ConfigPart &part) {
            const QString kind = textAt(part.value, u"kind");
            return kind == u"KubeClusterConfig" || kind == u"KubeletConfig"
                || kind == u"KubeNodeConfig";
        });
    });
}

void settleTalos(Assembly &assembly)
{
    Versions &versions = assembly.castle.versions;
    const QString told = assembly.found.told(Fact::Talos).text;
    const bool isNewForm = hasKubernetesDocuments(assembly.machines);
    const QString newest = catalogue(Product::Talos).releases.last().version;
    const int minor = minorVersion(told).value_or(0);
    if (kubernetesOf(minor) && (!isNewForm || minor == kNewestTalosMinor)) {
        versions.talos = isRelease(told) ? told
                                         : catalogue(Product::Talos)
                                               .findRelease(told)
                                               .value_or(Release {versions.talos, {}})
                                               .version;
    } else if (isNewForm) {
        versions.talos = newest;
    }
    if (told.isEmpty() || versions.talos.startsWith(told)) {
        assembly.record(Fact::Talos, u"versions.talos"_s, versions.talos, noFileTells());
    } else {
        assembly.replace(Fact::Talos,
            u"versions.talos"_s,
            versions.talos,
            isNewForm ? ImportText::tr(
                            "the machine configs contain documents that need a later Talos version")
                      : ImportText::tr("Castello supports Talos v1.%1 to v1.%2")
                            .arg(kOldestTalosMinor)
                            .arg(kNewestTalosMinor));
    }
    // Until then the settings are where talhelper and people write them.
    constexpr int kLastClassicContract = 13;
    versions.contract = u"v1.%1"_s.arg(std::min(minorVersion(versions.talos).value_or(0),
        isNewForm ? kNewestTalosMinor : kLastClassicContract));
}

/// Never an older one than the files say, which would harm a cluster that lives: where Talos does
/// not run it, validation says so.
void settleKubernetes(Assembly &assembly)
{
    Versions &versions = assembly.castle.versions;
    const QString told = assembly.found.told(Fact::Kubernetes).text;
    const KubernetesRange range
        = kubernetesOf(minorVersion(versions.talos).value_or(0)).value_or(KubernetesRange {});
    if (!range.contains(minorVersion(versions.kubernetes).value_or(-1))) {
        versions.kubernetes = u"v1.%1.0"_s.arg(range.newest);
    }
    const int minor = minorVersion(told).value_or(-1);
    if (minor >= range.oldest) {
        const QString plain = told.section(u'-', 0, 0); // `-fat` is an image, not a release
        versions.kubernetes = isRelease(told) ? told
            : isRelease(plain)                ? plain
                                              : u"v1.%1.0"_s.arg(minor);
    }
    if (told.isEmpty() || minor >= range.oldest) {
        assembly.record(
            Fact::Kubernetes, u"versions.kubernetes"_s, versions.kubernetes, noFileTells());
    } else {
        assembly.replace(Fact::Kubernetes,
            u"versions.kubernetes"_s,
            versions.kubernetes,
            ImportText::tr("Talos %1 does not support the original Kubernetes version")
                .arg(versions.talos));
    }
}

void settleSubnet(Assembly &assembly, Fact fact, const QString &subject, Cidr &subnet)
{
    const QString told = assembly.found.told(fact).text;
    const auto parsed = Cidr::parse(told);
    if (parsed || told.isEmpty()) {
        subnet = parsed.value_or(subnet);
        assembly.record(fact, subject, subnet.toString());
    } else {
        assembly.replace(fact, subject, subnet.toString(), parsed.error().message);
    }
}

void settlePodNetwork(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    const QString cni = assembly.found.told(Fact::Cni).text;
    castle.versions.cilium = cni == u"none" ? assembly.found.told(Fact::Cilium).text : QString();
    if (!castle.versions.cilium.isEmpty()) {
        castle.cluster.cni = Cni::Cilium;
        assembly.record(Fact::Cilium, u"versions.cilium"_s, castle.versions.cilium);
        return;
    }
    castle.cluster.cni = cni.isEmpty() || cni == u"flannel" ? Cni::Flannel : Cni::None;
    if (cni == u"custom") {
        assembly.replace(Fact::Cni,
            u"cluster.cni"_s,
            u"none"_s,
            ImportText::tr("the castle installs no CNI; install your CNI with Flux"));
    } else {
        assembly.record(Fact::Cni,
            u"cluster.cni"_s,
            castle.cluster.cni == Cni::None ? u"none"_s : u"flannel"_s);
    }
    castle.cluster.kubeProxy = assembly.found.told(Fact::NoKubeProxy).text.isEmpty();
}

/// What all machines have alike is said once, in the castle's own words.
void settleKernel(Assembly &assembly)
{
    static const QRegularExpression word(uR"(\A[\w.-]+\z)"_s);
    ClusterSettings &cluster = assembly.castle.cluster;
    cluster.sysctls = assembly.machines.first().sysctls;
    cluster.kernelModules = assembly.machines.first().kernelModules;
    for (const FoundMachine &machine : std::as_const(assembly.machines)) {
        cluster.sysctls.removeIf([&machine](auto it) {
            return it->isEmpty() || machine.sysctls.value(it.key()) != *it
                || !word.match(it.key()).hasMatch();
        });
        cluster.kernelModules.removeIf([&machine](const QString &name) {
            return !machine.kernelModules.contains(name) || !word.match(name).hasMatch();
        });
    }
}

} // namespace

void settleSettings(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    const FoundCluster &found = assembly.found;
    castle.name = dnsLabelOf(found.told(Fact::Name).text);
    castle.name = castle.name.isEmpty() ? u"imported"_s : castle.name;
    assembly.record(Fact::Name, u"metadata.name"_s, castle.name, noFileTells());
    assembly.assume(u"metadata.id"_s,
        {},
        ImportText::tr(
            "the castle has a new ID, so no existing VM belongs to it. Use the command “adopt”, "
            "or, if Castello created the VMs, set the ID found in their Proxmox notes"));
    castle.versions = usualVersions();
    settleTalos(assembly);
    settleKubernetes(assembly);
    settleSubnet(assembly, Fact::PodSubnet, u"cluster.podSubnet"_s, castle.cluster.podSubnet);
    settleSubnet(
        assembly, Fact::ServiceSubnet, u"cluster.serviceSubnet"_s, castle.cluster.serviceSubnet);
    if (const QString domain = found.told(Fact::DnsDomain).text; !domain.isEmpty()) {
        castle.cluster.dnsDomain = domain;
    }
    assembly.record(Fact::DnsDomain, u"cluster.dnsDomain"_s, castle.cluster.dnsDomain);
    castle.sources.imageFactory = found.told(Fact::ImageFactory).text;
    assembly.record(Fact::ImageFactory, u"sources.imageFactory"_s, castle.sources.imageFactory);
    settlePodNetwork(assembly);
    castle.cluster.workloadsOnControlPlanes
        = !found.told(Fact::WorkloadsOnControlPlanes).text.isEmpty();
    assembly.record(
        Fact::WorkloadsOnControlPlanes, u"cluster.workloadsOnControlPlanes"_s, u"true"_s);
    castle.cluster.diskEncryption = found.told(Fact::DiskEncryption).text;
    assembly.record(
        Fact::DiskEncryption, u"cluster.diskEncryption"_s, castle.cluster.diskEncryption);
    settleKernel(assembly);
}

void settleProvider(Assembly &assembly)
{
    ProxmoxSettings provider = usualProvider(assembly.castle);
    const auto take = [&assembly](Fact fact, const QString &key, QString &value, bool isNeeded) {
        const QString told = assembly.found.told(fact).text;
        value = told.isEmpty() ? value : told;
        assembly.record(
            fact, u"providers.home."_s + key, value, isNeeded ? noFileTells() : QString());
    };
    provider.url.clear(); // which address stands for it is known once the machines have theirs
    take(Fact::Server, u"url"_s, provider.url, false);
    take(Fact::Pool, u"pool"_s, provider.pool, true);
    take(Fact::DiskStorage, u"storage.disks"_s, provider.diskStorage, true);
    take(Fact::ImageStorage, u"storage.images"_s, provider.imageStorage, true);
    take(Fact::Template, u"template"_s, provider.templateVm, false);
    provider.bridges.clear();
    for (qsizetype i = 0; i < assembly.machines.size(); ++i) {
        const FoundMachine &machine = assembly.machines.at(i);
        const QString network = assembly.networks.at(i);
        const QString first = provider.bridges.value(network, machine.bridge);
        if (machine.bridge.isEmpty() || provider.bridges.value(network) == machine.bridge) {
            continue;
        }
        provider.bridges.insert(network, first);
        assembly.found.report.add(
            {first == machine.bridge ? ImportNote::Kind::Read : ImportNote::Kind::LeftOut,
                {machine.place.source},
                u"providers.home.bridges."_s + network,
                first == machine.bridge
                    ? QString()
                    : ImportText::tr(
                          "all machines in a network must use the same value for this setting"),
                machine.bridge,
                first});
    }
    for (const QString &network : assembly.castle.networks.keys()) {
        if (!provider.bridges.contains(network)) {
            provider.bridges.insert(network, kUsualBridge);
            assembly.assume(u"providers.home.bridges."_s + network, kUsualBridge, noFileTells());
        }
    }
    assembly.castle.providers.insert(u"home"_s, provider);
}

void settleLonghorn(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    const Told told = assembly.found.told(Fact::Longhorn);
    if (told.text.isEmpty()) {
        return;
    }
    castle.components.longhorn = Longhorn {};
    lockVersion(castle, Product::Longhorn);
    const bool areDisksKnown = std::ranges::any_of(
        assembly.machines, [](const FoundMachine &it) { return it.systemDisk.count > 0; });
    if (!areDisksKnown && longhornMachineCount(castle) == 0) {
        addLonghornDisks(castle);
        for (const Group &group : std::as_const(castle.groups)) {
            if (group.dataDisks.contains(kLonghornDisk)) {
                assembly.assume(group.key + u".dataDisks.longhorn"_s,
                    group.dataDisks.value(kLonghornDisk).toString(),
                    noFileTells());
            }
        }
    }
    for (Group &group : castle.groups) {
        if (group.labels.value(kStorageLabel) == u"true") {
            group.labels.remove(kStorageLabel); // the castle gives it by itself
        }
    }
    int &replicas = castle.components.longhorn->replicas;
    replicas = int(std::clamp(storageMachines(castle).size(), qsizetype(1), qsizetype(replicas)));
    assembly.found.report.add({ImportNote::Kind::Assumed,
        told.place,
        u"components.longhorn"_s,
        ImportText::tr("the Talos image includes %1, so Longhorn is assumed; set the Longhorn "
                       "version that your cluster runs")
            .arg(told.text),
        {},
        castle.versions.longhorn});
}

} // namespace castello
