// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/faults/faultreader.h"

#include "model/castle/sections.h"
#include "model/yaml/sourcetext.h"
#include "model/yaml/yamlreader.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace castello::grammar;

namespace {

constexpr int kMostRules = 1000;
constexpr int kHighestCount = 1'000'000;
constexpr int kLongestSeconds = 24 * 60 * 60;

constexpr std::array kKinds {
    Name<FaultKind> {u"lock-timeout", FaultKind::LockTimeout},
    Name<FaultKind> {u"no-route", FaultKind::NoRoute},
    Name<FaultKind> {u"no-answer", FaultKind::NoAnswer},
    Name<FaultKind> {u"closed", FaultKind::Closed},
    Name<FaultKind> {u"refused", FaultKind::Refused},
    Name<FaultKind> {u"stolen-vmid", FaultKind::StolenVmid},
    Name<FaultKind> {u"no-quorum", FaultKind::NoQuorum},
    Name<FaultKind> {u"full-storage", FaultKind::FullStorage},
    Name<FaultKind> {u"says", FaultKind::Says},
    Name<FaultKind> {u"slow", FaultKind::Slow},
    Name<FaultKind> {u"worker-death", FaultKind::WorkerDeath},
};
constexpr std::array kMoments {
    Name<FaultMoment> {u"before", FaultMoment::Before},
    Name<FaultMoment> {u"after", FaultMoment::After},
};

bool mayHitRequest(FaultKind kind)
{
    return kind != FaultKind::WorkerDeath;
}

bool mayHitTask(FaultKind kind)
{
    return kind == FaultKind::LockTimeout || kind == FaultKind::Says || kind == FaultKind::NoQuorum
        || kind == FaultKind::FullStorage || kind == FaultKind::Slow
        || kind == FaultKind::WorkerDeath;
}

/// Only these come after what they hit has been done.
bool hasAfter(FaultKind kind)
{
    return kind == FaultKind::NoRoute || kind == FaultKind::NoAnswer || kind == FaultKind::Closed
        || kind == FaultKind::Slow || kind == FaultKind::WorkerDeath;
}

bool readRequest(const Cursor &cursor, FaultRule &rule)
{
    static const QRegularExpression form(u"^([A-Z]+|\\*) /(\\S+)$"_s);
    const auto text = cursor.expectText();
    const auto match = form.match(text.value_or(QString()));
    if (text && !match.hasMatch()) {
        cursor.report(u"request"_s, u"must be a method and a path: \"POST /nodes/*/qemu\""_s);
    }
    rule.method = match.captured(1);
    rule.path = match.captured(2).split(u'/');
    return match.hasMatch();
}

bool readDuration(const Cursor &cursor, FaultRule &rule)
{
    int seconds = 0;
    if (!readInteger(cursor, 0, kLongestSeconds, seconds)) {
        return false;
    }
    rule.fault.duration = std::chrono::seconds(seconds);
    return true;
}

constexpr std::array kRuleFields {
    Field<FaultRule> {u"request", Presence::Optional, readRequest},
    Field<FaultRule> {u"task",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) { return read(cursor, rule.task); }},
    Field<FaultRule> {u"host",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) { return read(cursor, rule.host); }},
    Field<FaultRule> {u"nth",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) {
            return readInteger(cursor, 1, kHighestCount, rule.nth);
        }},
    Field<FaultRule> {u"times",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) {
            return readInteger(cursor, 0, kHighestCount, rule.times);
        }},
    Field<FaultRule> {u"fault",
        Presence::Required,
        [](const Cursor &cursor, FaultRule &rule) {
            return readName<FaultKind>(cursor, kKinds, rule.fault.kind);
        }},
    Field<FaultRule> {u"when",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) {
            return readName<FaultMoment>(cursor, kMoments, rule.fault.when);
        }},
    Field<FaultRule> {u"seconds", Presence::Optional, readDuration},
    Field<FaultRule> {u"leaves",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) {
            return read(cursor, rule.fault.leavesHalfMade);
        }},
    Field<FaultRule> {u"words",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) { return read(cursor, rule.fault.words); }},
    Field<FaultRule> {u"status",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) {
            return readInteger(cursor, 400, 599, rule.fault.status);
        }},
    Field<FaultRule> {u"storage",
        Presence::Optional,
        [](const Cursor &cursor, FaultRule &rule) { return read(cursor, rule.fault.storage); }},
};

