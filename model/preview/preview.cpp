// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/preview/preview.h"

#include "model/castle/machine.h"
#include "model/edit/itempath.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/generators.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/preview/placeholders.h"
#include "model/providers/porting.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kMachines = "infrastructure/talos/machines/"_L1;

void add(Preview &preview, QLatin1StringView repository, Result<QList<GeneratedFile>> made)
{
    if (!made) {
        preview.problems.append(made.error());
        return;
    }
    for (GeneratedFile &file : *made) {
        file.path = repository + file.path;
        if (file.sensitivity == Sensitivity::Secret) {
            file.content = withReadablePlaceholders(file.content);
        }
        preview.files.append(std::move(file));
    }
}

QString machineItem(const Castle &castle, const QString &name)
{
    for (const Machine &machine : machinesOf(castle)) {
        if (machine.name == name) {
            return machinePath(machine);
        }
    }
    return {};
}

QString firstMachineOf(const Castle &castle, const QString &group)
{
    for (const Machine &machine : machinesOf(castle)) {
        if (groupPath(machine.groupKey) == group) {
            return machine.name;
        }
    }
    return {};
}

QString firstBelow(const Preview &preview, const QString &folder)
{
    const auto it = std::ranges::find_if(preview.files,
        [&folder](const GeneratedFile &file) { return file.path.startsWith(folder); });
    return it == preview.files.cend() ? QString() : it->path;
}

QString wantedFile(const Castle &castle, const Preview &preview, const QString &item)
{
    switch (itemKindAt(item).value_or(ItemKind::Castle)) {
    case ItemKind::Machine:
        return kMachines + item.section(u'.', -1) + ".yaml"_L1;
    case ItemKind::Group:
        return kMachines + firstMachineOf(castle, item) + ".yaml"_L1;
    case ItemKind::Flux:
        return firstBelow(preview, kWorkloadsFolder + "clusters/"_L1);
    case ItemKind::Repository:
        return item.endsWith("workloads"_L1) ? firstBelow(preview, kWorkloadsFolder) : QString();
    case ItemKind::App:
        return u"workloads/apps/%1/%2/%2.yaml"_s.arg(castle.name, keyOf(item));
    case ItemKind::Chart:
        return u"workloads/infrastructure/%1/charts/%2/%2.yaml"_s.arg(castle.name, keyOf(item));
    default:
        break;
    }
    for (const FluxItem &known : kFluxItems) {
        const QString file = u"workloads/infrastructure/%1/controllers/%2/%2.yaml"_s.arg(
            castle.name, known.component);
        if (known.item == item && preview.find(file)) {
            return file;
        }
    }
    return {};
}

} // namespace

const GeneratedFile *Preview::find(QStringView path) const
{
    const auto it = std::ranges::find(files, path, &GeneratedFile::path);
    return it == files.cend() ? nullptr : &*it;
}

Preview previewOf(const Castle &drawn, const QByteArray &castleText, const QString &fileName)
{
    const Castle castle = castleAt(drawn);
    Preview preview;
    preview.castleFile
        = kInfrastructureFolder + (fileName.isEmpty() ? drawn.name + ".castle.yaml"_L1 : fileName);
    preview.files.append({preview.castleFile, castleText, Sensitivity::Public});
    GeneratorInput input {castle, placeholderSecrets(), placeholderAdmin()};
    for (const QString &server : castle.sources.credentials.keys()) {
        input.logins.insert(server, Secret("<from the key store>:<redacted: registry password>"));
    }
    for (const Generator &generator : generators()) {
        add(preview, generator.folder, generator.generate(input));
    }
    if (obstacleToTofu(castle).isEmpty() && !castle.providers.isEmpty()) {
        add(preview, kTofuFolder, generateTofu({.castle = castle, .logins = input.logins}));
    }
    std::ranges::sort(preview.files, {}, &GeneratedFile::path);
    return preview;
}

QString itemOfFile(const Castle &castle, const QString &file)
{
    if (file.startsWith(kMachines)) {
        return machineItem(castle, file.sliced(kMachines.size()).chopped(5));
    }
    if (file.startsWith(kSitesFolder)) {
        return appPath(file.section(u'/', 1, 1));
    }
    if (!file.startsWith(kWorkloadsFolder)) {
        return {};
    }
    const QString folder = kWorkloadsFolder + "apps/"_L1 + castle.name + u'/';
    const QString app = file.startsWith(folder) ? file.section(u'/', 3, 3) : QString();
    if (castle.apps.contains(app)) {
        return appPath(app);
    }
    if (file.section(u'/', 1, 3) == u"infrastructure/%1/charts"_s.arg(castle.name)) {
        return chartPath(file.section(u'/', 4, 4));
    }
    for (const FluxItem &known : kFluxItems) {
        if (file.contains(u'/' + known.component + u'/')) {
            return known.item;
        }
    }
    const bool isOfFlux = castle.gitops.workloads && !castle.versions.flux.isEmpty()
        && !file.startsWith(kWorkloadsFolder + "apps/"_L1);
    return isOfFlux ? u"versions.flux"_s : u"gitops.workloads"_s;
}

QString fileOfItem(const Castle &castle, const Preview &preview, const QString &item)
{
    const QString wanted = wantedFile(castle, preview, item);
    return preview.find(wanted) ? wanted : preview.castleFile;
}

} // namespace castello
