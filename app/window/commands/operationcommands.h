// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"
#include "backends/engine/operations/operations.h"

class QAction;

namespace castello {

class ActionRegistry;
class MessageArea;
struct Workspace;

/// Restart, cordon, drain, uncordon, scale, out of service and restore of the monitor's subject:
/// each tells its steps and consequences and asks, then goes on in a message that can stop it.
class OperationCommands : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it, and the workspace its parent, over which it asks.
    OperationCommands(
        Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *parent);

    /// Calls `next`, at once or when a person agrees to leave an operation half done.
    void whenIdle(const std::function<void()> &next);

private:
    void followSubject();
    void begin(Operation::Kind kind);
    void askForVolume(const SiteRequest &site);
    void askForBackup(const SiteRequest &site, const QString &claim);
    void showLeftVolumes(const SiteRequest &site);
    void plan(const SiteRequest &site, const Operation &operation);
    void perform(const SiteRequest &site, const Operation &operation, const OperationPlan &agreed);
    void showProgress(const QString &text);
    /// False when it has failed, which is then said.
    bool end(const Result<void> &outcome);

    Workspace *m_workspace;
    MessageArea *m_messages;
    QWidget *m_parent;
    QMap<Operation::Kind, QAction *> m_commands;
    QString m_performed; ///< the title of what is being done
    QString m_progress;
    SideJob m_job;
};

} // namespace castello
