// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/configfacts.h"

#include "model/import/talos/linkfacts.h"
#include "model/providers/proxmox/talosimage.h"
#include "model/validate/patchsecrets.h"
#include "model/versions/extensions.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Config = QList<ConfigPart>;

constexpr ConfigPlace kTaintsPlace {u"machine.nodeTaints", u"KubeNodeConfig", u"taints"};
constexpr auto kControlPlaneTaint = "node-role.kubernetes.io/control-plane"_L1;

QList<ForeignValue> allSaid(const Config &config, const ConfigPlace &place)
{
    QList<ForeignValue> said;
    for (const ConfigPart &part : config) {
        const QString kind = textAt(part.value, u"kind");
        const bool isThere
            = kind.isEmpty() ? below(part.value, place.main) != nullptr : kind == place.kind;
        const ForeignValue value
            = isThere ? part[kind.isEmpty() ? place.main : place.member] : ForeignValue();
        if (value[u"$patch"].text() == u"delete") {
            said.clear();
        } else if (value.isSaid()) {
            said.append(value);
        }
    }
    return said;
}

QList<ForeignValue> allItems(const Config &config, const ConfigPlace &place)
{
    QList<ForeignValue> items;
    for (const ForeignValue &list : allSaid(config, place)) {
        items += list.items();
    }
    return items;
}

bool isClear(const YamlValue &value)
{
    return value.isScalar() && !value.text().contains(kWasEncrypted)
        && whyUnresolved(value.text()).isEmpty() && !isSecretText(value.text());
}

/// What is not in clear is told with the patches.
QMap<QString, QString> clearTexts(const Config &config, const ConfigPlace &place)
{
    QMap<QString, QString> texts;
    for (const ForeignValue &mapping : allSaid(config, place)) {
        for (const YamlValue::Entry &entry : mapping.value.entries()) {
            if (isClear(entry.value) && isClear(entry.key)
                && !isSecretKey(entry.key, mapping.value, {})) {
                texts.insert(entry.key, entry.value.text());
            } else {
                texts.remove(entry.key);
            }
        }
    }
    return texts;
}

/// `ghcr.io/siderolabs/kubelet:v1.36.2@sha256:…`: what follows the name.
QString tagOf(const QString &image)
{
    const QString name = image.section(u'@', 0, 0).section(u'/', -1);
    return name.contains(u':')           ? name.section(u':', -1)
        : whyUnresolved(image).isEmpty() ? QString()
                                         : image;
}

void takeVersions(FoundMachine &machine, FoundCluster &found)
{
    const Config &config = machine.config;
    const ForeignValue installer = lastSaid(
        config, {u"machine.install.image", u"UnattendedInstallConfig", u"installer.image"});
    found.tell(Fact::Talos, installer, tagOf(installer.text()));
    takeSchematicId(installer, installer.text().section(u'/', -1).section(u':', 0, 0), found);
    for (const ForeignValue &extension : allItems(config, {u"machine.install.extensions"})) {
        takeExtension(
            extension[u"image"], machine.image ? *machine.image : machine.image.emplace(), found);
    }
    machine.hasSecureBoot
        = machine.hasSecureBoot || installer.text().contains(u"installer-secureboot/");
    static const QRegularExpression ofFactory(
        uR"(\A([^/]+)/(?:\w+-)?installer[\w-]*/[0-9a-f]{64}[:@])"_s);
    if (const QString server = ofFactory.match(installer.text()).captured(1);
        !server.isEmpty() && server != u"factory.talos.dev") {
        found.tell(Fact::ImageFactory, installer, u"https://"_s + server);
    }
    static const QRegularExpression usualInstaller(
        uR"(siderolabs/installer[:@]|/[0-9a-f]{64}[:@])"_s);
    if (installer.isSaid() && whyUnresolved(installer.text()).isEmpty()
        && !usualInstaller.match(installer.text()).hasMatch()) {
        found.leaveOut(installer,
            ImportText::tr("custom installer images are not imported; Castello uses installers "
                           "from the Image Factory"));
    }
    for (const ConfigPlace &place :
        {ConfigPlace {u"cluster.apiServer.image", u"KubeAPIServerConfig", u"image"},
            ConfigPlace {u"machine.kubelet.image", u"KubeletConfig", u"image"}}) {
        const ForeignValue image = lastSaid(config, place);
        found.tell(Fact::Kubernetes, image, tagOf(image.text()));
    }
}

