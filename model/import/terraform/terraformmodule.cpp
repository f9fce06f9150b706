// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/terraformmodule.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kDeepestModule = 20;
constexpr qint64 kStepsOfAnInstance = 20;

const HclAttribute *repetitionOf(const HclBlock &block)
{
    const HclAttribute *each = block.attribute(u"for_each");
    return each != nullptr ? each : block.attribute(u"count");
}

bool isMeta(const QString &name)
{
    static const QStringList names {u"connection"_s,
        u"count"_s,
        u"depends_on"_s,
        u"for_each"_s,
        u"lifecycle"_s,
        u"provider"_s,
        u"provisioner"_s};
    return names.contains(name);
}

HclValue keyAndValue(const HclValue &key, const HclValue &value)
{
    return HclValue::object({{u"key"_s, key}, {u"value"_s, value}});
}

QString withoutKeys(QString address)
{
    static const QRegularExpression keys(uR"(\[[^\]]*\])"_s);
    return address.remove(keys);
}

} // namespace

TerraformModule::TerraformModule(
    TerraformRun &run, const TerraformFolder &folder, QString address, Arguments arguments)
    : m_run(run)
    , m_folder(folder)
    , m_address(std::move(address))
    , m_arguments(std::move(arguments))
{ }

HclEnvironment TerraformModule::environmentOf(const QString &file)
{
    const auto readFile = [this](const QString &path) {
        const QString name = pathFrom(m_run.root, path);
        const auto text = path.startsWith(u'~') ? std::nullopt : m_run.files.text(name);
        if (!text) {
            return HclValue::unknown(
                ImportText::tr("%1 is not among the imported files").arg(path));
        }
        if (!text->contains("version: v1alpha1")) { // a whole config is read by itself, too
            m_run.files.settle(name);
        }
        m_run.budget.steps -= text->size() / 64;
        return HclValue(QString::fromUtf8(*text));
    };
    return {file,
        &m_run.budget,
        [this](const QStringList &names) {
            return lookUp(names.mid(names.first() == u"resource" ? 1 : 0).join(u'.'));
        },
        readFile};
}

HclValue TerraformModule::lookUp(const QString &key)
{
    if (key == u"path.root" || key == u"path.cwd" || key == u"path.module") {
        const QString up = u"../"_s.repeated(m_run.root.isEmpty() ? 0 : m_run.root.count(u'/') + 1);
        return HclValue(key == u"path.module" && m_folder.path != m_run.root
                ? QString(u"./"_s + up + m_folder.path)
                : u"."_s);
    }
    if (key == u"terraform.workspace") {
        return HclValue(u"default"_s);
    }
    const auto placed = m_folder.blocks.constFind(key);
    if (placed == m_folder.blocks.cend()) {
        return HclValue::unknown(ImportText::tr("“%1” is not declared").arg(key));
    }
    if (!m_values.contains(key)) {
        m_values.insert(key,
            HclValue::unknown(ImportText::tr("the Terraform value %1 depends on itself").arg(key)));
        const HclValue value = workOut(key, *placed);
        m_values.insert(key, value);
    }
    return m_values.value(key);
}

HclValue TerraformModule::workOut(const QString &key, const PlacedBlock &placed)
{
    const HclBlock &block = placed.block;
    if (block.type == u"variable") {
        return variable(placed);
    }
    if (block.type == u"locals" || block.type == u"output") {
        if (const HclAttribute *hidden
            = block.type == u"output" ? block.attribute(u"sensitive") : nullptr;
            hidden != nullptr && hidden->written == u"true") {
            return HclValue::unknown(
                ImportText::tr("%1 is sensitive, and a castle file is stored in plaintext")
                    .arg(key));
        }
        const HclAttribute *value
            = block.type == u"locals" ? &block.attributes.first() : block.attribute(u"value");
        return value != nullptr ? evaluateHcl(value->expression, environmentOf(placed.file))
                                : HclValue();
    }
    if (block.type != u"module") {
        return resource(key, placed);
    }
    if (!localSourceOf(block, m_folder.path)) {
        return HclValue::unknown(ImportText::tr(
            "the source of %1 is not on this computer; import the state file instead")
                .arg(key));
    }
    QList<HclValue> values;
    for (const auto &module : modulesOf(key, placed)) {
        values.append(module->outputs());
    }
    return gathered(block, m_instances.value(key), values);
}

