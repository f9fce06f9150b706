// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/assembly/remainder.h"

#include "model/generate/talos/talosdocument.h"
#include "model/generate/talos/talospatch.h"
#include "model/import/assembly/configdifference.h"
#include "model/import/assembly/secretsieve.h"
#include "model/import/talos/configfacts.h"
#include "model/yaml/yamlpath.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

enum class Fate {
    Said, ///< in the castle's own words, or told by who read it
    Identity, ///< the cluster's keys
    Hardware,
    OwnWay, ///< the castle says it in a way of its own
    Image,
};

/// What is in no patch; without a path, the whole document.
struct Withheld
{
    QStringView kind;
    QStringView path;
    Fate fate;
};

constexpr auto kWithheld = std::to_array<Withheld>({
    {{}, u"version", Fate::Said},
    {{}, u"persist", Fate::Said},
    {{}, u"machine.type", Fate::Said},
    {{}, u"machine.token", Fate::Identity},
    {{}, u"machine.ca", Fate::Identity},
    {{}, u"machine.acceptedCAs", Fate::Identity},
    {{}, u"machine.install.disk", Fate::Hardware},
    {{}, u"machine.install.diskSelector", Fate::Hardware},
    {{}, u"machine.install.extraKernelArgs", Fate::Image},
    {{}, u"machine.install", Fate::Said},
    {{}, u"machine.disks", Fate::Hardware},
    {{}, u"machine.systemDiskEncryption", Fate::Said},
    {{}, u"machine.network.hostname", Fate::Said},
    {{}, u"machine.network.interfaces", Fate::Said},
    {{}, u"machine.network.nameservers", Fate::Said},
    {{}, u"machine.time.servers", Fate::Said},
    {{}, u"machine.nodeTaints", Fate::Said},
    {{}, u"machine.kubelet.nodeIP", Fate::OwnWay},
    {{}, u"machine.features.rbac", Fate::Said}, // always on, and refused beside newer documents
    {{}, u"machine.features.stableHostname", Fate::Said},
    {{}, u"machine.features.apidCheckExtKeyUsage", Fate::Said},
    {{}, u"cluster.id", Fate::Identity},
    {{}, u"cluster.secret", Fate::Identity},
    {{}, u"cluster.token", Fate::Identity},
    {{}, u"cluster.secretboxEncryptionSecret", Fate::Identity},
    {{}, u"cluster.aescbcEncryptionSecret", Fate::Identity},
    {{}, u"cluster.ca", Fate::Identity},
    {{}, u"cluster.acceptedCAs", Fate::Identity},
    {{}, u"cluster.aggregatorCA", Fate::Identity},
    {{}, u"cluster.serviceAccount", Fate::Identity},
    {{}, u"cluster.etcd.ca", Fate::Identity},
    {{}, u"cluster.etcd.advertisedSubnets", Fate::OwnWay},
    {{}, u"cluster.etcd.subnet", Fate::OwnWay},
    {{}, u"cluster.clusterName", Fate::Said},
    {{}, u"cluster.controlPlane.endpoint", Fate::Said},
    {{}, u"cluster.apiServer.disablePodSecurityPolicy", Fate::Said},
    {{}, u"cluster.network.cni.flannel", Fate::OwnWay},
    {{}, u"cluster.network", Fate::Said},
    {{}, u"cluster.proxy.disabled", Fate::Said},
    {{}, u"cluster.allowSchedulingOnControlPlanes", Fate::Said},
    {{}, u"cluster.allowSchedulingOnMasters", Fate::Said},
    {u"BondConfig", {}, Fate::Said},
    {u"BridgeConfig", {}, Fate::Said},
    {u"DHCPv4Config", {}, Fate::Hardware},
    {u"DHCPv6Config", {}, Fate::Hardware},
    {u"DiscoveryIdentityConfig", {}, Fate::Identity},
    {u"EthernetConfig", {}, Fate::Hardware},
    {u"ExistingVolumeConfig", {}, Fate::Hardware},
    {u"HostnameConfig", {}, Fate::Said},
    {u"KubeAPIServerCAConfig", {}, Fate::Identity},
    {u"KubeAggregatorCAConfig", {}, Fate::Identity},
    {u"KubeClusterConfig", {}, Fate::Said},
    {u"KubeEtcdEncryptionConfig", {}, Fate::Identity},
    {u"KubeNetworkConfig", u"dnsDomain", Fate::Said},
    {u"KubeNetworkConfig", u"podSubnets", Fate::Said},
    {u"KubeNetworkConfig", u"serviceSubnets", Fate::Said},
    {u"KubeNodeConfig", u"nodeIP", Fate::OwnWay},
    {u"KubeNodeConfig", u"taints", Fate::Said},
    {u"KubeServiceAccountConfig", {}, Fate::Identity},
    {u"Layer2VIPConfig", {}, Fate::Said},
    {u"LinkAliasConfig", {}, Fate::Said},
    {u"LinkConfig", {}, Fate::Said},
    {u"RawVolumeConfig", {}, Fate::Hardware},
    {u"ResolverConfig", u"nameservers", Fate::Said},
    {u"SwapVolumeConfig", {}, Fate::Hardware},
    {u"TimeSyncConfig", u"ntp.servers", Fate::Said},
    {u"UnattendedInstallConfig", u"provisioning.diskSelector", Fate::Hardware},
    {u"UnattendedInstallConfig", {}, Fate::Said},
    {u"UserVolumeConfig", {}, Fate::Hardware},
    {u"VLANConfig", {}, Fate::Said},
    {u"VolumeConfig", u"encryption", Fate::Said},
    {u"VolumeConfig", u"provisioning", Fate::Hardware},
});

