// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// While two hundred machines are rehearsed, the window stays quick: no event handler outside
// rendering works for longer than 50 ms. Measured in processor time of the interface's thread and
// held against a piece of work that is measured right after it, so that a slow or busy machine does
// not decide.
#include "tests/acceptance/window/windowdriver.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"

#include <QApplication>
#include <QQuickWidget>
#include <QThread>
#include <QTimer>

#include <ctime>

namespace tst_windowwatchdog {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kLong = 900'000; ///< milliseconds; for the run as a whole
constexpr double kBar = 50; ///< milliseconds, what one handler may take
constexpr double kYardstick = 5; ///< milliseconds, what measuredYardstick() is on an idle computer
constexpr int kWorkers = 197;

/// Processor time of this thread, in milliseconds.
double spentTime()
{
    timespec spent {};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &spent);
    return double(spent.tv_sec) * 1e3 + double(spent.tv_nsec) / 1e6;
}

/// Milliseconds that this computer needs just now for work of the kind that handlers do.
double measuredYardstick()
{
    const double before = spentTime();
    QMap<QString, QStringList> words;
    for (int i = 0; i < 6'000; ++i) {
        words[u"machine %1"_s.arg(i * 7'919 % 1'000)].append(QString::number(i));
    }
    return words.size() == 1'000 ? spentTime() - before : qQNaN();
}

bool isRendering(const QObject *receiver, QEvent::Type type)
{
    switch (type) {
    case QEvent::UpdateRequest:
    case QEvent::UpdateLater:
    case QEvent::Paint:
    case QEvent::Expose:
        return true;
    case QEvent::Timer: // a QQuickWidget draws its scene from a timer of its own
        return qobject_cast<const QQuickWidget *>(receiver) != nullptr;
    default:
        return false;
    }
}

/// Knows the longest handler since it was last asked.
class WatchedApplication : public QApplication
{
public:
    using QApplication::QApplication;

    bool notify(QObject *receiver, QEvent *event) override
    {
        const bool isOurs = QThread::currentThread() == thread(); // the engine has its own
        if (!isOurs || m_depth > 0 || isRendering(receiver, event->type())) {
            return QApplication::notify(receiver, event);
        }
        const QObject *parent = receiver->parent();
        const QByteArray who = QByteArray(receiver->metaObject()->className()) + " of "
            + (parent == nullptr ? "nobody" : parent->metaObject()->className()) + ", event "
            + QByteArray::number(event->type());
        ++m_depth;
        const double before = spentTime();
        const bool result = QApplication::notify(receiver, event);
        const double spent = spentTime() - before;
        --m_depth;
        ++m_handlers;
        judge(spent, who);
        return result;
    }

    void restart()
    {
        m_longest = 0;
        m_handlers = 0;
        m_culprit.clear();
    }
    /// Milliseconds, as they would be on an idle computer.
    [[nodiscard]] double longest() const { return m_longest; }
    [[nodiscard]] qint64 handlers() const { return m_handlers; }
    [[nodiscard]] QByteArray culprit() const { return m_culprit; }

private:
    void judge(double spent, const QByteArray &who)
    {
        if (spent <= m_longest) {
            return;
        }
        const double calm = spent * kYardstick / std::max(kYardstick, measuredYardstick());
        if (calm > m_longest) {
            m_longest = calm;
            m_culprit = who;
            qInfo("%.1f ms, calmly %.1f: %s", spent, calm, who.constData());
        }
    }

    int m_depth = 0;
    double m_longest = 0;
    qint64 m_handlers = 0;
    QByteArray m_culprit;
};

WatchedApplication *watched()
{
    return static_cast<WatchedApplication *>(QCoreApplication::instance());
}

/// The sample with two hundred machines, small enough for its host.
QByteArray twoHundredMachines()
{
    QByteArray text = sampleCastleText();
    text.replace("192.168.1.0/24", "192.168.0.0/16");
    text.replace("192.168.1.155-192.168.1.179", "192.168.3.1-192.168.3.250");
    text.replace("vmids: 420-499", "vmids: 1000-1249");
    text.replace(
        "role: worker\n    count: 3", "role: worker\n    count: " + QByteArray::number(kWorkers));
    text.replace("[home/pve]", "[home/pve, home/pve2, home/pve3, home/pve4]"); // a storage each
    text.replace("cores: 4", "cores: 1");
    text.replace("memory: 8GiB", "memory: 2GiB");
    text.replace("systemDisk: 40GiB", "systemDisk: 10GiB");
    text.replace("longhorn: 100GiB", "longhorn: 10GiB");
    return text;
}

} // namespace

class TestWindowWatchdog : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void seesALongHandler();
    void rehearsesTwoHundredMachines();

private:
    static void rehearse();
};

/// The watchdog itself can bark.
void TestWindowWatchdog::seesALongHandler()
{
    watched()->restart();
    QTimer::singleShot(0, this, [] {
        for (double calm = 0; calm < 4 * kBar; calm += kYardstick) {
            (void)measuredYardstick(); // slower wherever the measure is
        }
    });
    QTRY_VERIFY(watched()->longest() > kBar);
}

void TestWindowWatchdog::rehearse()
{
    WindowDriver driver;
    Workspace *workspace = driver.window().workspace();
    workspace->access.setSpeed(20);
    workspace->session.replaceText(twoHundredMachines());
    QCOMPARE(driver.errorCount(), 0);
    driver.click(u"deployButton"_s);
    QTRY_VERIFY_WITH_TIMEOUT(driver.see(u"consentGo"_s), kLong);
    driver.click(u"consentGo"_s);
    watched()->restart();
    QTRY_VERIFY_WITH_TIMEOUT(driver.hasEnded(RunReport::Kind::Deployed), kLong);
    qInfo("%lld handlers, the longest %.1f ms (%s)",
        watched()->handlers(),
        watched()->longest(),
        watched()->culprit().constData());
}

/// A computer that others share loses time now and then, in whichever handler is on; a handler that
/// works for too long does so in each rehearsal.
void TestWindowWatchdog::rehearsesTwoHundredMachines()
{
    for (int tries = 0; tries < 3 && (tries == 0 || watched()->longest() > kBar); ++tries) {
        rehearse();
        if (QTest::currentTestFailed()) {
            return;
        }
    }
    QVERIFY(watched()->handlers() > 1000);
    QVERIFY2(watched()->longest() <= kBar, watched()->culprit().constData());
}

int main(int argc, char **argv)
{
    qputenv("QTEST_FUNCTION_TIMEOUT", QByteArray::number(2 * kLong));
    WatchedApplication application(argc, argv);
    TestWindowWatchdog test;
    return QTest::qExec(&test, argc, argv);
}

} // namespace tst_windowwatchdog

#include "tst_windowwatchdog.moc"
