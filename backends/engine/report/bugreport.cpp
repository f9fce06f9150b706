// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/report/bugreport.h"

#include "backends/engine/core/folders.h"
#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/report/redaction.h"
#include "backends/engine/workflow/engine.h"
#include "backends/log/logfile.h"
#include "backends/providers/provider.h"
#include "backends/run/journal.h"
#include "model/base/text.h"
#include "model/plan/planjson.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSysInfo>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The runs that did not end well, else the last one that did.
QByteArray lastJournal(const QString &folder, const Redaction &redaction)
{
    QFile file(folder + u"/journal.jsonl"_s);
    if (file.size() == 0) {
        const auto finished = QDir(folder + u"/history"_s).entryInfoList(QDir::Files, QDir::Time);
        if (finished.isEmpty()) {
            return {};
        }
        file.setFileName(finished.first().filePath());
    }
    QByteArray lines;
    for (const QByteArray &line :
        (file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).split('\n')) {
        if (const QJsonObject event = QJsonDocument::fromJson(line).object(); !event.isEmpty()) {
            lines += QJsonDocument(redaction.of(event).toObject()).toJson(QJsonDocument::Compact)
                + '\n';
        }
    }
    return lines;
}

QByteArray lastLogLines(const Castle &castle, const Redaction &redaction)
{
    constexpr qsizetype kLines = 1000;
    QString text;
    for (const QString &line : readLog(logFile(), castle.name, kLines)) {
        text += redaction.of(line).toString() + u'\n';
    }
    return text.toUtf8();
}

Async<QJsonObject> lastWords(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    QJsonObject machines;
    for (const Machine &machine : std::as_const(cluster->machines)) {
        const ObservedMachine seen = cluster->world.machines.value(machine.id);
        QJsonArray lines;
        if (seen.stage == ObservedMachine::Stage::Running && !seen.isReady) {
            const auto troubles = co_await cluster->runningTalos(machine)->troubles(stop);
            for (const Trouble &trouble : troubles.value_or(QList<Trouble>())) {
                lines.append(trouble.toString());
            }
        }
        machines.insert(machine.name,
            QJsonObject {{u"running"_s, cluster->vms.value(machine.id).isRunning},
                {u"ready"_s, seen.isReady},
                {u"talos"_s, seen.talosVersion},
                {u"kubernetes"_s, seen.kubernetesVersion},
                {u"troubles"_s, lines}});
    }
    QJsonObject flux;
    const ObservedGitOps gitOps = cluster->world.gitOps.value_or(ObservedGitOps());
    for (const ObservedKustomization &part : gitOps.kustomizations) {
        flux.insert(part.name, part.message);
    }
    co_return QJsonObject {{u"machines"_s, machines}, {u"flux"_s, flux}};
}

Async<QJsonObject> planNow(SitePointer site, std::stop_token stop)
{
    const auto purpose
        = Journal::unfinishedPurpose(site->stateFolder).value_or(Plan::Purpose::Deploy);
    CASTELLO_CO_TRY(planned, planAndCheck(site, purpose, stop));
    QJsonArray obstacles;
    for (const Diagnostic &finding : std::as_const(planned.findings)) {
        if (finding.severity == Severity::Error) {
            obstacles.append(
                QJsonObject {{u"rule"_s, finding.rule}, {u"summary"_s, finding.summary}});
        }
    }
    co_return QJsonObject {{u"plan"_s, QJsonDocument::fromJson(planToJson(planned.plan)).object()},
        {u"obstacles"_s, obstacles}};
}

} // namespace

Async<BugReport> collectBugReport(Castle castle, Result<SitePointer> site, std::stop_token stop)
{
    const Redaction redaction(castle);
    BugReport report;
    const auto add = [&](const QByteArray &name, const Result<QJsonObject> &content) {
        const QJsonObject object
            = content ? *content : QJsonObject {{u"error"_s, content.error().toString()}};
        report.insert(name, QJsonDocument(redaction.of(object).toObject()).toJson());
    };
    report.insert("castle.yaml", redaction.castleFile());
    report.insert("castello.log", lastLogLines(castle, redaction));
    report.insert("journal.jsonl",
        lastJournal(site ? (*site)->stateFolder : journalFolderOf(castle), redaction));
    QJsonObject releases;
    if (site) {
        const auto words = co_await lastWords(*site, stop);
        const auto plan = co_await planNow(*site, stop);
        add("peers.json", words);
        add("plan.json", plan);
        for (const auto &[key, provider] : (*site)->providers.asKeyValueRange()) {
            releases.insert(key, provider->release());
        }
    } else {
        add("plan.json", std::unexpected(site.error()));
    }
    add("versions.json",
        QJsonObject {{u"format"_s, 1},
            {u"castello"_s, QCoreApplication::applicationVersion()},
            {u"qt"_s, QString::fromLatin1(qVersion())},
            {u"system"_s, QSysInfo::prettyProductName()},
            {u"providers"_s, releases}});
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    co_return report;
}

} // namespace castello
