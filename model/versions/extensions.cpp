// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/extensions.h"

#include "model/yaml/yamlreader.h"

#include <QFile>
#include <QHash>

namespace castello {

using namespace Qt::StringLiterals;

const QList<KnownExtension> &knownExtensions()
{
    static const QList<KnownExtension> extensions = [] {
        QFile file(u":/extensions.yaml"_s);
        const YamlValue all
            = readYaml(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray())
                  .value_or(YamlValue());
        QList<KnownExtension> list;
        for (const YamlValue::Entry &entry : all.entries()) {
            const auto names = [&entry](QStringView key) {
                QStringList texts;
                if (const YamlValue *found = entry.value.find(key)) {
                    std::ranges::transform(
                        found->items(), std::back_inserter(texts), &YamlValue::text);
                }
                return texts;
            };
            list.append({u"siderolabs/"_s + entry.key,
                names(u"modules"),
                names(u"services"),
                names(u"charts"),
                entry.value.find(u"needsConfig") != nullptr});
        }
        return list;
    }();
    return extensions;
}

QStringList knownExtensionNames()
{
    QStringList names;
    std::ranges::transform(knownExtensions(), std::back_inserter(names), &KnownExtension::name);
    return names;
}

// Source: siderolabs/image-factory 26b95ca, internal/profile ExtensionNameAlias.
QString officialExtensionName(const QString &reported)
{
    static const QHash<QString, QString> aliases {
        {u"amdgpu-firmware"_s, u"amdgpu"_s},
        {u"gasket"_s, u"gasket-driver"_s},
        {u"i915-ucode"_s, u"i915"_s},
        {u"nonfree-kmod-nvidia"_s, u"nonfree-kmod-nvidia-lts"_s},
        {u"nvidia-container-toolkit"_s, u"nvidia-container-toolkit-lts"_s},
        {u"nvidia-fabricmanager"_s, u"nvidia-fabric-manager-lts"_s},
        {u"nvidia-open-gpu-kernel-modules"_s, u"nvidia-open-gpu-kernel-modules-lts"_s},
        {u"talos-vmtoolsd"_s, u"vmtoolsd-guest-agent"_s},
        {u"usb-modem"_s, u"usb-modem-drivers"_s},
        {u"v4l-uvc"_s, u"v4l-uvc-drivers"_s},
        {u"xe-guest-utilities"_s, u"xen-guest-agent"_s},
    };
    const QString name = reported.section(u'@', 0, 0).section(u'/', -1).section(u':', 0, 0);
    return u"siderolabs/"_s + aliases.value(name, name);
}

} // namespace castello
