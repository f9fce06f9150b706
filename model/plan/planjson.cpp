// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/planjson.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kVersion = u"castello/plan/v1"_s;

QString toString(ImagePath path)
{
    return path == ImagePath::Iso ? u"iso"_s : u"import"_s;
}

QString uuidText(const QUuid &uuid)
{
    return uuid.toString(QUuid::WithoutBraces);
}

QJsonObject toJson(const Step &step)
{
    QJsonObject object {
        {u"id"_s, step.id},
        {u"kind"_s, toString(step.kind)},
        {u"subject"_s, step.subject},
        {u"after"_s, QJsonArray::fromStringList(step.after)},
        {u"locks"_s, QJsonArray::fromStringList(step.locks)},
        {u"expectedSeconds"_s, qint64(step.expected.count())},
        {u"deadlineSeconds"_s, qint64(step.deadline.count())},
    };
    if (step.machine) {
        object.insert(u"machine"_s, step.machine->toString());
    }
    if (step.host) {
        object.insert(u"provider"_s, step.host->provider);
        object.insert(u"host"_s, step.host->host);
    }
    if (!step.vm.isEmpty()) {
        object.insert(u"vmid"_s, idToJson(step.vm));
    }
    if (!step.original.isEmpty()) {
        object.insert(u"template"_s, idToJson(step.original));
    }
    if (!step.group.isEmpty()) {
        object.insert(u"group"_s, step.group);
    }
    if (!step.version.isEmpty()) {
        object.insert(u"version"_s, step.version);
    }
    if (!step.storages.isEmpty()) {
        object.insert(u"storages"_s, QJsonArray::fromStringList(step.storages));
    }
    if (step.image == ImagePath::Iso) {
        object.insert(u"image"_s, toString(step.image));
    }
    return object;
}

QJsonObject toJson(const MachineChange &change)
{
    QJsonArray attributes;
    for (const AttributeChange &attribute : change.attributes) {
        attributes.append(QJsonObject {{u"attribute"_s, attribute.attribute},
            {u"before"_s, attribute.before},
            {u"after"_s, attribute.after}});
    }
    return {
        {u"name"_s, change.name},
        {u"id"_s, change.id.toString()},
        {u"action"_s, toString(change.action)},
        {u"reason"_s, change.reason},
        {u"losses"_s, QJsonArray::fromStringList(change.losses)},
        {u"attributes"_s, attributes},
    };
}

QJsonObject toJson(const VolumeChange &change)
{
    return {{u"name"_s, change.name},
        {u"bytes"_s, change.bytes},
        {u"fate"_s, toString(change.fate)},
        {u"backedUpAt"_s, change.backedUpAt.toUTC().toString(Qt::ISODate)}};
}

QJsonObject toJson(const GitConflict &conflict)
{
    return {{u"path"_s, conflict.path},
        {u"object"_s, conflict.object},
        {u"field"_s, conflict.field},
        {u"git"_s, conflict.inGit},
        {u"castle"_s, conflict.inCastle}};
}

/// Reads one object strictly. The first fault is kept; the values read after it mean nothing.
class Reader
{
public:
    Reader(const QJsonValue &value, QString &fault)
        : m_object(value.toObject())
        , m_fault(fault)
    {
        if (!value.isObject()) {
            complain(u"an object is missing"_s);
        }
    }

    [[nodiscard]] bool has(const QString &key) const { return m_object.contains(key); }

    QString text(const QString &key) { return take(key, QJsonValue::String).toString(); }

    qint64 number(const QString &key)
    {
        const qint64 value = take(key, QJsonValue::Double).toInteger(-1);
        if (value < 0) {
            complain(u"“%1” is not an integer"_s.arg(key));
        }
        return value;
    }

    QUuid uuid(const QString &key)
    {
        const QString value = text(key);
        const auto parsed = QUuid::fromString(value);
        if (parsed.isNull() || uuidText(parsed) != value) {
            complain(u"“%1” is not a UUID"_s.arg(key));
        }
        return parsed;
    }

    QJsonArray list(const QString &key) { return take(key, QJsonValue::Array).toArray(); }

    QStringList texts(const QString &key)
    {
        QStringList values;
        for (const QJsonValue &value : list(key)) {
            if (!value.isString()) {
                complain(u"“%1” contains a value that is not a string"_s.arg(key));
            }
            values.append(value.toString());
        }
        return values;
    }

    QString id(const QString &key)
    {
        return m_object.value(key).isString() ? text(key) : QString::number(number(key));
    }

