// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/nearestkey.h"
#include "model/generate/storagemachines.h"
#include "model/generate/talos/schematic.h"
#include "model/validate/placedpatches.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"
#include "model/validate/unconfiguredextensions.h"
#include "model/versions/catalogue.h"
#include "model/versions/extensions.h"
#include "model/versions/talosrelease.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void checkExtensionNames(const QStringList &names, const QStringList &owner, Findings &findings)
{
    static const QRegularExpression form(uR"(\A[a-z0-9-]+/[a-z0-9][a-z0-9._-]*\z)"_s);
    for (qsizetype i = 0; i < names.size(); ++i) {
        const QString &name = names.at(i);
        const QStringList known = knownExtensionNames();
        if (known.contains(name)) {
            continue;
        }
        const QString official = officialExtensionName(name);
        const QString meant = known.contains(official) ? official : nearestKey(official, known);
        const QStringList path = owner + QStringList {u"extensions"_s, QString::number(i)};
        const quickfix::Fix fix = meant.isEmpty() ? std::nullopt : quickfix::write(path, meant);
        if (form.match(name).hasMatch()) {
            findings.warning("extension-unknown",
                path,
                Text::tr("Castello does not know the extension %1; the deploy checks it with the "
                         "Image Factory")
                    .arg(name),
                {},
                fix);
        } else {
            findings.error("extension-name",
                path,
                Text::tr("“%1” is not the name of an extension; write it like siderolabs/i915")
                    .arg(name),
                {},
                fix);
        }
    }
}

void checkKernelArgs(const Castle &castle,
    const QStringList &arguments,
    const QStringList &owner,
    Findings &findings)
{
    static const QRegularExpression form(uR"(\A-?[A-Za-z][\w.-]*(?:=[!-~]*)?(?<!:)\z)"_s);
    const QStringList path = owner + QStringList {u"kernelArgs"_s};
    for (const QString &argument : arguments) {
        if (!form.match(argument).hasMatch()) {
            findings.error("kernel-args",
                path,
                Text::tr("“%1” is not one kernel argument; write a list such as [iommu=pt, "
                         "\"console=ttyS0,115200\"]")
                    .arg(argument));
        }
    }
    // Source: siderolabs/image-factory 26b95ca, internal/profile EnhanceFromSchematic.
    if (!arguments.isEmpty() && minorVersion(castle.versions.talos) == 9) {
        findings.error("kernel-args",
            path,
            Text::tr(
                "The installer of Talos v1.9 drops kernel arguments; use Talos v1.10 or later"));
    }
}

/// Something in the castle that works only with one of these extensions.
struct ExtensionNeed
{
    QStringList path;
    QString user;
    QStringList extensions;
};

ExtensionNeed needOf(
    const QStringList &path, const QString &name, QStringList KnownExtension::*kind)
{
    ExtensionNeed need {path, name, {}};
    for (const KnownExtension &extension : knownExtensions()) {
        if ((extension.*kind).contains(name)
            || (extension.*kind).contains(QString(name).replace(u'-', u'_'))) {
            need.extensions.append(extension.name);
        }
    }
    return need;
}

QString scalarOf(const YamlValue *value)
{
    return value != nullptr ? value->text() : QString();
}

QList<ExtensionNeed> needsOfPatch(const QStringList &path, const YamlValue &document)
{
    const auto itemsOf = [](const YamlValue *list) {
        return list != nullptr ? list->items() : QList<YamlValue>();
    };
    const QString kind = document.find(u"$patch") ? QString() : scalarOf(document.find(u"kind"));
    QList<ExtensionNeed> needs;
    if (kind == u"ExtensionServiceConfig" || kind == u"KernelModuleConfig") {
        needs.append(needOf(path,
            scalarOf(document.find(u"name")),
            kind == u"KernelModuleConfig" ? &KnownExtension::modules : &KnownExtension::services));
    }
    for (const YamlValue &module : itemsOf(document.find(u"machine", u"kernel", u"modules"))) {
        needs.append(needOf(path, scalarOf(module.find(u"name")), &KnownExtension::modules));
    }
    for (const YamlValue &extension :
        itemsOf(document.find(u"machine", u"install", u"extensions"))) {
        needs.append({path,
            u"machine.install.extensions"_s,
            {officialExtensionName(scalarOf(extension.find(u"image")))}});
    }
    return needs;
}

