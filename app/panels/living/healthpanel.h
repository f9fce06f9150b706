// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/living/livingpanel.h"

class QLabel;
class QMenu;
class QPushButton;

namespace castello {

class LivingTable;
class RowDetails;

/// Whether the castle is well, since when, and if not, why: the worst first. Its current row is the
/// monitor's subject.
class HealthPanel : public LivingPanel
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit HealthPanel(Workspace *workspace, QWidget *parent = nullptr);
    ~HealthPanel() override;

    /// Those that can be used are offered for the current row.
    void setCommands(const QList<QAction *> &commands) { m_commands = commands; }

private:
    void filter();
    void showNews();
    void showSubject();
    void reveal();
    void fillMenu();

    Workspace *m_workspace;
    QLabel *m_summary;
    QLineEdit *m_search;
    QPushButton *m_actions;
    QMenu *m_menu;
    LivingTable *m_table;
    RowDetails *m_details;
    QList<QAction *> m_commands;
};

} // namespace castello
