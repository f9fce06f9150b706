// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/actionregistry.h"

#include <QObject>

class QWidget;

namespace castello {

class Workbench;

/// Ways for the keyboard: to a panel by its number, and from one part of the window to the next.
class PanelCommands : public QObject
{
    Q_OBJECT
public:
    /// Both must outlive it.
    PanelCommands(Workbench *workbench, ActionRegistry *actions);

    /// In the order of the menu; an empty id is a separator.
    [[nodiscard]] QStringList ids() const;

    /// The parts of the window outside the workbench, which F6 also visits.
    void setSurroundings(const QList<QWidget *> &around) { m_around = around; }

private:
    void addToggles(ActionRegistry *actions);
    void step(int direction);

    Workbench *m_workbench;
    QList<QWidget *> m_around;
};

} // namespace castello
