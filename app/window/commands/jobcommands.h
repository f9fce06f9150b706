// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"
#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/workspace.h"

#include <QObject>

#include <functional>

class QAction;
class QWidget;

namespace castello {

/// The base of commands that work in the engine's thread, one at a time. A message shows the
/// progress with a Stop button, and any error.
class JobCommands : public QObject
{
    Q_OBJECT
public:
    /// All must outlive the commands. Dialogs belong to `parent`.
    struct Context
    {
        Workspace *workspace;
        ActionRegistry *actions;
        MessageArea *messages;
        QWidget *parent;
    };

    /// Whether closing the window would interrupt a change of the cluster.
    [[nodiscard]] bool isChanging() const { return m_job.isOn() && m_isChange; }

protected:
    JobCommands(const Context &context, QString messageId);

    using Say = std::function<void(const QString &)>;
    template <class T>
    using Work = std::function<Async<T>(Say, std::stop_token)>;

    /// Registers a command that needs the open castle at its target.
    QAction *addAtSite(const QString &id,
        const QString &text,
        const QString &purpose,
        const std::function<void(const SiteRequest &)> &act);

    /// `work` runs in the engine's thread, and `then` here if it succeeds. It is dropped when
    /// another castle or target is opened.
    template <class T>
    void start(
        const QString &progress, const Work<T> &work, const std::function<void(const T &)> &then)
    {
        if (!begin(progress)) {
            return;
        }
        const Say say = m_job.relay<QString>([this](const QString &text) { showProgress(text); });
        m_job.start<T>([work, say](const std::stop_token &stop) { return work(say, stop); },
            [this, then](const Result<T> &result) {
                end();
                result ? then(*result) : fail(result.error());
            });
    }
    /// The same for work whose result is a sentence about its success.
    void perform(const QString &progress, const Work<QString> &work);
    /// The same for a change of the cluster, which goes on when another castle is opened.
    void change(const QString &progress, const Work<QString> &work);

    void succeed(const QString &text, bool isPassing = false);
    void fail(const Error &error);

    Workspace *m_workspace;
    ActionRegistry *m_actions;
    QWidget *m_parent;

private:
    /// False, with a message, while another job runs.
    bool begin(const QString &progress);
    void end();
    void showProgress(const QString &text);

    MessageArea *m_messages;
    QString m_messageId;
    QString m_progress;
    bool m_isChange = false;
    SideJob m_job;
};

} // namespace castello
