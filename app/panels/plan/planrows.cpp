// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/plan/planrows.h"

#include "app/panels/shippedschema.h"
#include "model/base/text.h"
#include "model/providers/providerkind.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString actionWord(Action action)
{
    switch (action) {
    case Action::Create:
        return Text::tr("create", "action of a plan");
    case Action::Update:
        return Text::tr("change", "action of a plan");
    case Action::Replace:
        return Text::tr("replace", "action of a plan");
    case Action::Delete:
        return Text::tr("destroy", "action of a plan");
    case Action::Read:
    case Action::NoOp:
        return Text::tr("no change", "action of a plan");
    }
    return {};
}

/// What a castle's groups have is called here as it is there.
QString fieldName(const QString &key)
{
    const auto field = shippedSchema().field({u"groups"_s, u"any"_s, key});
    if (!field) {
        return key;
    }
    const bool isAcronym = field->title.size() > 1 && field->title.at(1).isUpper();
    return isAcronym ? field->title : field->title.first(1).toLower() + field->title.sliced(1);
}

QString attributeName(const QString &key)
{
    static const QHash<QString, const char *> kNames {
        {u"host"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "host")},
        {u"address"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "address")},
        {u"mac"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "MAC address")},
        {u"name"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "name")},
        {u"template"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "template")},
        {u"power"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "power state")},
        {u"ready"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "ready")},
        {u"cordoned"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "cordoned")},
        {u"config"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "machine config")},
        {u"changedSettings"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "changed Talos settings")},
    };
    if (key.startsWith("dataDisks."_L1)) {
        return Text::tr("data disk %1").arg(key.sliced(10));
    }
    for (const ProviderKind *kind : providerKinds()) {
        if (key == kind->idKey) {
            return kind->words().id;
        }
    }
    const char *name = kNames.value(key, nullptr);
    return name == nullptr ? fieldName(key)
                           : QCoreApplication::translate("castello::PlanRows", name);
}

QString valueText(const QString &value)
{
    static const QHash<QString, const char *> kWords {
        {u"on"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "on")},
        {u"off"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "off")},
        {u"true"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "yes")},
        {u"false"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "no")},
        {u"old"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "old")},
        {u"new"_s, QT_TRANSLATE_NOOP("castello::PlanRows", "new")},
    };
    const char *word = kWords.value(value, nullptr);
    return word == nullptr ? value : QCoreApplication::translate("castello::PlanRows", word);
}

QString beforeAndAfter(const AttributeChange &change)
{
    if (change.before.isEmpty()) {
        return valueText(change.after);
    }
    if (change.after.isEmpty()) {
        return Text::tr("was %1").arg(valueText(change.before));
    }
    return u"%1 → %2"_s.arg(valueText(change.before), valueText(change.after));
}

QString attributeIn(const MachineChange &change, const QString &key)
{
    const auto it = std::ranges::find(change.attributes, key, &AttributeChange::attribute);
    return it == change.attributes.cend() ? QString()
        : it->after.isEmpty()             ? it->before
                                          : it->after;
}

/// What one line can hold of a machine's change.
QString detailOf(const MachineChange &change)
{
    if (change.action == Action::Create
        && attributeIn(change, u"cores"_s).isEmpty()) { // in a cloud
        QStringList values;
        std::ranges::transform(
            change.attributes, std::back_inserter(values), &AttributeChange::after);
        return values.join(u", "_s);
    }
    if (change.action == Action::Create) {
        return Text::tr("%1 on %2, %3 cores, %4")
            .arg(attributeIn(change, u"address"_s),
                attributeIn(change, u"host"_s),
                attributeIn(change, u"cores"_s),
                attributeIn(change, u"memory"_s));
    }
    if (!change.reason.isEmpty()) {
        return change.reason;
    }
    QStringList texts;
    for (const AttributeChange &attribute : change.attributes) {
        texts.append(toText(attribute));
    }
    return (texts + change.losses).join(u", "_s);
}

QString vmOf(const Plan &plan, const MachineId &machine)
{
    const auto it = std::ranges::find_if(plan.steps,
        [&machine](const Step &step) { return step.machine == machine && !step.vm.isEmpty(); });
    return it == plan.steps.cend() ? QString() : it->vm;
}

PlanRow changeRow(const Plan &plan, const MachineChange &change)
{
    PlanRow row {PlanRow::Kind::Change,
        change.action,
        actionWord(change.action),
        change.name,
        detailOf(change),
        change.id,
        {}};
    if (const QString vm = vmOf(plan, change.id); !vm.isEmpty()) {
        row.subject = Text::tr("VM %1 · %2").arg(vm, change.name);
    }
    if (!change.reason.isEmpty()) {
        row.children.append({PlanRow::Kind::Reason,
            change.action,
            {},
            Text::tr("reason", "reason of a change in the plan"),
            change.reason,
            change.id,
            {}});
    }
    for (const AttributeChange &attribute : change.attributes) {
        row.children.append({PlanRow::Kind::Attribute,
            change.action,
            {},
            attributeName(attribute.attribute),
            beforeAndAfter(attribute),
            change.id,
            {}});
    }
    for (const QString &loss : change.losses) {
        row.children.append({PlanRow::Kind::Loss,
            change.action,
            {},
            Text::tr("lost forever", "data in the plan"),
            loss,
            change.id,
            {}});
    }
    return row;
}

/// Whether the cluster is there already, and its secrets with it: then the step only reads them.
bool hasCluster(const Plan &plan)
{
    return std::ranges::none_of(
        plan.steps, [](const Step &step) { return step.kind == StepKind::Bootstrap; });
}