    StepKind stepKind(const QString &key)
    {
        const QString name = text(key);
        const auto kind = stepKindNamed(name);
        if (!kind) {
            complain(u"“%1” cannot be “%2”"_s.arg(key, name));
        }
        return kind.value_or(StepKind::EnsureSecrets);
    }

    /// The value of an enumeration whose names toString gives.
    template <class Enumeration, size_t count>
    Enumeration oneOf(const QString &key, const std::array<Enumeration, count> &values)
    {
        const QString name = text(key);
        for (const Enumeration value : values) {
            if (toString(value) == name) {
                return value;
            }
        }
        complain(u"“%1” cannot be “%2”"_s.arg(key, name));
        return values.front();
    }

    /// To be called last: everything must have been read.
    void finish()
    {
        if (!m_object.isEmpty()) {
            complain(u"the key “%1” is unknown"_s.arg(m_object.begin().key()));
        }
    }

private:
    QJsonValue take(const QString &key, QJsonValue::Type type)
    {
        const QJsonValue value = m_object.take(key);
        if (value.type() != type) {
            complain(u"“%1” is missing or has the wrong type"_s.arg(key));
        }
        return value;
    }

    void complain(const QString &fault)
    {
        if (m_fault.isEmpty()) {
            m_fault = fault;
        }
    }

    QJsonObject m_object;
    QString &m_fault;
};

constexpr std::array kActions {
    Action::Create, Action::Update, Action::Replace, Action::Delete, Action::Read, Action::NoOp};

Step readStep(const QJsonValue &value, QString &fault)
{
    Reader reader(value, fault);
    Step step;
    step.id = reader.text(u"id"_s);
    step.kind = reader.stepKind(u"kind"_s);
    step.subject = reader.text(u"subject"_s);
    step.after = reader.texts(u"after"_s);
    step.locks = reader.texts(u"locks"_s);
    step.expected = std::chrono::seconds(reader.number(u"expectedSeconds"_s));
    step.deadline = std::chrono::seconds(reader.number(u"deadlineSeconds"_s));
    if (reader.has(u"machine"_s)) {
        step.machine = MachineId {reader.uuid(u"machine"_s)};
    }
    if (reader.has(u"host"_s)) {
        const QString provider = reader.text(u"provider"_s);
        step.host = HostRef {provider, reader.text(u"host"_s)};
    }
    if (reader.has(u"vmid"_s)) {
        step.vm = reader.id(u"vmid"_s);
    }
    if (reader.has(u"template"_s)) {
        step.original = reader.id(u"template"_s);
    }
    if (reader.has(u"group"_s)) {
        step.group = reader.text(u"group"_s);
    }
    if (reader.has(u"version"_s)) {
        step.version = reader.text(u"version"_s);
    }
    if (reader.has(u"storages"_s)) {
        step.storages = reader.texts(u"storages"_s);
    }
    if (reader.has(u"image"_s)) {
        step.image = reader.oneOf(u"image"_s, std::array {ImagePath::Iso});
    }
    reader.finish();
    return step;
}

MachineChange readMachine(const QJsonValue &value, QString &fault)
{
    Reader reader(value, fault);
    MachineChange change;
    change.name = reader.text(u"name"_s);
    change.id = {reader.uuid(u"id"_s)};
    change.action = reader.oneOf(u"action"_s, kActions);
    change.reason = reader.text(u"reason"_s);
    change.losses = reader.texts(u"losses"_s);
    for (const QJsonValue &item : reader.list(u"attributes"_s)) {
        Reader attribute(item, fault);
        const QString name = attribute.text(u"attribute"_s);
        const QString before = attribute.text(u"before"_s);
        change.attributes.append({name, before, attribute.text(u"after"_s)});
        attribute.finish();
    }
    reader.finish();
    return change;
}

constexpr std::array kFileChanges {
    FileChange::Kind::Added, FileChange::Kind::Changed, FileChange::Kind::Deleted};

FileChange readFile(const QJsonValue &value, QString &fault)
{
    Reader reader(value, fault);
    FileChange change;
    change.path = reader.text(u"path"_s);
    change.kind = reader.oneOf(u"change"_s, kFileChanges);
    reader.finish();
    return change;
}

VolumeChange readVolume(const QJsonValue &value, QString &fault)
{
    using enum VolumeChange::Fate;
    Reader reader(value, fault);
    const VolumeChange change {reader.text(u"name"_s),
        reader.number(u"bytes"_s),
        reader.oneOf(u"fate"_s,
            std::array {BackedUp, Restored, LeftAtBackup, Lost, LeftBehind, Replaced, Saved}),
        QDateTime::fromString(reader.text(u"backedUpAt"_s), Qt::ISODate)};
    reader.finish();
    return change;
}