/// What no single key shows.
void checkTogether(const Cursor &cursor, const FaultRule &rule)
{
    const bool hasTask = cursor.value().find(u"task") != nullptr;
    if (hasTask != rule.method.isEmpty() || (hasTask && rule.task.isEmpty())) {
        cursor.reportKey(u"target"_s, u"needs either \"request\" or \"task\""_s);
    } else if (!hasTask && !mayHitRequest(rule.fault.kind)) {
        cursor.reportKey(u"target"_s, u"this fault hits a task, not a request"_s);
    } else if (hasTask && !mayHitTask(rule.fault.kind)) {
        cursor.reportKey(u"target"_s, u"this fault hits a request, not a task"_s);
    } else if (rule.fault.kind == FaultKind::Says && rule.fault.words.isEmpty()) {
        cursor.reportKey(u"words"_s, u"this fault needs \"words\""_s);
    } else if (rule.fault.when == FaultMoment::After && !hasAfter(rule.fault.kind)) {
        cursor.reportKey(u"when"_s, u"this fault comes before anything is done"_s);
    }
}

bool readRule(const Cursor &cursor, FaultRule &rule)
{
    const bool isKillable = cursor.value().find(u"seconds") != nullptr;
    if (!readFields<FaultRule>(cursor, kRuleFields, rule)) {
        return false;
    }
    if (rule.fault.kind == FaultKind::WorkerDeath && !isKillable) {
        rule.fault.duration = {}; // dies at once
    }
    checkTogether(cursor, rule);
    return true;
}

struct Scenario
{
    QList<FaultRule> rules;
};

bool readRules(const Cursor &cursor, Scenario &scenario)
{
    if (!cursor.expectSequence()) {
        return false;
    }
    const qsizetype count = cursor.value().items().size();
    if (count > kMostRules) {
        cursor.report(u"count"_s, u"has more than %1 faults"_s.arg(kMostRules));
        return false;
    }
    for (qsizetype i = 0; i < count; ++i) {
        FaultRule rule;
        if (readRule(cursor.item(i), rule)) {
            scenario.rules << rule;
        }
    }
    return true;
}

constexpr std::array kScenarioFields {
    Field<Scenario> {u"faults", Presence::Required, readRules},
};

QString lineOf(
    const QString &name, const TextPosition &place, const QString &subject, const QString &text)
{
    const QString where = u"%1:%2:%3: "_s.arg(name).arg(place.line).arg(place.column);
    return where + (subject.isEmpty() ? text : subject + u": "_s + text);
}

} // namespace

std::expected<QList<FaultRule>, QStringList> readScenario(
    const QByteArray &json, const QString &name)
{
    // The strict reader of YAML knows where things stand, and JSON is YAML.
    QJsonParseError flaw;
    const QJsonDocument document = QJsonDocument::fromJson(json, &flaw);
    if (document.isNull()) {
        return std::unexpected(QStringList {
            lineOf(name, SourceText(json).positionAt(flaw.offset), {}, flaw.errorString())});
    }
    const auto value = readYaml(json);
    if (!value) {
        return std::unexpected(
            QStringList {lineOf(name, value.error().position, {}, value.error().message)});
    }
    QList<Diagnostic> findings;
    Scenario scenario;
    const bool isRead = readFields<Scenario>(
        Cursor(*value, {}, value->position(), findings), kScenarioFields, scenario);
    if (isRead && findings.isEmpty()) {
        return scenario.rules;
    }
    QStringList lines;
    for (const Diagnostic &finding : std::as_const(findings)) {
        const QString text
            = finding.detail.isEmpty() ? finding.summary : finding.summary + u' ' + finding.detail;
        const bool isNamed = text.contains(finding.subject);
        lines << lineOf(name, finding.position, isNamed ? QString() : finding.subject, text);
    }
    return std::unexpected(lines);
}

} // namespace castello::lab
