// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/tofu/tofuvariables.h"

#include "model/castle/castlegrammar.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlpath.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kOmissions = std::to_array<TofuOmission>({
    {"metadata.protected", "`prevent_destroy` of the VMs, which cannot be set by a variable"},
    {"metadata.lifetime", "not exported: OpenTofu does not destroy resources when they expire"},
    {"versions.cilium", "`talos/cilium.yaml`"},
    {"versions.flux versions.longhorn versions.metallb versions.traefik versions.certManager "
     "versions.metricsServer versions.monitoring versions.gatewayApi versions.snapshotController "
     "components apps charts sources.charts sources.fluxReleases",
        "the workloads repository. The parts that affect machines are `longhorn` in their groups "
        "and the extensions in `talos/schematic.yaml`"},
    {"cluster.extensions cluster.kernelArgs groups.*.extensions groups.*.kernelArgs",
        "`talos/schematic.yaml` and `talos/schematics/`. Running machines get a new schematic with "
        "`talosctl upgrade`"},
    {"gitops", "not exported: OpenTofu does not manage Git or Flux"},
    {"cluster.etcdSnapshotInterval", "not exported: take snapshots with `talosctl etcd snapshot`"},
    {"networks.*.dhcpRange", "not exported: keep the groups' addresses outside this range"},
    {"providers.*.credentials", "environment variables"},
    {"providers.*.authority providers.*.fingerprint", "see Certificates"},
    {"groups.*.instanceType", "not exported: it applies only to AWS"},
    {"providers.*.hosts", "not exported: each group lists the hosts that it uses"},
    {"providers.*.imageTransfer", "not exported: the hosts download the image"},
    {"secrets", "`talos/secrets.sops.yaml`, encrypted for the operators"},
    {"sources.credentials", "`talos/registries.sops.yaml`"},
});

/// What the project works out beforehand, and no castle says.
const QStringList kDerived {u"found"_s,
    u"rehearsal"_s,
    u"cluster.podTrafficNetwork"_s,
    u"groups.*.cards"_s,
    u"groups.*.diskSlots"_s,
    u"groups.*.longhorn"_s};

bool isAmong(const QStringList &path, const QStringList &patterns)
{
    return std::ranges::any_of(patterns, [&path](const QString &pattern) {
        return std::ranges::equal(
            pattern.split(u'.'), path, [](const QString &wanted, const QString &key) {
                return wanted == u"*" || wanted == key;
            });
    });
}

/// Whether people choose the keys of this mapping, which then stay as they are.
bool hasOwnKeys(const QStringList &path)
{
    static const QStringList mappings {u"networks"_s,
        u"providers"_s,
        u"groups"_s,
        u"cluster.sysctls"_s,
        u"cluster.registryMirrors"_s,
        u"sources.authorities"_s,
        u"providers.*.bridges"_s,
        u"groups.*.addresses"_s,
        u"groups.*.dataDisks"_s,
        u"groups.*.diskOptions"_s,
        u"groups.*.labels"_s,
        u"groups.*.taints"_s,
        u"groups.*.machines"_s};
    return isAmong(path, mappings);
}

QString snakeCase(QString key)
{
    static const QRegularExpression capital(u"([A-Z])"_s);
    return key.replace(capital, u"_\\1"_s).toLower();
}

QString camelCase(QString key)
{
    for (qsizetype gap = 0; (gap = key.indexOf(u'_')) >= 0;) {
        key.replace(gap, 2, key.mid(gap + 1, 1).toUpper());
    }
    return key;
}

YamlValue mappingAt(const YamlValue &parent, const QString &key)
{
    const YamlValue *found = parent.find(key);
    return found != nullptr && found->isMapping() ? *found : YamlValue::mapping();
}

/// The values of a map in HCL have one type, so the long form of a disk is split in two.
YamlValue withDiskOptionsApart(YamlValue group)
{
    const YamlValue disks = mappingAt(group, u"data_disks"_s);
    for (YamlValue::Entry disk : disks.entries()) {
        if (const YamlValue *size = disk.value.find(u"size")) {
            group = *withYamlValue(group, {u"data_disks"_s, disk.key}, *size);
            disk.value.remove(u"size");
            group = *withYamlValue(group, {u"disk_options"_s, disk.key}, disk.value);
        }
    }
    return group;
}

