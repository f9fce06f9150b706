// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talhelper.h"

#include "model/import/remainder.h"
#include "model/import/talosparts.h"

#include <algorithm>
#include <array>
#include <span>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Contracts up to this one have their settings where talhelper writes them.
constexpr int kNewestContract = 13;

/// What is said of some machines: of one, or of all of a role.
struct MachineSettings
{
    FoundMachine machine;
    std::vector<ForeignValue> interfaces; ///< looked at once the machine's address is known
    QList<YamlValue> links; ///< the same, as documents of its patches
    const QList<ForeignFile> *files = nullptr;
};

template <class T>
struct Taker
{
    QStringView key;
    void (*take)(const ForeignValue &, T &);
};

template <class T>
void takeAll(const ForeignValue &section, std::span<const Taker<T>> takers, T &target)
{
    for (const YamlValue::Entry &entry : section.value().entries()) {
        const auto taker = std::ranges::find(takers, QStringView(entry.key), &Taker<T>::key);
        if (taker != takers.end()) {
            taker->take(section.child(entry), target);
        } else {
            section.child(entry).leave(
                ImportText::tr("has no counterpart in a castle; a patch may say it"));
        }
    }
}

template <class T>
void ignore(const ForeignValue &, T &)
{ }

// --- Machines -----------------------------------------------------------------------------------

void takeFirstAddress(const ForeignValue &value, MachineSettings &target)
{
    const QString first = value.value().text().section(u',', 0, 0).trimmed();
    if (!takeAddress(value.found().castle, target.machine, first)) {
        value.leave(ImportText::tr("is no address; castles have static ones"));
    }
}

void takeModules(const ForeignValue &value, MachineSettings &target)
{
    target.machine.patches.append(
        patchAt({u"machine"_s, u"kernel"_s, u"modules"_s}, value.value()));
}

void takeNames(const ForeignValue &value, MachineSettings &target)
{
    target.machine.patches.append(patchAt({u"machine"_s, u"certSANs"_s}, value.value()));
}

void takePatches(const ForeignValue &value, MachineSettings &target)
{
    for (const TalosPatch &patch : takePatchList(value, *target.files)) {
        std::ranges::copy_if(
            patch.documents, std::back_inserter(target.links), [](const YamlValue &document) {
                return textAt(document, u"kind") == u"LinkConfig"
                    || textAt(document, u"kind") == u"Layer2VIPConfig";
            });
        target.machine.patches += withoutOldHardware(patch.documents, value);
    }
}

void takeNameservers(const ForeignValue &value, MachineSettings &)
{
    Network &network = clusterNetwork(value.found().castle);
    for (const QString &server : listOf(value.value())) {
        const auto address = IpAddress::parse(server);
        if (address && !network.dns.contains(*address)) {
            network.dns.append(*address);
        }
    }
}

void keepInterfaces(const ForeignValue &value, MachineSettings &target)
{
    for (qsizetype i = 0; i < value.value().items().size(); ++i) {
        target.interfaces.push_back(value.item(i));
    }
}

void takeExtensions(const ForeignValue &value, MachineSettings &)
{
    const YamlValue *extensions
        = value.value().find(u"customization", u"systemExtensions", u"officialExtensions");
    for (const QString &extension : extensions ? listOf(*extensions) : QStringList()) {
        takeExtension(value, extension);
    }
    if (value.value().find(u"customization", u"extraKernelArgs")) {
        value.leave(ImportText::tr("kernel arguments are not built into the image of a castle"));
    }
}

void leaveDisk(const ForeignValue &value, MachineSettings &)
{
    value.leave(ImportText::tr("a VM has the disks that the castle says; set systemDisk and "
                               "dataDisks there"));
}

void leaveFiles(const ForeignValue &value, MachineSettings &)
{
    value.leave(ImportText::tr("files often hold secrets; those without may go into a patch"));
}