const YamlValue *sameDocument(const QList<YamlValue> &documents, const YamlValue &wanted)
{
    const auto it = std::ranges::find_if(documents, [&wanted](const YamlValue &other) {
        return textAt(other, u"kind") == textAt(wanted, u"kind")
            && textAt(other, u"name") == textAt(wanted, u"name");
    });
    return it == documents.end() ? nullptr : &*it;
}

void tellFate(Fate fate, const ForeignValue &value, FoundCluster &found)
{
    switch (fate) {
    case Fate::Said:
        break;
    case Fate::Identity:
        tellOfSecrets({value.place.source}, found);
        break;
    case Fate::Hardware:
        found.leaveOut(value,
            ImportText::tr("this setting is specific to the old hardware; disks and networks are "
                           "defined in the castle file"));
        break;
    case Fate::OwnWay:
        found.leaveOut(
            value, ImportText::tr("not imported, because Castello configures this setting itself"));
        break;
    case Fate::Image:
        found.leaveOut(
            value, ImportText::tr("Castello does not include this setting in the Talos image"));
        break;
    }
}

/// Null when nothing of the document is for a patch.
YamlValue withoutWithheld(ConfigPart part, const YamlValue &usual, FoundCluster &found)
{
    const QString kind = textAt(part.value, u"kind");
    for (const Withheld &withheld : kWithheld) {
        const YamlValue *own = withheld.kind != kind ? nullptr
            : withheld.path.isEmpty()                ? &part.value
                                                     : below(part.value, withheld.path);
        if (own == nullptr) {
            continue;
        }
        const YamlValue *other = withheld.path.isEmpty() ? &usual : below(usual, withheld.path);
        if (!differenceOf(*own, other != nullptr ? *other : YamlValue()).isNull()) {
            tellFate(withheld.fate,
                withheld.path.isEmpty() ? ForeignValue(part) : part[withheld.path],
                found);
        }
        if (withheld.path.isEmpty()) {
            return {};
        }
        part.value = withoutYamlValue(part.value, withheld.path.toString().split(u'.'))
                         .value_or(YamlValue());
    }
    return part.value;
}

/// `machine.kubelet` and `cluster.apiServer` apart.
QList<YamlValue> apart(const YamlValue &rest)
{
    QList<YamlValue> patches;
    for (const YamlValue::Entry &section : rest.entries()) {
        for (const YamlValue::Entry &entry : section.value.entries()) {
            patches.append(nestedAt({section.key, entry.key}, entry.value));
        }
        if (!section.value.isMapping()) {
            patches.append(nestedAt({section.key}, section.value));
        }
    }
    return patches;
}

bool isIdentityKey(const YamlValue::Entry &entry)
{
    return entry.key == u"apiVersion" || entry.key == u"kind" || entry.key == u"name";
}