QString fileWord(FileChange::Kind kind)
{
    switch (kind) {
    case FileChange::Kind::Added:
        return Text::tr("new", "file of a repository");
    case FileChange::Kind::Changed:
        return Text::tr("changed", "file of a repository");
    case FileChange::Kind::Deleted:
        return Text::tr("deleted", "file of a repository");
    }
    return {};
}

/// What is pushed, file by file; a repository that could not be read has none to show yet.
PlanRow filesRow(const Plan &plan)
{
    PlanRow row {PlanRow::Kind::Change,
        Action::Update,
        actionWord(Action::Update),
        Text::tr("workloads repository"),
        plan.files.isEmpty() ? Text::tr("contents not read yet")
                             : Text::tr("%n file(s) in Git", nullptr, int(plan.files.size())),
        {},
        {}};
    for (const FileChange &file : plan.files) {
        row.children.append(
            {PlanRow::Kind::Attribute, Action::Update, {}, fileWord(file.kind), file.path, {}, {}});
    }
    return row;
}

/// What belongs to no machine and is made once: secrets, images, the cluster itself.
std::optional<PlanRow> sharedRow(const Plan &plan, const Step &step)
{
    if (step.kind == StepKind::EnsureSecrets && hasCluster(plan)) {
        return {};
    }
    QString subject;
    QString detail;
    switch (step.kind) {
    case StepKind::EnsureSecrets:
        subject = Text::tr("secrets of %1").arg(step.subject);
        detail = Text::tr("secrets are created once, and stored encrypted next to the castle file");
        break;
    case StepKind::EnsureImage:
        subject = Text::tr("Talos image");
        detail
            = Text::tr("on %1; the image is shared, so it stays after a destroy").arg(step.subject);
        break;
    case StepKind::Bootstrap:
        subject = Text::tr("Kubernetes cluster");
        detail = Text::tr("etcd is bootstrapped once, on machine %1").arg(step.subject);
        break;
    case StepKind::PushWorkloads:
        return filesRow(plan);
    case StepKind::InstallFlux:
        subject = u"Flux"_s;
        detail = Text::tr("runs on the cluster and keeps it in sync with Git");
        break;
    default:
        return {};
    }
    return PlanRow {PlanRow::Kind::Change,
        Action::Create,
        actionWord(Action::Create),
        subject,
        detail,
        step.machine,
        {}};
}

/// What Flux is waited for, part by part.
std::optional<PlanRow> fluxRow(const Plan &plan)
{
    PlanRow row {PlanRow::Kind::Change,
        Action::Update,
        actionWord(Action::Update),
        Text::tr("workloads"),
        {},
        {},
        {}};
    for (const Step &step : plan.steps) {
        if (step.kind == StepKind::AwaitFlux) {
            row.children.append(
                {PlanRow::Kind::Attribute, Action::Update, {}, {}, step.subject, {}, {}});
        }
    }
    row.detail = Text::tr("%n Flux Kustomization(s)", nullptr, int(row.children.size()));
    return row.children.isEmpty() ? std::nullopt : std::optional(row);
}

PlanRow volumeRow(const VolumeChange &volume)
{
    using enum VolumeChange::Fate;
    const Action action = actionOf(volume.fate);
    const QString word = volume.fate == Restored ? Text::tr("restore", "action of a plan")
        : volume.fate == BackedUp                ? Text::tr("back up", "action of a plan")
        : volume.fate == LeftBehind || volume.fate == Replaced || volume.fate == Saved
        ? Text::tr("leave", "action of a plan")
        : actionWord(action);
    return {PlanRow::Kind::Change,
        action,
        word,
        Text::tr("volume %1").arg(volume.name),
        toText(volume),
        {},
        {}};
}

PlanRow unchangedRow(const QList<PlanRow> &machines)
{
    QStringList names;
    for (const PlanRow &machine : machines) {
        names.append(machine.subject);
    }
    return {PlanRow::Kind::Unchanged,
        Action::NoOp,
        actionWord(Action::NoOp),
        Text::tr("%n machine(s)", nullptr, int(machines.size())),
        names.join(u", "_s),
        {},
        machines};
}

} // namespace

QList<PlanRow> planRows(const Plan &plan)
{
    QList<PlanRow> rows;
    QList<PlanRow> unchanged;
    for (const MachineChange &change : plan.machines) {
        if (change.action == Action::NoOp || change.action == Action::Read) {
            unchanged.append({PlanRow::Kind::Unchanged,
                Action::NoOp,
                actionWord(Action::NoOp),
                change.name,
                {},
                change.id,
                {}});
        } else {
            rows.append(changeRow(plan, change));
        }
    }
    std::ranges::transform(plan.volumes, std::back_inserter(rows), volumeRow);
    for (const Step &step : plan.steps) {
        if (const auto row = sharedRow(plan, step)) {
            rows.append(*row);
        }
    }
    if (const auto row = fluxRow(plan)) {
        rows.append(*row);
    }
    if (!unchanged.isEmpty()) {
        rows.append(unchangedRow(unchanged));
    }
    for (const QString &note : plan.noteTexts()) {
        rows.append({PlanRow::Kind::Note,
            Action::NoOp,
            Text::tr("note", "line of a plan"),
            {},
            note,
            {},
            {}});
    }
    return rows;
}

QString toText(const AttributeChange &change)
{
    return u"%1: %2"_s.arg(attributeName(change.attribute), beforeAndAfter(change));
}

QString actionSign(Action action)
{
    switch (action) {
    case Action::Create:
        return u"+"_s;
    case Action::Update:
        return u"~"_s;
    case Action::Replace:
        return u"±"_s;
    case Action::Delete:
        return u"−"_s;
    case Action::Read:
    case Action::NoOp:
        break;
    }
    return u"="_s;
}

} // namespace castello