GitConflict readConflict(const QJsonValue &value, QString &fault)
{
    Reader reader(value, fault);
    GitConflict conflict {reader.text(u"path"_s),
        reader.text(u"object"_s),
        reader.text(u"field"_s),
        reader.text(u"git"_s),
        reader.text(u"castle"_s)};
    reader.finish();
    return conflict;
}

Plan readPlan(const QJsonObject &object, QString &fault)
{
    Reader reader(object, fault);
    Plan plan;
    if (reader.text(u"version"_s) != kVersion) {
        fault = u"the version is not %1"_s.arg(kVersion);
    }
    const QString purpose = reader.text(u"purpose"_s);
    if (purpose != "deploy"_L1 && purpose != "destroy"_L1) {
        fault = u"the purpose is neither deploy nor destroy"_s;
    }
    plan.purpose = purpose == "destroy"_L1 ? Plan::Purpose::Destroy : Plan::Purpose::Deploy;
    plan.castle = reader.uuid(u"castle"_s);
    plan.castleName = reader.text(u"castleName"_s);
    plan.addNotes(reader.texts(u"notes"_s));
    if (reader.has(u"files"_s)) {
        for (const QJsonValue &file : reader.list(u"files"_s)) {
            plan.files.append(readFile(file, fault));
        }
    }
    for (const QJsonValue &volume :
        reader.has(u"volumes"_s) ? reader.list(u"volumes"_s) : QJsonArray()) {
        plan.volumes.append(readVolume(volume, fault));
    }
    for (const QJsonValue &conflict :
        reader.has(u"conflicts"_s) ? reader.list(u"conflicts"_s) : QJsonArray()) {
        plan.conflicts.append(readConflict(conflict, fault));
    }
    if (reader.has(u"resolve"_s)) {
        plan.conflictWinner
            = reader.oneOf(u"resolve"_s, std::array {ConflictSide::Castle, ConflictSide::Git});
    }
    for (const QJsonValue &machine : reader.list(u"machines"_s)) {
        plan.machines.append(readMachine(machine, fault));
    }
    for (const QJsonValue &step : reader.list(u"steps"_s)) {
        plan.steps.append(readStep(step, fault));
    }
    reader.finish();
    return plan;
}

} // namespace

QJsonValue idToJson(const QString &id)
{
    bool isNumber = false;
    const int number = id.toInt(&isNumber);
    return isNumber ? QJsonValue(number) : QJsonValue(id);
}

QByteArray planToJson(const Plan &plan)
{
    QJsonArray machines;
    for (const MachineChange &change : plan.machines) {
        machines.append(toJson(change));
    }
    QJsonArray steps;
    for (const Step &step : plan.steps) {
        steps.append(toJson(step));
    }
    QJsonArray files;
    for (const FileChange &file : plan.files) {
        files.append(QJsonObject {{u"path"_s, file.path}, {u"change"_s, toString(file.kind)}});
    }
    QJsonObject object {
        {u"version"_s, kVersion},
        {u"purpose"_s, plan.purpose == Plan::Purpose::Destroy ? u"destroy"_s : u"deploy"_s},
        {u"castle"_s, uuidText(plan.castle)},
        {u"castleName"_s, plan.castleName},
        {u"machines"_s, machines},
        {u"steps"_s, steps},
        {u"notes"_s, QJsonArray::fromStringList(plan.noteTexts())},
    };
    if (!files.isEmpty()) {
        object.insert(u"files"_s, files);
    }
    QJsonArray volumes;
    for (const VolumeChange &volume : plan.volumes) {
        volumes.append(toJson(volume));
    }
    if (!volumes.isEmpty()) {
        object.insert(u"volumes"_s, volumes);
    }
    QJsonArray conflicts;
    for (const GitConflict &conflict : plan.conflicts) {
        conflicts.append(toJson(conflict));
    }
    if (!conflicts.isEmpty()) {
        object.insert(u"conflicts"_s, conflicts);
    }
    if (plan.conflictWinner) {
        object.insert(u"resolve"_s, toString(*plan.conflictWinner));
    }
    return QJsonDocument(object).toJson(QJsonDocument::Indented);
}

Result<Plan> planFromJson(const QByteArray &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    QString fault;
    Plan plan = readPlan(object, fault);
    if (!fault.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate(
                "castello::Plan", "this is not a plan that Castello can read; create a new plan"),
            fault);
    }
    if (auto checked = checkPlan(plan); !checked) {
        return std::unexpected(std::move(checked).error());
    }
    return plan;
}

} // namespace castello
