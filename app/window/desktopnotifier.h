// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QSystemTrayIcon;
class QWidget;

namespace castello {

class RunNotice;
struct Workspace;

/// Tells the desktop what a person would miss while the window is behind others: on Linux by
/// org.freedesktop.Notifications, elsewhere by an icon in the tray. Each takes the place of the one
/// before.
class DesktopNotifier : public QObject
{
    Q_OBJECT
public:
    explicit DesktopNotifier(QWidget *window);

    /// From now on tells of the end of runs, of new trouble and of its end.
    void follow(Workspace *workspace, const RunNotice *runs);
    /// Nothing while the window is in front. `panel` is what a click on it leads to.
    void notify(const QString &title, const QString &text, bool isTrouble, const QString &panel);

Q_SIGNALS:
    void panelWanted(const QString &panel);

private Q_SLOTS:
    void followAction(uint id);

private:
    QWidget *m_window;
    QString m_panel;
    uint m_id = 0; ///< of the last one, as the desktop knows it
    [[maybe_unused]] QSystemTrayIcon *m_tray = nullptr;
};

} // namespace castello
