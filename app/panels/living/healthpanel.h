// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/living/livingpanel.h"

class QMenu;
class QPushButton;

namespace castello {

class LivingTable;
class RootCauseView;
class RowDetails;

/// Whether the castle is well, since when, and if not, why: by root cause, or as a list with the
/// worst first. Its current row is the monitor's subject.
class HealthPanel : public LivingPanel
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit HealthPanel(Workspace *workspace, QWidget *parent = nullptr);
    ~HealthPanel() override;

    [[nodiscard]] RootCauseView *causes() const { return m_causes; }
    void addBackupCard(QAction *backUp, QAction *restore);
    /// Asked for those of the subject.
    void setCommands(std::function<QList<QAction *>()> commands)
    {
        m_commands = std::move(commands);
    }

private:
    void filter();
    void showNews();
    void showSubject();
    void reveal();
    void fillMenu();

    Workspace *m_workspace;
    RootCauseView *m_causes;
    QBoxLayout *m_foot;
    QLineEdit *m_search;
    QPushButton *m_actions;
    QMenu *m_menu;
    LivingTable *m_table;
    RowDetails *m_details;
    std::function<QList<QAction *>()> m_commands = [] { return QList<QAction *>(); };
};

} // namespace castello