HclValue TerraformModule::variable(const PlacedBlock &placed)
{
    const QString name = placed.block.labels.value(0);
    const HclEnvironment around = environmentOf(placed.file);
    const auto setting = [&](QStringView key) -> std::optional<HclValue> {
        const HclAttribute *attribute = placed.block.attribute(key);
        return attribute != nullptr ? std::optional(evaluateHcl(attribute->expression, around))
                                    : std::nullopt;
    };
    auto value = m_arguments(name);
    if (!value || (value->isNull() && setting(u"nullable") == HclValue(false))) {
        value = setting(u"default");
    }
    if (!value) {
        return HclValue::unknown(
            ImportText::tr("var.%1 has no value in any file; also specify the .tfvars file")
                .arg(name))
            .placedAt(placed.file, placed.block.line);
    }
    if (setting(u"sensitive") == HclValue(true)) {
        return HclValue::unknown(
            ImportText::tr("%1 is sensitive, and a castle file is stored in plaintext")
                .arg(u"var."_s + name));
    }
    const HclAttribute *type = placed.block.attribute(u"type");
    return type != nullptr ? withHclType(*value, type->expression, around) : *value;
}

TerraformModule::Instances TerraformModule::instancesOf(const PlacedBlock &placed)
{
    const HclAttribute *repetition = repetitionOf(placed.block);
    if (repetition == nullptr) {
        m_run.budget.steps -= kStepsOfAnInstance;
        return {{Instance()}, {}};
    }
    const HclValue many = evaluateHcl(repetition->expression, environmentOf(placed.file));
    if (!many.isKnown()) {
        return {{}, many};
    }
    Instances instances;
    const double count = repetition->name == u"count" ? many.toNumber().value_or(0) : 0;
    const auto elements = elementsOf(HclValue::list(many.items(), true))
        + elementsOf(HclValue::object(many.members()));
    m_run.budget.steps
        -= kStepsOfAnInstance * qint64(std::clamp(count + double(elements.size()), 0.0, 1e9));
    if (m_run.budget.isSpent()) {
        return {{}, tooLargeHclValue()};
    }
    for (int index = 0; index < count; ++index) {
        instances.all.append({u"[%1]"_s.arg(index),
            {},
            {{u"count"_s, HclValue::object({{u"index"_s, HclValue(double(index))}})}}});
    }
    for (const auto &[key, value] : elements) {
        instances.all.append({u"[\"%1\"]"_s.arg(key.roughText()),
            key.roughText(),
            {{u"each"_s, keyAndValue(key, value)}}});
    }
    return instances;
}

/// As others see a block: one object, a list of them, or a map.
HclValue TerraformModule::gathered(
    const HclBlock &block, const Instances &instances, const QList<HclValue> &values)
{
    const HclAttribute *repetition = repetitionOf(block);
    if (instances.missing || repetition == nullptr) {
        return instances.missing.value_or(values.value(0));
    }
    HclValue::Members byKey;
    for (qsizetype i = 0; i < values.size(); ++i) {
        byKey.insert(instances.all.value(i).key, values.at(i));
    }
    return repetition->name == u"count" ? HclValue::list(values) : HclValue::object(byKey);
}

HclValue TerraformModule::repeated(
    const HclBlock &dynamic, const HclEnvironment &around, HclValue::Members bound)
{
    const HclAttribute *each = dynamic.attribute(u"for_each");
    const HclAttribute *iterator = dynamic.attribute(u"iterator");
    const HclBlock *content = dynamic.block(u"content");
    const HclValue all
        = each != nullptr ? evaluateHcl(each->expression, around, bound) : HclValue();
    if (!all.isKnown() || content == nullptr) {
        return all.isKnown() ? HclValue::list({}) : all;
    }
    QList<HclValue> blocks;
    for (const auto &[key, value] : elementsOf(all)) {
        if (--m_run.budget.steps < 0) {
            break;
        }
        bound.insert((iterator != nullptr ? iterator->expression.names : dynamic.labels).value(0),
            keyAndValue(key, value));
        blocks.append(HclValue::object(attributesOf(*content, around, bound)));
    }
    return HclValue::list(blocks);
}

HclValue::Members TerraformModule::attributesOf(
    const HclBlock &block, const HclEnvironment &around, const HclValue::Members &bound)
{
    HclValue::Members members;
    for (const HclAttribute &attribute : block.attributes) {
        if (!isMeta(attribute.name)) {
            members.insert(attribute.name, evaluateHcl(attribute.expression, around, bound));
        }
    }
    QMap<QString, QList<HclValue>> blocks;
    for (const HclBlock &inner : block.blocks) {
        if (isMeta(inner.type) || --m_run.budget.steps < 0) {
            continue;
        }
        if (inner.type != u"dynamic") {
            blocks[inner.type].append(HclValue::object(attributesOf(inner, around, bound)));
            continue;
        }
        const HclValue made = repeated(inner, around, bound);
        blocks[inner.labels.value(0)] += made.isKnown() ? made.items() : QList {made};
    }
    for (const auto &[type, items] : blocks.asKeyValueRange()) {
        members.insert(type, HclValue::list(items));
    }
    return members;
}

