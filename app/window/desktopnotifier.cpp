// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/desktopnotifier.h"

#include "app/window/runnotice.h"
#include "app/workspace.h"

#include <QGuiApplication>
#include <QSystemTrayIcon>
#include <QWidget>

#ifdef QT_DBUS_LIB
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingReply>
#endif

namespace castello {

using namespace Qt::StringLiterals;

DesktopNotifier::DesktopNotifier(QWidget *window)
    : QObject(window)
    , m_window(window)
{ }

void DesktopNotifier::follow(Workspace *workspace, const RunNotice *runs)
{
    connect(runs, &RunNotice::told, this, [this, workspace](const QString &text, bool hasFailed) {
        notify(workspace->session.title(), text, hasFailed, u"run"_s);
    });
    connect(
        &workspace->monitor, &CastleMonitor::attentionChanged, this, [this, workspace](int before) {
            const int now = workspace->monitor.health()->attentionCount();
            if (now > before || now == 0) {
                notify(
                    workspace->session.title(), workspace->monitor.summary(), now > 0, u"health"_s);
            }
        });
}

void DesktopNotifier::notify(
    const QString &title, const QString &text, bool isTrouble, const QString &panel)
{
    if (m_window->isActiveWindow()) {
        return;
    }
    m_panel = panel;
#ifdef QT_DBUS_LIB
    // Source: Desktop Notifications Specification 1.2; the body is markup.
    const QString service = u"org.freedesktop.Notifications"_s;
    const QString path = u"/org/freedesktop/Notifications"_s;
    QDBusConnection bus = QDBusConnection::sessionBus();
    bus.connect({}, path, service, u"ActionInvoked"_s, this, SLOT(followAction(uint))); // only once
    QDBusMessage call = QDBusMessage::createMethodCall(service, path, service, u"Notify"_s);
    const QVariantMap hints {{u"desktop-entry"_s, QGuiApplication::desktopFileName()},
        {u"urgency"_s, QVariant::fromValue(uchar(isTrouble ? 2 : 1))}};
    call << u"Castello"_s << m_id << QGuiApplication::desktopFileName() << title
         << text.toHtmlEscaped() << QStringList {u"default"_s, tr("Show Castello")} << hints << -1;
    connect(new QDBusPendingCallWatcher(bus.asyncCall(call), this),
        &QDBusPendingCallWatcher::finished,
        this,
        [this](QDBusPendingCallWatcher *answer) {
            const QDBusPendingReply<uint> id = *answer;
            m_id = id.isValid() ? id.value() : 0;
            answer->deleteLater();
        });
#else
    if (m_tray == nullptr) {
        m_tray = new QSystemTrayIcon(m_window->windowIcon(), this);
        connect(m_tray, &QSystemTrayIcon::messageClicked, this, [this] { followAction(m_id); });
    }
    m_tray->show();
    m_tray->showMessage(
        title, text, isTrouble ? QSystemTrayIcon::Warning : QSystemTrayIcon::Information);
#endif
}

void DesktopNotifier::followAction(uint id)
{
    if (id == m_id) { // those of every program are heard
        m_window->activateWindow();
        m_window->raise();
        Q_EMIT panelWanted(m_panel);
    }
}

} // namespace castello
