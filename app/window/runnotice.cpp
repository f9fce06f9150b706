// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/runnotice.h"

#include "app/window/commands/counterparts.h"

#include <QClipboard>
#include <QGuiApplication>

#include <utility>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kRunMessage = "runOutcome"_L1;

Message::Kind kindOf(RunReport::Kind kind)
{
    switch (kind) {
    case RunReport::Kind::Deployed:
    case RunReport::Kind::Destroyed:
        return Message::Kind::Success;
    case RunReport::Kind::NothingToDo:
        return Message::Kind::Information;
    case RunReport::Kind::Cancelled:
        return Message::Kind::Warning;
    case RunReport::Kind::Failed:
        return Message::Kind::Error;
    }
    Q_UNREACHABLE_RETURN(Message::Kind::Error);
}

} // namespace

RunNotice::RunNotice(RunController *run, MessageArea *messages, QWidget *window)
    : QObject(window)
    , m_run(run)
    , m_messages(messages)
{
    connect(run, &RunController::runEnded, this, &RunNotice::tell);
    connect(run, &RunController::failed, this, &RunNotice::tellFailure);
    connect(run, &RunController::labReset, this, [this] {
        m_messages->post({kRunMessage,
            Message::Kind::Success,
            tr("The simulated lab is now empty. Press Deploy to begin a new rehearsal."),
            {}});
    });
    connect(run, &RunController::activityChanged, this, [this, run] {
        if (run->activity() == RunController::Activity::Planning) {
            m_messages->dismiss(kRunMessage); // what was wrong may be mended
        } else if (run->activity() == RunController::Activity::Running) {
            m_messages->dismiss(kRunMessage);
            m_messages->dismiss(u"sampleBanner"_s);
            m_messages->dismiss(u"unfinishedRun"_s);
        }
    });
}

void RunNotice::tell(const RunReport &report)
{
    const QString text = QStringList {headline(report), report.remedy}.join(u' ').trimmed();
    QList<MessageAction> actions;
    if (report.kind == RunReport::Kind::Deployed) {
        actions.append({u"showOperate"_s, tr("Health, &backups and drills"), [this] {
                            Q_EMIT panelWanted(u"health"_s);
                        }});
        actions.append({u"saveKubeconfig"_s, tr("Save the &kubeconfig…"), [this] {
                            Q_EMIT commandWanted(u"castle.kubeconfig"_s);
                        }});
    } else {
        actions.append(
            {u"showRun"_s, tr("&Show the run"), [this] { Q_EMIT panelWanted(u"run"_s); }});
    }
    if (m_run->hasUnfinishedRun() && m_run->isReportOfOpenCastle()) {
        const bool hasFailed = report.kind == RunReport::Kind::Failed;
        const QString again = hasFailed ? tr("Re&try the run…") : tr("Re&sume the run…");
        actions.prepend({u"resumeNow"_s, again, [this] { Q_EMIT commandWanted(u"run.resume"_s); }});
    }
    if (report.command) {
        actions.append(actionFor(*report.command));
    }
    m_isOld = kindOf(report.kind) == Message::Kind::Success;
    m_messages->post({kRunMessage,
        kindOf(report.kind),
        text,
        actions,
        m_isOld || report.kind == RunReport::Kind::NothingToDo});
    Q_EMIT told(text, report.kind == RunReport::Kind::Failed);
}

QString RunNotice::headline(const RunReport &report)
{
    if (report.outcome.rootFailures.isEmpty()) {
        return report.summary;
    }
    return report.plan.purpose == Plan::Purpose::Deploy
        ? tr("Deploying %1 failed.").arg(report.plan.castleName)
        : tr("Destroying %1 failed.").arg(report.plan.castleName);
}

void RunNotice::forget()
{
    if (std::exchange(m_isOld, false)) {
        m_messages->dismiss(kRunMessage);
    }
}

void RunNotice::tellFailure(const Error &error)
{
    m_isOld = error.code == ErrorCode::InvalidInput; // once the castle is another one
    if (error.code == ErrorCode::Occupied && m_run->access().place() == Place::Lab) {
        m_messages->post({kRunMessage,
            Message::Kind::Error,
            tr("The lab still holds another rehearsal: %1").arg(error.toString()),
            {{u"resetTheLab"_s,
                tr("Reset the la&b…"),
                [this] { Q_EMIT commandWanted(u"run.resetLab"_s); },
                MessageAction::Then::Stay}}});
        return;
    }
    m_messages->post({kRunMessage, Message::Kind::Error, error.toString(), remediesFor(error)});
}

MessageAction RunNotice::actionFor(const SuggestedCommand &command)
{
    if (command.kind == Suggestion::Health || command.kind == Suggestion::Events) {
        const bool isHealth = command.kind == Suggestion::Health;
        return {u"remedy"_s,
            isHealth ? tr("Show &Health") : tr("Show &Events"),
            [=, this] { Q_EMIT panelWanted(isHealth ? u"health"_s : u"events"_s); },
            MessageAction::Then::Stay};
    }
    if (command.kind == Suggestion::ResolveConflicts) {
        return {u"remedy"_s, tr("Choose a si&de…"), [this] { m_run->deploy(); }};
    }
    if (counterpartOf(command) == u"castle.setup") {
        return setupAction();
    }
    return {u"remedy"_s,
        tr("Cop&y the command"),
        [line = command.toString()] { QGuiApplication::clipboard()->setText(line); },
        MessageAction::Then::Stay};
}

// Who cannot reach the provider, or is not let in, looks at the connection first.
QList<MessageAction> RunNotice::remediesFor(const Error &error)
{
    if (error.remedy.command) {
        return {actionFor(*error.remedy.command)};
    }
    static const QList<ErrorCode> codes {
        ErrorCode::NotFound, ErrorCode::PermissionDenied, ErrorCode::Unreachable};
    if (m_run->access().place() != Place::Providers || !codes.contains(error.code)) {
        return {};
    }
    return {{u"checkConnection"_s,
                tr("Check the &connection…"),
                [this] { Q_EMIT commandWanted(u"castle.connect"_s); },
                MessageAction::Then::Stay},
        setupAction()};
}

MessageAction RunNotice::setupAction()
{
    return {u"showSetup"_s, tr("Open the set-&up checklist"), [this] {
                Q_EMIT commandWanted(u"castle.setup"_s);
            }};
}

} // namespace castello
