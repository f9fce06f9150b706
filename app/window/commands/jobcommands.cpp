// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/jobcommands.h"

#include "app/widgets/sentence.h"

#include <QAction>

namespace castello {

using namespace Qt::StringLiterals;

JobCommands::JobCommands(const Context &context, QString messageId)
    : QObject(context.parent)
    , m_workspace(context.workspace)
    , m_actions(context.actions)
    , m_parent(context.parent)
    , m_messages(context.messages)
    , m_messageId(std::move(messageId))
    , m_job(&context.workspace->run)
{
    connect(&m_workspace->access, &SiteAccess::castleChanged, this, [this] {
        if (m_job.isOn() && !m_isChange) {
            m_job.abandon();
            end();
        }
    });
}

QAction *JobCommands::addAtSite(const QString &id,
    const QString &text,
    const QString &purpose,
    const std::function<void(const SiteRequest &)> &act)
{
    return m_actions->add(id, text, purpose, this, [this, act] {
        const auto site = m_workspace->access.livingSite();
        site ? act(*site) : fail(site.error());
    });
}

void JobCommands::perform(const QString &progress, const Work<QString> &work)
{
    start<QString>(progress, work, [this](const QString &text) {
        const bool isOneSentence = !text.contains(u". ") && !text.contains(u'\n');
        succeed(text, isOneSentence); // more than that includes something to do
    });
}

void JobCommands::change(const QString &progress, const Work<QString> &work)
{
    m_isChange |= !m_job.isOn();
    perform(progress, work);
}

bool JobCommands::begin(const QString &progress)
{
    if (m_job.isOn()) {
        m_messages->post({u"refusedCommand"_s,
            Message::Kind::Warning,
            tr("Another operation is running. Wait for it or stop it, then try again."),
            {},
            true});
        return false;
    }
    showProgress(progress);
    return true;
}

void JobCommands::end()
{
    m_progress.clear();
    m_messages->dismiss(m_messageId);
    if (std::exchange(m_isChange, false)) {
        m_workspace->live.outdatePlan();
        m_workspace->monitor.poller().refresh();
        m_workspace->monitor.lookNow();
        Q_EMIT m_workspace->run.snapshotChanged();
    }
}

void JobCommands::showProgress(const QString &text)
{
    if (std::exchange(m_progress, text) != text) {
        m_messages->post({m_messageId,
            Message::Kind::Information,
            asSentence(text, m_workspace->session.castle()),
            {{u"stopJob"_s, tr("S&top"), [this] { m_job.stop(); }}}});
    }
}

void JobCommands::succeed(const QString &text, bool isPassing)
{
    m_messages->post({m_messageId, Message::Kind::Success, text, {}, isPassing});
}

void JobCommands::fail(const Error &error)
{
    m_messages->post({m_messageId,
        error.code == ErrorCode::Cancelled ? Message::Kind::Warning : Message::Kind::Error,
        error.toString(),
        {}});
}

} // namespace castello
