// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/schematic.h"

#include "model/generate/talos/talosdocument.h"
#include "model/yaml/yamlemitter.h"

#include <QCryptographicHash>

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

YamlValue customizationOf(const Schematic &schematic)
{
    YamlValue value = YamlValue::mapping();
    insertText(value, u"embeddedMachineConfiguration"_s, schematic.embeddedMachineConfiguration);
    if (!schematic.extraKernelArgs.isEmpty()) {
        value.insert(u"extraKernelArgs"_s, textSequence(schematic.extraKernelArgs));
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

Schematic schematicOf(const Castle &castle, const TalosPlatform &platform)
{
    Schematic schematic;
    schematic.officialExtensions = platform.extensions;
    if (castle.components.longhorn) {
        schematic.officialExtensions
            += QStringList {u"siderolabs/iscsi-tools"_s, u"siderolabs/util-linux-tools"_s};
    }
    schematic.officialExtensions.sort();
    return schematic;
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

QString installerImage(const Castle &castle, const TalosPlatform &platform, const QString &version)
{
    return u"%1/%2-installer/%3:%4"_s.arg(castle.sources.imageFactory.isEmpty()
            ? QString(kFactory)
            : serverOf(castle.sources.imageFactory),
        platform.name,
        schematicId(schematicOf(castle, platform)),
        version);
}

} // namespace castello