void takeSubnet(const ForeignValue &list, Fact fact, FoundCluster &found)
{
    const QList<ForeignValue> subnets = list.items();
    found.tell(fact, subnets.value(0));
    if (subnets.size() > 1 && subnets.at(1).text().contains(u':')) {
        found.tell(
            fact == Fact::PodSubnet ? Fact::PodSubnetIpv6 : Fact::ServiceSubnetIpv6, subnets.at(1));
    } else if (subnets.size() > 1) {
        found.leaveOut(subnets.at(1),
            ImportText::tr(
                "to use both IPv4 and IPv6, set cluster.dualStack and the network's ipv6 key"));
    }
}

bool hasWhole(const Config &config, QStringView kind)
{
    return std::ranges::any_of(config, [kind](const ConfigPart &part) {
        return part.isOfWholeConfig && textAt(part.value, u"kind") == kind;
    });
}

void takePodNetwork(const Config &config, FoundCluster &found)
{
    static const QRegularExpression ownInstaller(
        uR"(helm install cilium [^\n]* --version (\d+\.\d+\.\d+) --namespace kube-system --values /chart/)"_s);
    found.tell(Fact::Cni, lastSaid(config, {u"cluster.network.cni.name"}));
    const bool hasFlannel = std::ranges::any_of(config, [](const ConfigPart &part) {
        return textAt(part.value, u"kind") == u"KubeFlannelCNIConfig" && !part[u"$patch"].isSaid();
    });
    const ForeignValue deleted = lastSaid(config, {u"-", u"KubeFlannelCNIConfig", u"$patch"});
    if (deleted.isSaid() || (hasWhole(config, u"KubeAPIServerConfig") && !hasFlannel)) {
        found.tell(Fact::Cni, deleted.isSaid() ? deleted : config.first(), u"none"_s);
    }
    const ForeignValue isOff = lastSaid(config, {u"cluster.proxy.disabled"});
    const ForeignValue isOn = lastSaid(config, {u"-", u"KubeProxyConfig", u"enabled"});
    if (isOff.isTrue() || isOn.text() == u"false") {
        found.tell(Fact::NoKubeProxy, isOff.isTrue() ? isOff : isOn, u"true"_s);
    }
    QList<ForeignValue> manifests
        = allSaid(config, {u"-", u"KubeInlineManifestConfig", u"manifest"});
    for (const ForeignValue &manifest : allItems(config, {u"cluster.inlineManifests"})) {
        manifests.append(manifest[u"contents"]);
    }
    for (const ForeignValue &manifest : std::as_const(manifests)) {
        found.tell(Fact::Cilium, manifest, ownInstaller.match(manifest.text()).captured(1));
    }
}

void takeScheduling(const Config &config, FoundCluster &found)
{
    for (const QStringView key :
        {u"cluster.allowSchedulingOnControlPlanes", u"cluster.allowSchedulingOnMasters"}) {
        if (const ForeignValue allows = lastSaid(config, {key}); allows.isTrue()) {
            found.tell(Fact::WorkloadsOnControlPlanes, allows, u"true"_s);
        }
    }
    const QList<ForeignValue> taints = allSaid(config, kTaintsPlace);
    const bool isTainted = std::ranges::any_of(taints, [](const ForeignValue &it) {
        return it.value.find(QString(kControlPlaneTaint)) != nullptr;
    });
    if (hasWhole(config, u"KubeNodeConfig") && hasWhole(config, u"KubeAPIServerConfig")
        && !isTainted) {
        found.tell(Fact::WorkloadsOnControlPlanes, config.first(), u"true"_s);
    }
}

void takeEncryption(const Config &config, bool hasSecureBoot, FoundCluster &found)
{
    const QList<ForeignValue> keys = allItems(config, {u"machine.systemDiskEncryption.state.keys"})
        + allItems(config,
            {u"machine.systemDiskEncryption.ephemeral.keys", u"VolumeConfig", u"encryption.keys"});
    for (const ForeignValue &key : keys) {
        if (key[u"nodeID"].isSaid()) {
            found.tell(Fact::DiskEncryption, key, kKeyOfMachine);
        } else if (key[u"tpm"].isSaid() && hasSecureBoot) {
            found.tell(Fact::DiskEncryption, key, kKeyOfTpm);
        } else if (key[u"kms.endpoint"].isSaid()) {
            found.tell(Fact::DiskEncryption, key[u"kms.endpoint"]);
        } else {
            found.leaveOut(key,
                ImportText::tr("Castello supports disk encryption only with nodeID, a KMS, or a "
                               "TPM with Secure Boot; see cluster.diskEncryption"));
        }
    }
}

