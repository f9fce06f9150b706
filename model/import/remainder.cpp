// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/remainder.h"

#include "model/generate/talos/talosdocument.h"
#include "model/import/talosparts.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Of the main document: secrets, what the castle says itself, and what the old hardware was.
constexpr std::array kNotInPatches {
    QStringView(u"version"),
    QStringView(u"persist"),
    QStringView(u"machine.type"),
    QStringView(u"machine.token"),
    QStringView(u"machine.ca"),
    QStringView(u"machine.acceptedCAs"),
    QStringView(u"machine.install"),
    QStringView(u"machine.network.hostname"),
    QStringView(u"machine.network.interfaces"),
    QStringView(u"machine.network.nameservers"),
    QStringView(u"machine.time.servers"),
    QStringView(u"machine.nodeLabels"),
    QStringView(u"machine.nodeTaints"),
    QStringView(u"machine.kubelet.nodeIP"),
    QStringView(u"machine.features.rbac"), // always on, and refused beside newer documents
    QStringView(u"machine.features.stableHostname"),
    QStringView(u"machine.features.apidCheckExtKeyUsage"),
    QStringView(u"cluster.id"),
    QStringView(u"cluster.secret"),
    QStringView(u"cluster.token"),
    QStringView(u"cluster.secretboxEncryptionSecret"),
    QStringView(u"cluster.aescbcEncryptionSecret"),
    QStringView(u"cluster.ca"),
    QStringView(u"cluster.acceptedCAs"),
    QStringView(u"cluster.aggregatorCA"),
    QStringView(u"cluster.serviceAccount"),
    QStringView(u"cluster.etcd.ca"),
    QStringView(u"cluster.etcd.advertisedSubnets"),
    QStringView(u"cluster.clusterName"),
    QStringView(u"cluster.controlPlane.endpoint"),
    QStringView(u"cluster.apiServer.disablePodSecurityPolicy"),
    QStringView(u"cluster.network"),
    QStringView(u"cluster.proxy.disabled"),
    QStringView(u"cluster.allowSchedulingOnControlPlanes"),
};

constexpr std::array kKindsNotInPatches {
    QStringView(u"HostnameConfig"),
    QStringView(u"LinkAliasConfig"),
    QStringView(u"LinkConfig"),
    QStringView(u"Layer2VIPConfig"),
    QStringView(u"DHCPv4Config"),
    QStringView(u"ResolverConfig"),
    QStringView(u"TimeSyncConfig"),
    QStringView(u"UnattendedInstallConfig"),
    QStringView(u"DiscoveryIdentityConfig"),
    QStringView(u"KubeClusterConfig"),
    QStringView(u"KubeNetworkConfig"),
    QStringView(u"KubeNodeConfig"),
    QStringView(u"KubeAPIServerCAConfig"),
    QStringView(u"KubeAggregatorCAConfig"),
    QStringView(u"KubeEtcdEncryptionConfig"),
    QStringView(u"KubeServiceAccountConfig"),
};

/// What belongs to the old hardware: a VM has the disks and cards that the castle gives it.
constexpr std::array kHardwareKinds {
    QStringView(u"BondConfig"),
    QStringView(u"BridgeConfig"),
    QStringView(u"EthernetConfig"),
    QStringView(u"ExistingVolumeConfig"),
    QStringView(u"RawVolumeConfig"),
    QStringView(u"SwapVolumeConfig"),
    QStringView(u"UserVolumeConfig"),
    QStringView(u"VLANConfig"),
};

/// They name a card; Talos says nothing where there is none of that name.
constexpr auto kKindsOfCards = std::to_array<QStringView>(
    {u"DHCPv4Config", u"DHCPv6Config", u"Layer2VIPConfig", u"LinkAliasConfig", u"LinkConfig"});

YamlValue without(const YamlValue &document, QStringView path)
{
    return withoutYamlValue(document, path.toString().split(u'.')).value_or(document);
}

/// Images of another version are the same: the castle has versions of its own.
bool isSameImage(const QString &key, const YamlValue &a, const YamlValue &b)
{
    return key == u"image" && a.text().section(u':', 0, -2) == b.text().section(u':', 0, -2);
}

/// What `value` says and `usual` does not; null when that is nothing.
YamlValue beyond(const YamlValue &value, const YamlValue &usual)
{
    if (value == usual || value.isNull()) {
        return {};
    }
    if (value.isMapping()) {
        YamlValue rest = YamlValue::mapping();
        for (const YamlValue::Entry &entry : value.entries()) {
            const YamlValue *other = usual.find(entry.key);
            if (other && isSameImage(entry.key, entry.value, *other)) {
                continue;
            }
            if (YamlValue own = beyond(entry.value, other ? *other : YamlValue()); !own.isNull()) {
                rest.insert(entry.key, std::move(own));
            }
        }
        return rest.entries().isEmpty() ? YamlValue() : rest;
    }
    if (value.isSequence()) {
        YamlValue rest = YamlValue::sequence();
        for (const YamlValue &item : value.items()) {
            if (!usual.items().contains(item)) {
                rest.append(item);
            }
        }
        return rest.items().isEmpty() ? YamlValue() : rest;
    }
    return value;
}

