// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/menus.h"

#include <QFrame>

class QLabel;
class QMenu;
class QPushButton;

namespace castello {

class Segments;
class TargetSwitch;
class Workbench;
struct Workspace;

/// The castle, its target, the modes, search, Export, Deploy and the main menu.
class TopBar : public QFrame
{
    Q_OBJECT
public:
    /// All must outlive it; the commands are registered.
    TopBar(Workspace *workspace,
        const ActionRegistry *actions,
        Workbench *workbench,
        const TopBarMenus &menus);

    /// Whether F10 and Alt with a letter open the menus. A visible menu bar needs those keys
    /// itself.
    void setOpensMenus(bool opens);

protected:
    /// Also of buttons that cannot be used: what was typed may be what they wait for.
    void mousePressEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QPushButton *newIconButton(
        const QString &name, const QString &id, const QString &glyph) const;
    [[nodiscard]] QPushButton *newMainMenuButton(QMenu *menu);
    void refresh();
    /// Leaves out the least important parts until the others fit; they are all in the menu too.
    void fit();

    Workspace *m_workspace;
    const ActionRegistry *m_actions;
    Workbench *m_workbench;
    QPushButton *m_castle;
    TargetSwitch *m_target;
    Segments *m_modes;
    QWidget *m_history;
    QPushButton *m_search;
    QPushButton *m_export;
    QPushButton *m_destroy;
    QPushButton *m_deploy;
    QLabel *m_count;
};

} // namespace castello
