// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/workspace.h"
#include "backends/engine/etcd/etcdkeeping.h"

#include <QPointer>

#include <stop_token>

namespace castello {

/// Keeps what the cluster's etcd holds beside the castle. Goes on beside other jobs, and can be
/// stopped.
class SnapshotCommand : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it.
    SnapshotCommand(
        Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QObject *parent);
    ~SnapshotCommand() override;

private:
    void followState();
    void begin();
    void requestStop();
    void showProgress(qint64 bytes);
    void showEnd(const Result<KeptEtcd> &kept);

    Workspace *m_workspace;
    QPointer<RunController> m_run; ///< gone first when the window ends
    QAction *m_action;
    MessageArea *m_messages;
    std::stop_source m_stop;
    bool m_isOn = false;
};

} // namespace castello
