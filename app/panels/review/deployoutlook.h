// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QBoxLayout;
class QPushButton;

namespace castello {

struct Workspace;

/// The card “What Deploy will do”. It is hidden while there is neither an edit nor a plan.
class DeployOutlook : public QWidget
{
    Q_OBJECT
public:
    /// Both must outlive it. `heir` gets the focus if the card has it when it hides.
    DeployOutlook(Workspace *workspace, QWidget *heir);

private:
    void refresh();

    Workspace *m_workspace;
    QWidget *m_heir;
    QBoxLayout *m_lines;
    QPushButton *m_plan;
};

} // namespace castello
