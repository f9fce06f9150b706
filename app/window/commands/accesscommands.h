// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"

#include <QUrl>

#include <map>

namespace castello {

class ActionRegistry;
class MessageArea;
struct Workspace;

/// Ways into what lives: its log, its console, a shell, its address, or a port that is forwarded to
/// it.
class AccessCommands : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it, and the workspace its parent, over which it asks.
    AccessCommands(
        Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *parent);

Q_SIGNALS:
    void logWanted();

private:
    /// What answers inside the cluster only.
    struct InnerPage
    {
        QString workload; ///< the id of its health item
        quint16 port = 0; ///< nought = its first
        QString path = QStringLiteral("/");
    };
    struct Forward
    {
        explicit Forward(RunController *run)
            : job(run)
        { }
        SideJob job;
        QUrl address; ///< once it listens
    };

    static const InnerPage kLonghorn;
    static const InnerPage kTraefik;

    void followSubject();
    [[nodiscard]] QString obstacleTo(const InnerPage &page) const;
    [[nodiscard]] Result<QUrl> console() const;
    void openShell();
    void openWorkload();
    void openPage(const InnerPage &page);
    void forward(const InnerPage &page);
    void stopForwarding();
    void showForwards();
    void fail(const Error &error);

    Workspace *m_workspace;
    ActionRegistry *m_actions;
    MessageArea *m_messages;
    QWidget *m_parent;
    std::map<QString, Forward> m_forwards; ///< by workload
};

} // namespace castello
