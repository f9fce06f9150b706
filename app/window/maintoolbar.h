// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/actionregistry.h"
#include "app/workspace.h"

#include <QToolBar>

class QComboBox;
class QToolButton;

namespace castello {

/// What is done most, always in sight: undo by name, validate, plan, where to, deploy; destroy
/// apart and quiet.
class MainToolBar : public QToolBar
{
    Q_OBJECT
public:
    /// Both must outlive it; the commands are registered.
    MainToolBar(Workspace *workspace, const ActionRegistry *actions, QWidget *parent = nullptr);

protected:
    /// Also of buttons that cannot be used: what was typed may be what they wait for.
    void mousePressEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    QToolButton *addButton(const QString &id, const QString &iconName, const QString &name);
    void addPlaceSelector();
    void showClouds(const QStringList &clouds);
    void showPlace();

    Workspace *m_workspace;
    const ActionRegistry *m_actions;
    QComboBox *m_place = nullptr;
    QStringList m_clouds; ///< that have rows of their own in it
};

} // namespace castello