const YamlValue *sameDocument(const QList<YamlValue> &documents, const YamlValue &wanted)
{
    const auto it = std::ranges::find_if(documents, [&wanted](const YamlValue &other) {
        return textAt(other, u"kind") == textAt(wanted, u"kind")
            && textAt(other, u"name") == textAt(wanted, u"name");
    });
    return it == documents.end() ? nullptr : &*it;
}

/// `machine.kubelet` and `cluster.apiServer` apart.
QList<TalosPatch> apart(const YamlValue &rest)
{
    QList<TalosPatch> patches;
    for (const YamlValue::Entry &section : rest.entries()) {
        for (const YamlValue::Entry &entry : section.value.entries()) {
            patches.append(patchAt({section.key, entry.key}, entry.value));
        }
        if (!section.value.isMapping()) {
            patches.append(patchAt({section.key}, section.value));
        }
    }
    return patches;
}

void leaveHardware(const YamlValue &value, const QString &subject, const ForeignValue &file)
{
    ForeignValue(value, file.fileName(), file.found(), subject)
        .leave(ImportText::tr("belongs to the old hardware; the castle says disks and networks"));
}

/// What people take out on purpose comes back with Castello's config, unless a patch says so.
QList<TalosPatch> removalsOf(const YamlValue &document, const YamlValue &usual)
{
    QList<TalosPatch> patches;
    for (const QString &member : {u"admissionControl"_s, u"auditPolicy"_s}) {
        if (usual.find(u"cluster", u"apiServer", member)
            && !document.find(u"cluster", u"apiServer", member)) {
            patches.append(patchAt({u"cluster"_s, u"apiServer"_s, member},
                YamlValue::mapping({{u"$patch"_s, u"delete"_s}})));
        }
    }
    return patches;
}

/// A system volume without the disk that it was on.
YamlValue withoutDisk(const YamlValue &volume, const ForeignValue &file)
{
    if (!below(volume, u"provisioning.diskSelector")) {
        return volume;
    }
    leaveHardware(volume, u"VolumeConfig "_s + textAt(volume, u"name"), file);
    return without(volume, u"provisioning.diskSelector");
}

} // namespace

QList<TalosPatch> patchesBeyond(
    const QList<YamlValue> &documents, const QList<YamlValue> &usual, const ForeignValue &file)
{
    QList<TalosPatch> patches;
    for (const YamlValue &document : documents) {
        const QString kind = textAt(document, u"kind");
        const YamlValue *other = sameDocument(usual, document);
        if (std::ranges::contains(kKindsNotInPatches, QStringView(kind))) {
            continue;
        }
        if (std::ranges::contains(kHardwareKinds, QStringView(kind))) {
            leaveHardware(document, kind + u' ' + textAt(document, u"name"), file);
            continue;
        }
        if (!kind.isEmpty()) {
            const YamlValue own = kind == u"VolumeConfig" ? withoutDisk(document, file) : document;
            if (!beyond(own, other ? *other : talosDocument(kind, textAt(document, u"name")))
                    .isNull()) {
                patches.append({{own}, {}});
            }
            continue;
        }
        YamlValue own = document;
        for (const QStringView path : kNotInPatches) {
            own = without(own, path);
        }
        if (const YamlValue *disks = below(own, u"machine.disks")) {
            leaveHardware(*disks, u"machine.disks"_s, file);
            own = without(own, u"machine.disks");
        }
        if (const YamlValue *arguments = below(document, u"machine.install.extraKernelArgs");
            arguments && !arguments->items().isEmpty()) {
            ForeignValue(
                *arguments, file.fileName(), file.found(), u"machine.install.extraKernelArgs"_s)
                .leave(ImportText::tr("kernel arguments are not built into the image of a castle"));
        }
        patches += apart(beyond(own, other ? *other : YamlValue()));
        patches += removalsOf(document, other ? *other : YamlValue());
    }
    return patches;
}

QList<TalosPatch> withoutOldHardware(const QList<YamlValue> &documents, const ForeignValue &file)
{
    QList<TalosPatch> patches;
    for (const YamlValue &document : documents) {
        const QString kind = textAt(document, u"kind");
        if (std::ranges::contains(kHardwareKinds, QStringView(kind))
            || std::ranges::contains(kKindsOfCards, QStringView(kind))) {
            leaveHardware(document, kind + u' ' + textAt(document, u"name"), file);
            continue;
        }
        YamlValue own = kind == u"VolumeConfig" ? withoutDisk(document, file) : document;
        for (const QString &path : {u"machine.install"_s,
                 u"machine.disks"_s,
                 u"machine.network.interfaces"_s,
                 u"machine.network.hostname"_s}) {
            if (const YamlValue *value = kind.isEmpty() ? below(own, path) : nullptr) {
                leaveHardware(*value, path, file);
                own = without(own, path);
            }
        }
        if (YamlValue rest = beyond(own, talosDocument(kind, textAt(document, u"name")));
            !rest.isNull()) {
            patches.append({{kind.isEmpty() ? rest : own}, {}});
        }
    }
    return patches;
}

} // namespace castello