QList<ExtensionNeed> needsOfGroup(const Castle &castle, const Group &group)
{
    QList<ExtensionNeed> needs;
    for (const QString &module : castle.cluster.kernelModules) {
        needs.append(needOf({u"cluster"_s, u"kernelModules"_s}, module, &KnownExtension::modules));
    }
    for (const QString &module : group.kernelModules) {
        needs.append(
            needOf({u"groups"_s, group.key, u"kernelModules"_s}, module, &KnownExtension::modules));
    }
    for (const PlacedPatch &at : patchesReaching(castle, group)) {
        for (const YamlValue &document : at.patch.documents) {
            needs += needsOfPatch(at.path(), document);
        }
    }
    for (const auto &[key, chart] : castle.charts.asKeyValueRange()) {
        if (runsWorkloads(castle, group.role)) {
            needs.append(needOf({u"charts"_s, key},
                chart.chart.isEmpty() ? key : chart.chart,
                &KnownExtension::charts));
        }
    }
    return needs;
}

void checkNeeds(const Castle &castle, const Group &group, Findings &findings)
{
    QStringList present = schematicOf(castle, {}, group.key).officialExtensions;
    for (const ExtensionNeed &need : needsOfGroup(castle, group)) {
        if (need.extensions.isEmpty()
            || std::ranges::any_of(need.extensions,
                [&present](const QString &name) { return present.contains(name); })) {
            continue;
        }
        const QString &extension = need.extensions.first();
        present.append(extension); // one finding is enough
        Castle after = castle;
        std::ranges::find(after.groups, group.key, &Group::key)->extensions.append(extension);
        findings.warning("extension-missing",
            need.path,
            Text::tr("%1 needs the extension %2, which the image of “%3” lacks")
                .arg(need.user, extension, group.key),
            {},
            quickfix::ifChanged(
                Text::tr("Add the extension %1 to %2").arg(extension, group.key), castle, after));
    }
}

void checkWaitingServices(const Castle &castle, const Group &group, Findings &findings)
{
    const auto pathOf = [&group](const QString &extension) {
        return group.extensions.contains(extension)
            ? QStringList {u"groups"_s, group.key, u"extensions"_s}
            : QStringList {u"cluster"_s, u"extensions"_s};
    };
    for (const QString &extension : unconfiguredExtensions(castle, group)) {
        findings.warning(
            "extension-waits", pathOf(extension), missingConfigText(extension, group.key));
    }
    const bool hasDevice = !group.pciDevices.isEmpty()
        || std::ranges::any_of(
            group.overrides, [](const auto &it) { return it.pciDevices.has_value(); });
    for (const QString &extension : castle.cluster.extensions + group.extensions) {
        if (extension.startsWith(u"siderolabs/nvidia-container-toolkit") && !hasDevice) {
            findings.warning("extension-waits",
                pathOf(extension),
                Text::tr("Without an NVIDIA GPU, %1 makes the machines of “%2” reboot every 70 "
                         "minutes; use it only in groups with a GPU")
                    .arg(extension, group.key));
        }
    }
}

bool namesInstaller(const YamlValue &document)
{
    return document.find(u"machine", u"install", u"image") || document.find(u"installer", u"image")
        || document.find(u"machine", u"install", u"extraKernelArgs");
}

} // namespace

void checkExtensions(const Castle &castle, Findings &findings)
{
    checkExtensionNames(castle.cluster.extensions, {u"cluster"_s}, findings);
    checkKernelArgs(castle, castle.cluster.kernelArgs, {u"cluster"_s}, findings);
    QList<QStringList> reported;
    for (const Group &group : castle.groups) {
        checkExtensionNames(group.extensions, {u"groups"_s, group.key}, findings);
        checkKernelArgs(castle, group.kernelArgs, {u"groups"_s, group.key}, findings);
        checkNeeds(castle, group, findings);
        checkWaitingServices(castle, group, findings);
        for (const PlacedPatch &at : patchesReaching(castle, group)) {
            if (!reported.contains(at.path())
                && std::ranges::any_of(at.patch.documents, namesInstaller)) {
                reported.append(at.path());
                findings.warning("patch-installer",
                    at.path(),
                    Text::tr(
                        "Disk images and upgrades ignore the installer image and kernel arguments "
                        "that this Talos patch sets; use the keys extensions and kernelArgs"));
            }
        }
    }
}

} // namespace castello
