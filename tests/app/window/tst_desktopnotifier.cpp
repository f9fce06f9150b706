// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Notifications on a session bus of the test's own.
#include "app/window/desktopnotifier.h"
#include "tests/support/timeouts.h"

#include <QDBusConnection>
#include <QProcess>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QWidget>

namespace tst_desktopnotifier {

using namespace castello;
using namespace Qt::StringLiterals;

/// Source: Desktop Notifications Specification 1.2, "D-BUS Protocol".
class Desktop : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")
public:
    QStringList shown;

    // NOLINTBEGIN(readability-identifier-naming): the protocol's names
public Q_SLOTS:
    uint Notify(const QString &,
        uint replaces,
        const QString &,
        const QString &title,
        const QString &body,
        const QStringList &,
        const QVariantMap &hints,
        int)
    {
        shown << u"%1 %2 %3: %4"_s.arg(replaces).arg(hints[u"urgency"_s].toInt()).arg(title, body);
        return 7;
    }

Q_SIGNALS:
    void ActionInvoked(uint id, const QString &action);
    // NOLINTEND(readability-identifier-naming)
};

class TestDesktopNotifier : public QObject
{
    Q_OBJECT
    QTemporaryDir m_folder;
    QProcess m_bus;
    Desktop m_desktop;

private Q_SLOTS:
    void initTestCase()
    {
        if (QStandardPaths::findExecutable(u"dbus-daemon"_s).isEmpty()) {
            QSKIP("dbus-daemon is not installed");
        }
        const QString address = u"unix:path="_s + m_folder.filePath(u"bus"_s);
        m_bus.start(
            u"dbus-daemon"_s, {u"--session"_s, u"--print-address"_s, u"--address="_s + address});
        QVERIFY(m_bus.waitForReadyRead());
        qputenv("DBUS_SESSION_BUS_ADDRESS", address.toUtf8());
        QDBusConnection bus = QDBusConnection::connectToBus(address, u"desktop"_s);
        QVERIFY(bus.registerObject(
            u"/org/freedesktop/Notifications"_s, &m_desktop, QDBusConnection::ExportAllContents));
        QVERIFY(bus.registerService(u"org.freedesktop.Notifications"_s));
    }

    void cleanupTestCase()
    {
        m_bus.terminate();
        m_bus.waitForFinished();
    }

    void tellsOnlyWhileTheWindowIsBehind()
    {
        QWidget window;
        DesktopNotifier notifier(&window);
        window.show();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        notifier.notify(u"home"_s, u"seen anyway"_s, true, u"run"_s);
        QWidget other;
        other.show();
        QVERIFY(QTest::qWaitForWindowActive(&other));
        notifier.notify(u"home"_s, u"<b>pve</b> is down"_s, true, u"health"_s);
        QTRY_COMPARE(m_desktop.shown, QStringList {u"0 2 home: &lt;b&gt;pve&lt;/b&gt; is down"_s});

        const QSignalSpy wanted(&notifier, &DesktopNotifier::panelWanted);
        Q_EMIT m_desktop.ActionInvoked(8, u"default"_s); // another program's
        Q_EMIT m_desktop.ActionInvoked(7, u"default"_s);
        QTRY_COMPARE(wanted.size(), 1);
        QCOMPARE(wanted.first().first().toString(), u"health"_s);

        other.activateWindow();
        QTRY_VERIFY(other.isActiveWindow());
        notifier.notify(u"home"_s, u"healthy"_s, false, u"health"_s);
        QTRY_COMPARE(m_desktop.shown.last(), u"7 1 home: healthy"_s);
    }
};

QTEST_MAIN(TestDesktopNotifier)

} // namespace tst_desktopnotifier

#include "tst_desktopnotifier.moc"
