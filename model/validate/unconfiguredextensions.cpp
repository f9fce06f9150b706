// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/unconfiguredextensions.h"

#include "model/base/text.h"
#include "model/validate/placedpatches.h"
#include "model/versions/extensions.h"

namespace castello {

using namespace Qt::StringLiterals;

QStringList unconfiguredExtensions(const Castle &castle, const Group &group)
{
    QStringList configured;
    for (const PlacedPatch &at : patchesReaching(castle, group)) {
        for (const YamlValue &document : at.patch.documents) {
            const YamlValue *kind = document.find(u"kind");
            const YamlValue *name = document.find(u"name");
            if (kind && name && kind->text() == u"ExtensionServiceConfig") {
                configured.append(name->text());
            }
        }
    }
    const QStringList present = castle.cluster.extensions + group.extensions;
    QStringList names;
    for (const KnownExtension &extension : knownExtensions()) {
        if (extension.needsConfig && present.contains(extension.name)
            && !configured.contains(extension.services.first())) {
            names.append(extension.name);
        }
    }
    return names;
}

QString missingConfigText(const QString &extension, const QString &group)
{
    const auto known = std::ranges::find(knownExtensions(), extension, &KnownExtension::name);
    return Text::tr(
        "Without its config, %1 makes the machines of “%2” reboot every 70 minutes; add "
        "a Talos patch of kind ExtensionServiceConfig with the name %3, or remove the "
        "extension")
        .arg(extension, group, known->services.first());
}

} // namespace castello
