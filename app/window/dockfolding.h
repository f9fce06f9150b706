// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QDockWidget;
class QMainWindow;
class QTabBar;

namespace castello {

/// Folds the docks along the bottom to their tabs. A click on a tab opens them, one on the open tab
/// folds them again.
class DockFolding : public QObject
{
    Q_OBJECT
public:
    explicit DockFolding(QMainWindow *window);

    [[nodiscard]] bool isFolded() const;
    void setFolded(bool isFolded);
    /// Gives room to a dock whose divider is at nought, on whichever side.
    void makeRoomFor(QDockWidget *dock);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Of each group along the bottom the one in front.
    [[nodiscard]] QList<QDockWidget *> bottomDocks() const;
    [[nodiscard]] bool isAtBottom(const QTabBar *tabs) const;
    void followClick(int tab);
    void followTab();

    QMainWindow *m_window;
    int m_openHeight = 0; ///< as it was last; nought = never open
};

} // namespace castello