constexpr std::array kMachineTakers {
    Taker<MachineSettings> {u"hostname",
        [](const ForeignValue &value, MachineSettings &target) {
            target.machine.name = value.value().text();
        }},
    Taker<MachineSettings> {u"ipAddress", takeFirstAddress},
    Taker<MachineSettings> {u"controlPlane",
        [](const ForeignValue &value, MachineSettings &target) {
            target.machine.role
                = value.value().toBool() ? MachineRole::ControlPlane : MachineRole::Worker;
        }},
    Taker<MachineSettings> {u"nodeLabels",
        [](const ForeignValue &value, MachineSettings &target) {
            target.machine.labels.insert(ownTexts(value.value()));
        }},
    Taker<MachineSettings> {u"nodeTaints",
        [](const ForeignValue &value, MachineSettings &target) {
            target.machine.taints.insert(ownTexts(value.value()));
        }},
    Taker<MachineSettings> {u"kernelModules", takeModules},
    Taker<MachineSettings> {u"certSANs", takeNames},
    Taker<MachineSettings> {u"patches", takePatches},
    Taker<MachineSettings> {u"nameservers", takeNameservers},
    Taker<MachineSettings> {u"networkInterfaces", keepInterfaces},
    Taker<MachineSettings> {u"schematic", takeExtensions},
    Taker<MachineSettings> {u"installDisk", leaveDisk},
    Taker<MachineSettings> {u"installDiskSelector", leaveDisk},
    Taker<MachineSettings> {u"machineDisks", leaveDisk},
    Taker<MachineSettings> {u"machineFiles", leaveFiles},
    Taker<MachineSettings> {u"ignoreHostname", ignore<MachineSettings>},
    Taker<MachineSettings> {u"machineSpec", ignore<MachineSettings>},
    Taker<MachineSettings> {u"talosImageURL", ignore<MachineSettings>},
    Taker<MachineSettings> {u"disableSearchDomain", ignore<MachineSettings>},
};

// --- The cluster --------------------------------------------------------------------------------

struct ClusterTarget
{
    const QList<ForeignFile> *files = nullptr;
    MachineSettings all; ///< said of every machine
    MachineSettings controlPlanes;
    MachineSettings workers;
    QString talos;
    QString kubernetes;
};

template <Cidr ClusterSettings::*Member>
void takeSubnet(const ForeignValue &value, ClusterTarget &)
{
    const QStringList subnets = listOf(value.value());
    const auto first = Cidr::parse(subnets.value(0));
    if (first) {
        value.found().castle.cluster.*Member = *first;
    }
    if (!first || subnets.size() > 1) {
        value.leave(ImportText::tr("a castle has one such network, the first"));
    }
}

void takeNetwork(const ForeignValue &value, ClusterTarget &)
{
    const YamlValue *name = value.value().find(u"name");
    if (name && name->text() != u"flannel") {
        value.found().castle.cluster.cni = Cni::None;
        if (name->text() != u"none") {
            value.leave(
                ImportText::tr("the castle brings no pod network; have Flux install yours"));
        }
    }
}

void takeWorkloads(const ForeignValue &value, ClusterTarget &)
{
    value.found().castle.cluster.workloadsOnControlPlanes = value.value().toBool();
}

