// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/workspace.h"
#include "model/providers/clouddeployment.h"

#include <QStatusBar>

class QLabel;
class QPushButton;

namespace castello {

class ActionRegistry;

/// The line at the foot of the window: how the world stands, whether the plan holds, how many
/// problems there are.
class StatusLine : public QStatusBar
{
    Q_OBJECT
public:
    /// Both must outlive it.
    StatusLine(Workspace *workspace, const ActionRegistry &actions, QWidget *parent = nullptr);

    /// Adds a button for the command at the right end.
    void offer(QAction *command);

Q_SIGNALS:
    void problemsClicked();
    void healthClicked();

private:
    void showWorld();
    void showElsewhere(const QList<OtherDeployment> &others);
    void showPlan();
    void showProblems();
    void showHealth();

    Workspace *m_workspace;

    QLabel *m_world;
    QLabel *m_elsewhere;
    QLabel *m_plan;
    QPushButton *m_health;
    QPushButton *m_backUp; ///< while a volume has no backup
    QPushButton *m_drills; ///< while a cluster runs in the lab
    QPushButton *m_problems;
};

} // namespace castello
