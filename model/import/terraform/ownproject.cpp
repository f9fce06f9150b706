// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/ownproject.h"

#include "model/castle/castlereader.h"
#include "model/generate/talos/schematic.h"
#include "model/generate/tofu/tofuvariables.h"
#include "model/import/hcl/hclevaluation.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> unreadable(const QString &file, const QString &why)
{
    return failure(
        ErrorCode::InvalidInput, ImportText::tr("%1 cannot be imported: %2").arg(file, why));
}

/// Patches come into the castle itself, which may be saved anywhere.
Result<void> takePatches(QList<TalosPatch> &patches, const QString &folder, ForeignFiles &files)
{
    for (const TalosPatch &patch : std::exchange(patches, {})) {
        const QString name
            = QDir::cleanPath(folder.isEmpty() ? patch.file : folder + u'/' + patch.file);
        const auto text = files.text(name);
        const auto documents = readYamlDocuments(text.value_or(QByteArray()));
        if (!text || !documents) {
            return unreadable(name,
                text ? documents.error().message
                     : ImportText::tr("the file is missing; restore it, or remove it from %1")
                           .arg(kTofuVariablesFile));
        }
        for (const YamlValue &document : *documents) {
            patches.append({{document}});
        }
    }
    return {};
}

/// Gives the cluster or a group what a schematic file has beyond `inherited`.
void takeSchematicFile(
    auto &owner, const QString &name, const Schematic &inherited, ForeignFiles &files)
{
    const ForeignValue schematic {
        readYaml(files.text(name).value_or(QByteArray())).value_or(YamlValue()),
        {name},
        {},
        std::nullopt};
    owner.extensions = schematic[u"customization.systemExtensions.officialExtensions"].texts();
    owner.extensions.removeIf(
        [&inherited](const QString &it) { return inherited.officialExtensions.contains(it); });
    owner.kernelArgs = schematic[u"customization.extraKernelArgs"].texts();
    for (const QString &argument : inherited.extraKernelArgs) {
        owner.kernelArgs.removeOne(argument);
    }
}

void takeSchematicFiles(
    Castle &castle, const YamlValue &variables, const QString &folder, ForeignFiles &files)
{
    Castle exported = castle;
    if (std::ranges::any_of(castle.groups, [&variables](const Group &group) {
            return variables.find(u"groups", group.key, u"longhorn") != nullptr;
        })) {
        exported.components.longhorn.emplace();
    }
    takeSchematicFile(exported.cluster,
        folder + u"talos/schematic.yaml"_s,
        schematicOf(exported, usualKind().platform),
        files);
    castle.cluster = exported.cluster;
    for (Group &group : castle.groups) {
        takeSchematicFile(group,
            folder + u"talos/schematics/%1.yaml"_s.arg(group.key),
            schematicOf(exported, usualKind().platform),
            files);
    }
}

void addLeaves(const YamlValue &value, const QString &path, QMap<QString, QString> &leaves)
{
    for (const YamlValue::Entry &entry : value.entries()) {
        addLeaves(entry.value, childYamlPath(path, entry.key), leaves);
    }
    QStringList items;
    for (const YamlValue &item : value.items()) {
        items.append(item.text());
    }
    if (!value.isMapping()) {
        leaves.insert(path, value.isSequence() ? items.join(u' ') : value.text());
    }
}

} // namespace

bool isOwnTofuVariables(const QString &name, const QByteArray &text)
{
    const auto sets = [&text](const QString &variable) {
        const QRegularExpression line(u"^\\x{FEFF}?\\h*%1\\h*="_s.arg(variable),
            QRegularExpression::MultilineOption | QRegularExpression::UseUnicodePropertiesOption);
        return QString::fromUtf8(text).contains(line);
    };
    return name.section(u'/', -1) == kTofuVariablesFile && sets(u"castle"_s) && sets(u"groups"_s);
}

Result<YamlValue> readTofuVariables(const QString &name, const QByteArray &text)
{
    const auto body = readHcl(QString::fromUtf8(text));
    if (!body) {
        return unreadable(name, body.error().message);
    }
    const auto nothing = [](const auto &) {
        return HclValue::wrong(ImportText::tr("a .tfvars file can contain only literal values"));
    };
    HclBudget budget {text.size() + 10'000};
    YamlValue variables = YamlValue::mapping();
    for (const HclAttribute &given : body->attributes) {
        const HclValue value = evaluateHcl(given.expression, {name, &budget, nothing, nothing});
        if (const HclValue *unknown = value.findUnknown()) {
            return unreadable(name, unknown->why());
        }
        variables.insert(given.name, value.toYaml());
    }
    return variables;
}

Result<Castle> readOwnTofuProject(const QString &name, ForeignFiles &files)
{
    const auto variables = readTofuVariables(name, files.text(name).value_or(QByteArray()));
    if (!variables) {
        return std::unexpected(variables.error());
    }
    CastleReading reading = readCastle(documentOfTofuVariables(*variables));
    if (!reading.castle) {
        const Diagnostic &first = reading.diagnostics.first();
        return unreadable(name, first.subject + ": "_L1 + first.summary);
    }
    Castle &castle = *reading.castle;
    QList<QList<TalosPatch> *> lists {&castle.cluster.patches};
    for (Group &group : castle.groups) {
        lists.append(&group.patches);
        for (MachineOverride &own : group.overrides) {
            lists.append(&own.patches);
        }
    }
    for (QList<TalosPatch> *patches : std::as_const(lists)) {
        if (const auto taken = takePatches(*patches, name.section(u'/', 0, -2), files); !taken) {
            return std::unexpected(taken.error());
        }
    }
    takeSchematicFiles(castle, *variables, name.chopped(kTofuVariablesFile.size()), files);
    // HCL keeps no order of groups.
    std::ranges::stable_sort(castle.groups, {}, &Group::role);
    return castle;
}

QList<TofuDifference> differencesBetween(const YamlValue &first, const YamlValue &second)
{
    QMap<QString, QString> ofFirst;
    QMap<QString, QString> ofSecond;
    addLeaves(first, {}, ofFirst);
    addLeaves(second, {}, ofSecond);
    QMap<QString, QString> all = ofFirst;
    all.insert(ofSecond);
    QList<TofuDifference> differences;
    for (const QString &path : all.keys()) {
        if (ofFirst.value(path) != ofSecond.value(path)) {
            differences.append({path, ofFirst.value(path), ofSecond.value(path)});
        }
    }
    return differences;
}

} // namespace castello