QList<YamlValue> remainderOf(
    const ConfigPart &part, const QList<YamlValue> &usual, FoundCluster &found)
{
    const YamlValue *same = sameDocument(usual, part.value);
    const YamlValue other = same != nullptr ? *same : YamlValue();
    const QString kind = textAt(part.value, u"kind");
    const YamlValue own = withoutWithheld(part, other, found);
    if (own.isNull()) {
        return {};
    }
    ForeignValue rest = part;
    rest.value = same == nullptr && !kind.isEmpty() ? withoutEmptied(own, part.value)
                                                    : differenceOf(own, other);
    if (!kind.isEmpty() && same != nullptr && !rest.value.isNull()) {
        YamlValue named = talosDocument(kind, textAt(own, u"name"));
        for (const YamlValue::Entry &entry : rest.value.entries()) {
            named.insert(entry.key, entry.value);
        }
        rest.value = named;
    }
    const YamlValue safe = siftedOfSecrets(rest, found);
    if (kind.isEmpty()) {
        return part.isOfWholeConfig ? apart(safe)
            : safe.isNull()         ? QList<YamlValue>()
                                    : QList {safe};
    }
    const bool wasOnlyAName = std::ranges::all_of(part.value.entries(), isIdentityKey);
    const bool isNamed
        = textAt(safe, u"kind") == kind && textAt(safe, u"name") == textAt(own, u"name");
    return isNamed && (wasOnlyAName || !std::ranges::all_of(safe.entries(), isIdentityKey))
        ? QList {safe}
        : QList<YamlValue>();
}

/// A field of the main document that Talos refuses beside the document which a castle has instead.
struct MovedField
{
    QStringView path;
    QStringView kind;
    QStringView member;
    bool isNegated = false;
};

constexpr auto kMovedFields = std::to_array<MovedField>({
    {u"machine.network.searchDomains", u"ResolverConfig", u"searchDomains.domains"},
    {u"machine.network.disableSearchDomain", u"ResolverConfig", u"searchDomains.disableDefault"},
    {u"machine.time.bootTimeout", u"TimeSyncConfig", u"bootTimeout"},
    {u"machine.time.disabled", u"TimeSyncConfig", u"enabled", true},
});

QList<ConfigPart> inFormOf(const QList<YamlValue> &usual, const ConfigPart &part)
{
    QList<ConfigPart> parts {part};
    for (const MovedField &field : kMovedFields) {
        const ForeignValue old = part[field.path];
        const YamlValue document
            = old.isSaid() ? talosDocument(field.kind.toString()) : YamlValue();
        if (!old.isSaid() || sameDocument(usual, document) == nullptr) {
            continue;
        }
        parts.first().value
            = withoutYamlValue(parts.first().value, field.path.toString().split(u'.'))
                  .value_or(YamlValue());
        parts.append(part);
        parts.last().value = withYamlValue(document,
            field.member.toString().split(u'.'),
            field.isNegated ? YamlValue(!old.isTrue()) : old.value)
                                 .value_or(document);
    }
    return parts;
}

/// What people take out on purpose comes back with Castello's config, unless a patch says so.
QList<YamlValue> removalsOf(const QList<ConfigPart> &config, const QList<YamlValue> &usual)
{
    QList<YamlValue> whole;
    for (const ConfigPart &part : config) {
        whole += part.isOfWholeConfig ? QList {part.value} : QList<YamlValue>();
    }
    const YamlValue *main = sameDocument(whole, {});
    if (main == nullptr) {
        return {};
    }
    const YamlValue deletion = YamlValue::mapping({{u"$patch"_s, u"delete"_s}});
    QList<YamlValue> patches;
    for (const QStringView path :
        {u"cluster.apiServer.admissionControl", u"cluster.apiServer.auditPolicy"}) {
        if (below(usual.first(), path) != nullptr && below(*main, path) == nullptr) {
            patches.append(nestedAt(path.toString().split(u'.'), deletion));
        }
    }
    for (const YamlValue &document : usual) {
        const QString kind = textAt(document, u"kind");
        if ((kind == u"KubeAdmissionControlConfig" || kind == u"KubeCoreDNSConfig"
                || kind == u"DiscoveryServiceConfig")
            && sameDocument(whole, document) == nullptr) {
            patches.append(talosDocument(kind, textAt(document, u"name")));
            patches.last().insert(u"$patch"_s, u"delete"_s);
        }
    }
    return patches;
}

} // namespace

QList<TalosPatch> patchesBeyond(
    const QList<ConfigPart> &config, QList<YamlValue> usual, FoundCluster &found)
{
    QList<TalosPatch> patches;
    const auto add = [&](const QList<YamlValue> &documents) {
        usual = patchedDocuments(std::move(usual), documents);
        for (const YamlValue &document : documents) {
            patches.append({{document}, {}});
        }
    };
    add(removalsOf(config, usual));
    for (const ConfigPart &part : config) {
        for (const ConfigPart &formed : inFormOf(usual, part)) {
            add(remainderOf(formed, usual, found));
        }
    }
    return patches;
}

} // namespace castello