YamlValue withDiskOptionsJoined(YamlValue group)
{
    const YamlValue options = mappingAt(group, u"diskOptions"_s);
    group.remove(u"diskOptions");
    for (YamlValue::Entry disk : options.entries()) {
        if (const YamlValue *size = group.find(u"dataDisks", disk.key);
            size && disk.value.isMapping()) {
            disk.value.insert(u"size"_s, *size);
            group = *withYamlValue(group, {u"dataDisks"_s, disk.key}, disk.value);
        }
    }
    return group;
}

enum class Towards { Variables, Document };

/// `path` is in the document's words.
YamlValue translated(
    const YamlValue &value, const QStringList &path, Towards towards, const QStringList &dropped)
{
    const bool isExport = towards == Towards::Variables;
    if (value.isSequence() && path.endsWith("patches"_L1)) {
        YamlValue files = YamlValue::sequence();
        for (const YamlValue &file : value.items()) {
            files.append(isExport ? file.text().mid(1) : QString(u'@' + file.text()));
        }
        return files;
    }
    if (!value.isMapping()) {
        return value;
    }
    YamlValue mapping = YamlValue::mapping();
    const bool keepsKeys = hasOwnKeys(path);
    for (const YamlValue::Entry &entry : value.entries()) {
        const QString key = isExport || keepsKeys ? entry.key : camelCase(entry.key);
        const QStringList inner = path + QStringList {key};
        if (!isAmong(inner, dropped) && !entry.value.isNull()) {
            mapping.insert(isExport && !keepsKeys ? snakeCase(key) : key,
                translated(entry.value, inner, towards, dropped));
        }
    }
    if (isAmong(path, {u"groups.*"_s})) {
        return isExport ? withDiskOptionsApart(mapping) : withDiskOptionsJoined(mapping);
    }
    return mapping;
}

} // namespace

std::span<const TofuOmission> tofuOmissions()
{
    return kOmissions;
}

YamlValue tofuVariablesOf(const YamlValue &document)
{
    QStringList dropped {u"apiVersion"_s, u"kind"_s};
    for (const TofuOmission &omission : kOmissions) {
        dropped += QString::fromLatin1(omission.paths).split(u' ');
    }
    const YamlValue all = translated(document, {}, Towards::Variables, dropped);
    YamlValue variables = YamlValue::mapping();
    for (const YamlValue::Entry &section : all.entries()) {
        if (section.key == u"providers") { // a word that OpenTofu keeps for itself
            for (YamlValue::Entry provider : section.value.entries()) {
                const QString type = provider.value.find(u"type")->text();
                provider.value.remove(u"type");
                YamlValue ofType = mappingAt(variables, type);
                ofType.insert(provider.key, provider.value);
                variables.insert(type, ofType);
            }
        } else if (!section.value.entries().isEmpty()) {
            variables.insert(section.key == u"metadata" ? u"castle"_s : section.key, section.value);
        }
    }
    return variables;
}

YamlValue documentOfTofuVariables(const YamlValue &variables)
{
    YamlValue document = variables;
    document.insert(u"metadata"_s, mappingAt(variables, u"castle"_s));
    document.remove(u"castle");
    YamlValue providers = YamlValue::mapping();
    for (const ProviderKind *kind : providerKinds()) {
        const YamlValue ofType = mappingAt(variables, kind->type);
        for (const YamlValue::Entry &entry : ofType.entries()) {
            YamlValue provider = mappingAt(ofType, entry.key);
            provider.insert(u"type"_s, kind->type);
            provider.insert(u"credentials"_s, kind->type);
            providers.insert(entry.key, provider);
        }
        document.remove(kind->type);
    }
    document.insert(u"providers"_s, providers);
    document = translated(document, {}, Towards::Document, kDerived);
    document.insert(u"apiVersion"_s, grammar::kApiVersion.toString());
    document.insert(u"kind"_s, grammar::kDocumentKind.toString());
    return document;
}

} // namespace castello