void takeServers(FoundMachine &machine, FoundCluster &found)
{
    QList<IpAddress> dns;
    for (const ForeignValue &server : allItems(
             machine.config, {u"machine.network.nameservers", u"ResolverConfig", u"nameservers"})) {
        const QString text = found.resolved(server.value.isMapping() ? server[u"address"] : server);
        if (const auto address = IpAddress::parse(text); address && !dns.contains(*address)) {
            dns.append(*address);
        } else if (!address && !text.isEmpty()) {
            found.leaveOut(server, ImportText::tr("not a valid IP address"));
        }
    }
    machine.dns = dns.isEmpty() ? machine.dns : dns;
    for (const ForeignValue &server :
        allItems(machine.config, {u"machine.time.servers", u"TimeSyncConfig", u"ntp.servers"})) {
        machine.ntp.append(found.resolved(server));
    }
    machine.ntp.removeAll(QString());
    machine.ntp.removeDuplicates();
}

void takeVolumes(FoundMachine &machine)
{
    static const QRegularExpression size(uR"(disk\.size >= (\d{1,8})u \* MiB)"_s);
    for (const ConfigPart &part : std::as_const(machine.config)) {
        if (textAt(part.value, u"kind") == u"UserVolumeConfig"
            && part[u"volumeType"].text() != u"directory") {
            const QString selector = part[u"provisioning.diskSelector.match"].text();
            if (selector != u"system_disk") {
                machine.volumes.insert(part[u"name"].text(),
                    Mebibytes {size.match(selector).captured(1).toLongLong()});
            }
        }
    }
    for (const ForeignValue &disk : allItems(machine.config, {u"machine.disks"})) {
        const QString path = disk[u"partitions"].items().value(0)[u"mountpoint"].text();
        machine.volumes.insert(baseNameOf(path), {});
    }
}

void takeNodeSettings(FoundMachine &machine, FoundCluster &found)
{
    const Config &config = machine.config;
    machine.labels = clearTexts(config, {u"machine.nodeLabels", u"KubeNodeConfig", u"labels"});
    machine.labels.removeIf([](auto label) {
        return label.key().startsWith("node-role.kubernetes.io/"_L1)
            || label.key() == "node.kubernetes.io/exclude-from-external-load-balancers"_L1;
    });
    machine.taints = clearTexts(config, kTaintsPlace);
    for (const ForeignValue &taints : allSaid(config, kTaintsPlace)) {
        for (const YamlValue::Entry &taint : taints.value.entries()) {
            if (taint.value.isScalar() && !machine.taints.contains(taint.key)) {
                found.leaveOut(taints,
                    ImportText::tr(
                        "a taint is encrypted or unresolved; add it to the group by hand"));
            }
        }
    }
    machine.taints.remove(kControlPlaneTaint);
    machine.sysctls = clearTexts(config, {u"machine.sysctls", u"SysctlConfig", u"params"});
    QList<ForeignValue> modules = allItems(config, {u"machine.kernel.modules"});
    std::ranges::copy_if(config, std::back_inserter(modules), [](const ConfigPart &part) {
        return textAt(part.value, u"kind") == u"KernelModuleConfig";
    });
    for (const ForeignValue &module : std::as_const(modules)) {
        if (!module[u"parameters"].isSaid() && isClear(module[u"name"].value)) {
            machine.kernelModules.append(module[u"name"].text());
        }
    }
    machine.kernelModules.removeAll(QString());
    machine.kernelModules.removeDuplicates();
}

} // namespace

ForeignValue lastSaid(const QList<ConfigPart> &config, const ConfigPlace &place)
{
    const QList<ForeignValue> said = allSaid(config, place);
    return said.isEmpty() ? ForeignValue() : said.last();
}

std::optional<MachineRole> roleOfType(const QString &type)
{
    if (type == u"controlplane" || type == u"control-plane" || type == u"init") {
        return MachineRole::ControlPlane;
    }
    return type == u"worker" || type == u"join" ? std::optional(MachineRole::Worker) : std::nullopt;
}