HclValue TerraformModule::resource(const QString &key, const PlacedBlock &placed)
{
    const HclBlock &block = placed.block;
    const QString type = block.type == u"provider" ? key : block.labels.value(0);
    QMap<QString, int> lines;
    for (const HclAttribute &attribute : block.attributes) {
        lines.insert(attribute.name, attribute.line);
    }
    for (const HclBlock &inner : block.blocks) {
        lines.insert(inner.type == u"dynamic" ? inner.labels.value(0) : inner.type, inner.line);
    }
    const Instances instances = instancesOf(placed);
    m_instances.insert(key, instances);
    const QString name = withoutKeys(m_address) + key;
    QList<HclValue> values;
    for (const Instance &instance : instances.all) {
        const QString address = m_address + key + instance.suffix;
        values.append(HclValue::object(
            attributesOf(block, environmentOf(placed.file), instance.bound), address));
        m_resources[key].append(
            {type, address, name, {placed.file, block.line}, values.last(), lines});
    }
    return gathered(block, instances, values);
}

const std::vector<std::unique_ptr<TerraformModule>> &TerraformModule::modulesOf(
    const QString &key, const PlacedBlock &placed)
{
    const auto [entry, isNew] = m_modules.try_emplace(key);
    const auto source = localSourceOf(placed.block, m_folder.path);
    if (!isNew || !source || m_address.count("module."_L1) >= kDeepestModule) {
        return entry->second;
    }
    const Instances instances = instancesOf(placed);
    m_instances.insert(key, instances);
    for (const Instance &instance : instances.all) {
        const Arguments arguments = [this, &placed, bound = instance.bound](const QString &name) {
            const HclAttribute *given = placed.block.attribute(name);
            return given != nullptr
                ? std::optional(evaluateHcl(given->expression, environmentOf(placed.file), bound))
                : std::nullopt;
        };
        entry->second.push_back(std::make_unique<TerraformModule>(
            m_run, m_run.folderAt(*source), m_address + key + instance.suffix + u'.', arguments));
    }
    return entry->second;
}

HclValue TerraformModule::outputs()
{
    HclValue::Members members;
    for (const QString &key : m_folder.order) {
        if (--m_run.budget.steps >= 0 && key.startsWith("output."_L1)) {
            members.insert(key.section(u'.', 1), lookUp(key));
        }
    }
    return HclValue::object(members);
}

void TerraformModule::tellUncounted(const QString &key, const PlacedBlock &placed)
{
    const auto missing = m_instances.value(key).missing;
    if (const HclAttribute *repetition = repetitionOf(placed.block);
        missing && repetition != nullptr) {
        m_run.found.report.addObstacle({ImportNote::Kind::LeftOut,
            {placed.file, repetition->line},
            withoutKeys(m_address) + key,
            repetition->name + u" = "_s + repetition->written + u": "_s + missing->why()});
    }
}

QList<TerraformResource> TerraformModule::resources()
{
    ImportReport &report = m_run.found.report;
    if (m_folder.flaw) {
        report.addObstacle(*m_folder.flaw);
        return {};
    }
    for (const QString &file : m_folder.files) {
        m_run.files.settle(file);
    }
    QList<TerraformResource> all;
    for (const QString &key : m_folder.order) {
        if (--m_run.budget.steps < 0) {
            break;
        }
        const PlacedBlock &placed = *m_folder.blocks.constFind(key);
        const HclBlock &block = placed.block;
        const QString type = block.labels.value(0);
        const SourcePlace place {placed.file, block.line};
        const bool isSource = block.type == u"data" || block.type == u"ephemeral";
        if (block.type == u"module") {
            const auto source = localSourceOf(block, m_folder.path);
            if (!source || m_run.folderAt(*source).files.isEmpty()) {
                report.addObstacle({ImportNote::Kind::LeftOut,
                    place,
                    key,
                    source ? ImportText::tr("the module's source is not among the imported files; "
                                            "specify a folder that contains both the project and "
                                            "the module, or import the state file")
                           : ImportText::tr("the source of %1 is not on this computer; import the "
                                            "state file instead")
                                 .arg(key)});
            }
            for (const auto &module : modulesOf(key, placed)) {
                all += module->resources();
            }
            tellUncounted(key, placed);
        } else if (key == u"provider.proxmox"
            || ((block.type == u"resource" || (isSource && !isVmType(type))) && isReadType(type))) {
            lookUp(key);
            all += m_resources.value(key);
            tellUncounted(key, placed);
        } else if (block.type == u"resource") {
            report.leaveOut(place,
                withoutKeys(m_address) + key,
                ImportText::tr("this resource is not a VM, so it is not imported"));
        }
    }
    return all;
}

} // namespace castello