constexpr std::array kClusterTakers {
    Taker<ClusterTarget> {u"clusterName",
        [](const ForeignValue &value, ClusterTarget &) {
            value.found().castle.name = castleNameOf(value.value().text());
        }},
    Taker<ClusterTarget> {u"talosVersion",
        [](const ForeignValue &value, ClusterTarget &target) {
            target.talos = value.value().text();
        }},
    Taker<ClusterTarget> {u"kubernetesVersion",
        [](const ForeignValue &value, ClusterTarget &target) {
            target.kubernetes = value.value().text();
        }},
    Taker<ClusterTarget> {u"endpoint",
        [](const ForeignValue &value, ClusterTarget &) {
            takeEndpoint(value, value.value().text());
        }},
    Taker<ClusterTarget> {u"domain",
        [](const ForeignValue &value, ClusterTarget &) {
            value.found().castle.cluster.dnsDomain = value.value().text();
        }},
    Taker<ClusterTarget> {u"allowSchedulingOnMasters", takeWorkloads},
    Taker<ClusterTarget> {u"allowSchedulingOnControlPlanes", takeWorkloads},
    Taker<ClusterTarget> {u"clusterPodNets", takeSubnet<&ClusterSettings::podSubnet>},
    Taker<ClusterTarget> {u"clusterSvcNets", takeSubnet<&ClusterSettings::serviceSubnet>},
    Taker<ClusterTarget> {u"cniConfig", takeNetwork},
    Taker<ClusterTarget> {u"additionalMachineCertSans",
        [](const ForeignValue &value, ClusterTarget &target) { takeNames(value, target.all); }},
    Taker<ClusterTarget> {u"additionalApiServerCertSans",
        [](const ForeignValue &value, ClusterTarget &target) {
            target.controlPlanes.machine.patches.append(
                patchAt({u"cluster"_s, u"apiServer"_s, u"certSANs"_s}, value.value()));
        }},
    Taker<ClusterTarget> {u"patches",
        [](const ForeignValue &value, ClusterTarget &target) { takePatches(value, target.all); }},
    Taker<ClusterTarget> {u"controlPlane",
        [](const ForeignValue &value, ClusterTarget &target) {
            takeAll<MachineSettings>(value, kMachineTakers, target.controlPlanes);
        }},
    Taker<ClusterTarget> {u"worker",
        [](const ForeignValue &value, ClusterTarget &target) {
            takeAll<MachineSettings>(value, kMachineTakers, target.workers);
        }},
    Taker<ClusterTarget> {u"nodes", ignore<ClusterTarget>}, // after all that is said of several
    Taker<ClusterTarget> {u"imageFactory", ignore<ClusterTarget>},
};

/// What is said of one machine goes over what is said of its role.
void takeMachine(const ForeignValue &value, const ClusterTarget &target)
{
    MachineSettings settings;
    settings.files = target.files;
    takeAll<MachineSettings>(value, kMachineTakers, settings);
    takeInterfaces(settings.interfaces, settings.machine);
    FoundMachine &own = settings.machine;
    takeLinks(target.all.links
            + (own.role == MachineRole::ControlPlane ? target.controlPlanes : target.workers).links
            + settings.links,
        value,
        own);
    FoundMachine &machine = value.found().machineAt(own.address, own.name);
    const MachineSettings &ofRole
        = own.role == MachineRole::ControlPlane ? target.controlPlanes : target.workers;
    machine.network = own.network;
    machine.role = own.role.value_or(MachineRole::Worker);
    machine.labels = ofRole.machine.labels;
    machine.labels.insert(own.labels);
    machine.taints = ofRole.machine.taints;
    machine.taints.insert(own.taints);
    machine.patches = target.all.machine.patches + ofRole.machine.patches + own.patches;
}

} // namespace

bool isTalhelperConfig(const YamlValue &document)
{
    return document.find(u"clusterName") && document.find(u"nodes")
        && document.find(u"nodes")->isSequence();
}

void readTalhelperConfig(const YamlValue &document,
    const QString &fileName,
    const QList<ForeignFile> &others,
    FoundCluster &found)
{
    const ForeignValue config(document, fileName, found);
    ClusterTarget target;
    target.files = target.all.files = target.controlPlanes.files = target.workers.files = &others;
    takeAll<ClusterTarget>(config, kClusterTakers, target);
    for (const MachineSettings *role : {&target.controlPlanes, &target.workers}) {
        for (const ForeignValue &interface : role->interfaces) {
            interface.leave(ImportText::tr("is said of several machines; say it of each"));
        }
    }
    takeVersions(found, fileName, target.talos, target.kubernetes, kNewestContract);
    for (const YamlValue::Entry &entry : document.entries()) {
        const ForeignValue machines = config.child(entry);
        for (qsizetype i = 0; entry.key == u"nodes" && i < entry.value.items().size(); ++i) {
            takeMachine(machines.item(i), target);
        }
    }
}

} // namespace castello
