// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/schematic.h"

#include "model/generate/talos/talosdocument.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlemitter.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView kFactory("factory.talos.dev");

void insertText(YamlValue &mapping, const QString &key, const QString &text)
{
    if (!text.isEmpty()) {
        mapping.insert(key, text);
    }
}

YamlValue overlayOf(const Schematic::Overlay &overlay)
{
    YamlValue value = YamlValue::mapping({{u"image"_s, overlay.image}, {u"name"_s, overlay.name}});
    if (!overlay.options.isNull()) {
        value.insert(u"options"_s, overlay.options);
    }
    return value;
}

YamlValue metaOf(const QList<Schematic::MetaValue> &meta)
{
    YamlValue list = YamlValue::sequence();
    for (const Schematic::MetaValue &entry : meta) {
        list.append(YamlValue::mapping({{u"key"_s, entry.key}, {u"value"_s, entry.value}}));
    }
    return list;
}

YamlValue secureBootOf(const Schematic &schematic)
{
    YamlValue value = YamlValue::mapping();
    insertText(value, u"enrollKeys"_s, schematic.enrollSecureBootKeys);
    if (schematic.includeWellKnownCertificates) {
        value.insert(u"includeWellKnownCertificates"_s, true);
    }
    return value;
}

/// The ID is a hash of the text that go-yaml writes. Unlike our emitter, go-yaml does not quote
/// "-console", so such an argument is passed as a number, whose text is written verbatim.
YamlValue kernelArgsOf(const QStringList &arguments)
{
    static const QRegularExpression removal(uR"(\A-[A-Za-z][!-~]*(?<!:)\z)"_s);
    YamlValue list = YamlValue::sequence();
    for (const QString &argument : arguments) {
        list.append(removal.match(argument).hasMatch()
                ? YamlValue::number(YamlValue::Kind::Float, argument)
                : YamlValue(argument));
    }
    return list;
}

YamlValue customizationOf(const Schematic &schematic)
{
    YamlValue value = YamlValue::mapping();
    insertText(value, u"embeddedMachineConfiguration"_s, schematic.embeddedMachineConfiguration);
    if (!schematic.extraKernelArgs.isEmpty()) {
        value.insert(u"extraKernelArgs"_s, kernelArgsOf(schematic.extraKernelArgs));
    }
    if (!schematic.meta.isEmpty()) {
        value.insert(u"meta"_s, metaOf(schematic.meta));
    }
    if (!schematic.officialExtensions.isEmpty()) {
        QStringList sorted = schematic.officialExtensions;
        sorted.sort();
        value.insert(u"systemExtensions"_s,
            YamlValue::mapping({{u"officialExtensions"_s, textSequence(sorted)}}));
    }
    insertText(value, u"bootloader"_s, schematic.bootloader);
    if (!schematic.enrollSecureBootKeys.isEmpty() || schematic.includeWellKnownCertificates) {
        value.insert(u"secureboot"_s, secureBootOf(schematic));
    }
    if (schematic.sectorSize > 0) {
        value.insert(u"diskImage"_s, YamlValue::mapping({{u"sectorSize"_s, schematic.sectorSize}}));
    }
    return value;
}

} // namespace

QStringList componentExtensions(const Castle &castle)
{
    return castle.components.longhorn
        ? QStringList {u"siderolabs/iscsi-tools"_s, u"siderolabs/util-linux-tools"_s}
        : QStringList();
}

Schematic schematicOf(const Castle &castle, const TalosPlatform &platform, const QString &group)
{
    Schematic schematic;
    schematic.officialExtensions
        = platform.extensions + componentExtensions(castle) + castle.cluster.extensions;
    schematic.extraKernelArgs = castle.cluster.kernelArgs;
    if (const Group *own = castle.findGroup(group)) {
        schematic.officialExtensions += own->extensions;
        schematic.extraKernelArgs += own->kernelArgs;
    }
    schematic.officialExtensions.sort();
    schematic.officialExtensions.removeDuplicates();
    return schematic;
}

Schematic schematicOf(const Castle &castle, const Machine &machine)
{
    return schematicOf(castle, kindAt(castle, machine.host).platform, machine.groupKey);
}

bool hasCustomImage(const Castle &castle, const QString &group)
{
    const auto isCustom = [](const auto &owner) {
        return !owner.extensions.isEmpty() || !owner.kernelArgs.isEmpty();
    };
    const Group *own = castle.findGroup(group);
    return isCustom(castle.cluster) || (own != nullptr && isCustom(*own));
}

QString imageOwner(const Castle &castle, const QString &group)
{
    const auto imageOf = [&castle](const QString &key) {
        const Group *own = castle.findGroup(key);
        return std::pair(schematicOf(castle, kindsOf(castle).first()->platform, key),
            own != nullptr && own->hasSecureBoot);
    };
    const auto image = imageOf(group);
    if (image == imageOf({})) {
        return {};
    }
    return std::ranges::find_if(castle.groups, [&](const Group &other) {
        return imageOf(other.key) == image;
    })->key;
}

QByteArray canonicalText(const Schematic &schematic)
{
    YamlValue value = YamlValue::mapping();
    insertText(value, u"owner"_s, schematic.owner);
    if (schematic.overlay) {
        value.insert(u"overlay"_s, overlayOf(*schematic.overlay));
    }
    value.insert(u"customization"_s, customizationOf(schematic));
    return emitYaml(value, {.indent = 4});
}

QString schematicId(const Schematic &schematic)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(canonicalText(schematic), QCryptographicHash::Sha256).toHex());
}

QString installerImage(const Castle &castle, const Machine &machine, const QString &version)
{
    return u"%1/%2-installer%3/%4:%5"_s.arg(castle.sources.imageFactory.isEmpty()
            ? QString(kFactory)
            : serverOf(castle.sources.imageFactory),
        kindAt(castle, machine.host).platform.name,
        machine.hasSecureBoot ? u"-secureboot"_s : QString(),
        schematicId(schematicOf(castle, machine)),
        version);
}

QList<GeneratedFile> groupSchematicFiles(const Castle &castle)
{
    QList<GeneratedFile> files;
    for (const Group &group : castle.groups) {
        if (!group.extensions.isEmpty() || !group.kernelArgs.isEmpty()) {
            files.append({u"talos/schematics/%1.yaml"_s.arg(group.key),
                canonicalText(schematicOf(castle, kindsOf(castle).first()->platform, group.key)),
                Sensitivity::Public});
        }
    }
    return files;
}

} // namespace castello
