// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFrame>

class QAction;
class QToolButton;

namespace castello {

class SetupStatus;

/// The closed sidebar: a narrow column of buttons, each of which opens a part of it.
class SidebarRail : public QFrame
{
    Q_OBJECT
public:
    /// `setup` must outlive it. `openSetup` shows the checklist.
    SidebarRail(SetupStatus *setup, QAction *openSetup);

Q_SIGNALS:
    /// `group` is an index into paletteGroups(), or −1 for the search field.
    void paletteWanted(int group);
    void outlineWanted();

protected:
    /// Enter presses a button here, as it does in the palette.
    void keyPressEvent(QKeyEvent *event) override;

private:
    QToolButton *addButton(const QString &name, const QIcon &picture, const QString &text);
};

} // namespace castello