void takeConfigFacts(FoundMachine &machine, FoundCluster &found)
{
    const Config &config = machine.config;
    found.tell(Fact::Name, lastSaid(config, kClusterNamePlace));
    found.tell(Fact::Endpoint,
        lastSaid(config, {u"cluster.controlPlane.endpoint", u"KubeClusterConfig", u"endpoint"}));
    found.tell(Fact::DnsDomain,
        lastSaid(config, {u"cluster.network.dnsDomain", u"KubeNetworkConfig", u"dnsDomain"}));
    takeSubnet(
        lastSaid(config, {u"cluster.network.podSubnets", u"KubeNetworkConfig", u"podSubnets"}),
        Fact::PodSubnet,
        found);
    takeSubnet(lastSaid(config,
                   {u"cluster.network.serviceSubnets", u"KubeNetworkConfig", u"serviceSubnets"}),
        Fact::ServiceSubnet,
        found);
    takeVersions(machine, found);
    takePodNetwork(config, found);
    takeScheduling(config, found);
    takeEncryption(config, machine.hasSecureBoot, found);

    if (const auto role = roleOfType(found.resolved(lastSaid(config, kRolePlace)))) {
        machine.role = role;
    }
    if (const QString name = found.resolved(lastSaid(config, kHostnamePlace)); !name.isEmpty()) {
        machine.name = name;
    }
    takeLinkFacts(machine, found);
    takeServers(machine, found);
    takeVolumes(machine);
    takeNodeSettings(machine, found);
}

void takeExtension(const ForeignValue &extension, FoundImage &image, FoundCluster &found)
{
    static const QRegularExpression form(
        uR"(\A(?:(?:ghcr\.io/)?siderolabs/)?[a-z0-9][a-z0-9.-]*(?:[:@]\S+)?\z)"_s);
    const QString name = officialExtensionName(extension.text());
    if (name == u"siderolabs/iscsi-tools") {
        found.tell(Fact::Longhorn, extension, u"iscsi-tools"_s);
    } else if (!form.match(extension.text()).hasMatch()) {
        found.leaveOut(extension, ImportText::tr("not an official Talos extension"));
    } else if (name != u"siderolabs/qemu-guest-agent" && !image.extensions.contains(name)) {
        image.extensions.append(name);
        image.extensions.sort();
    }
}

void takeSchematic(const ForeignValue &schematic, FoundImage &image, FoundCluster &found)
{
    for (const ForeignValue &extension :
        schematic[u"customization.systemExtensions.officialExtensions"].items()) {
        takeExtension(extension, image, found);
    }
    for (const ForeignValue &argument : schematic[u"customization.extraKernelArgs"].items()) {
        if (!isClear(argument.value)) {
            found.leaveOut(argument,
                ImportText::tr("the kernel argument is encrypted, unresolved or a secret"));
            continue;
        }
        image.kernelArgs += argument.text().split(u' ', Qt::SkipEmptyParts);
    }
    image.kernelArgs.removeDuplicates();
    if (schematic[u"overlay"].isSaid()) {
        found.leaveOut(schematic[u"overlay"],
            ImportText::tr("Castello does not include this setting in the Talos image"));
    }
}

void takeSchematicId(const ForeignValue &value, const QString &id, FoundCluster &found)
{
    static const QString bare = schematicId(Schematic());
    static const QString plain = schematicId(proxmoxSchematic(Castle()));
    static const QString withLonghorn = [] {
        Castle castle;
        castle.components.longhorn = Longhorn {};
        return schematicId(proxmoxSchematic(castle));
    }();
    if (id == withLonghorn) {
        found.tell(Fact::Longhorn, value, u"iscsi-tools"_s);
    } else if (id.size() == plain.size() && id != plain && id != bare) {
        found.report.leaveOut({value.place.source},
            u"schematic %1…"_s.arg(id.first(12)),
            ImportText::tr("this schematic may include extensions that are missing from the "
                           "castle's Talos image"));
    }
}

void tellOfSecrets(const SourcePlace &place, FoundCluster &found)
{
    found.report.leaveOut(place,
        u"secrets"_s,
        ImportText::tr("without the cluster's secrets, a deploy creates a different cluster; "
                       "import them with the command “secrets import”"));
}

} // namespace castello
