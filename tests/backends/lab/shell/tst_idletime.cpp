// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/async/pendingwork.h"
#include "backends/lab/client/attachedclock.h"
#include "backends/lab/shell/controlsocket.h"
#include "tests/support/await.h"
#include "tests/support/property.h"
#include "tests/support/timeouts.h"

#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <ranges>

namespace tst_idletime {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace std::chrono;
using IdleTime = AttachedClock::IdleTime;

/// A lab that runs in real time, so only skipping lets an hour pass during a test.
struct SlowLab
{
    QTemporaryDir folder;
    QString socket = folder.filePath(u"lab.sock"_s);
    lab::LabShell shell {1};
    lab::ControlSocket control {shell};
    bool isRunning = shell.start() && control.listen(socket);
};

class TestIdleTime : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void skipsExactlyToTheFirstClientThatWakes()
    {
        QVERIFY(test::holds("skips agree with the clients' wake-up times", [] {
            lab::IdleClients clients;
            std::array<milliseconds, 3> heard {};
            std::array<milliseconds, 3> expected {};
            std::map<int, milliseconds> wakesAt;
            milliseconds now {0};
            for (int turn = 0; turn < 50; ++turn) {
                const int client = *rc::gen::inRange(0, 3);
                const milliseconds time(*rc::gen::inRange(0, 100));
                if (const int action = *rc::gen::element(0, 0, 0, 1, 2); action == 0) {
                    clients.report(&heard[client], time, [&heard, client](milliseconds skipped) {
                        heard[client] += skipped;
                    });
                    wakesAt[client] = now + time;
                } else if (action == 1) {
                    clients.detach(&heard[client]);
                    wakesAt.erase(client);
                } else {
                    clients.elapse(time);
                    now += time;
                }
                const auto first
                    = wakesAt.empty() ? now : std::ranges::min(std::views::values(wakesAt));
                const milliseconds skipped = clients.skip();
                RC_ASSERT(skipped == std::max(first - now, 0ms));
                now += skipped;
                for (const int attached : std::views::keys(wakesAt)) {
                    expected[attached] += skipped;
                }
                RC_ASSERT(heard == expected);
            }
        }));
    }

    void theLabAndItsClientSkipTogether()
    {
        SlowLab lab;
        QVERIFY(lab.isRunning);
        bool hasHappened = false;
        lab.shell.universe().scheduler.after(30min, [&hasHappened] { hasHappened = true; });
        const AttachedClock clock(lab.socket, 1, IdleTime::Skip);
        const auto sleep = clock.sleepFor(1h, {});
        QTRY_VERIFY(sleep.isReady());
        QVERIFY(hasHappened);
        QVERIFY(abs(clock.now() - lab.shell.universe().scheduler.now()) < 1min);
    }

    void nothingIsSkippedWhileAClientIsBusy_data()
    {
        QTest::addColumn<bool>("isAnotherClient");
        QTest::newRow("a call is pending") << false;
        QTest::newRow("another client is attached") << true;
    }

    void nothingIsSkippedWhileAClientIsBusy()
    {
        QFETCH(const bool, isAnotherClient);
        SlowLab lab;
        QVERIFY(lab.isRunning);
        std::shared_ptr<void> obstacle = std::make_shared<PendingWork>();
        if (isAnotherClient) {
            obstacle = std::make_shared<AttachedClock>(lab.socket, 1, IdleTime::Wait);
        }
        const AttachedClock clock(lab.socket, 1, IdleTime::Skip);
        const auto sleep = clock.sleepFor(10min, {});
        const SystemClock realTime;
        QVERIFY(test::await(realTime.sleepFor(100ms, {}))); // the chance to skip by mistake
        const auto simulated = clock.now();
        QVERIFY(simulated < realTime.now() + 5s);
        obstacle.reset();
        QTRY_VERIFY(sleep.isReady());
    }

    void skippingResumesAfterTheIdleReportHasExpired()
    {
        constexpr double kSpeed = 100; // the sleep would take over two minutes without skipping
        const QTemporaryDir folder;
        const QString socket = folder.filePath(u"lab.sock"_s);
        lab::LabShell shell(kSpeed);
        lab::ControlSocket control(shell);
        QVERIFY(shell.start() && control.listen(socket));
        auto busy = std::make_unique<AttachedClock>(socket, kSpeed, IdleTime::Wait);
        const AttachedClock clock(socket, kSpeed, IdleTime::Skip);
        const auto began = shell.universe().scheduler.now();
        const auto sleep = clock.sleepFor(4h, {});
        QTRY_VERIFY(shell.universe().scheduler.now() > began + 1min);
        busy.reset();
        QTRY_VERIFY(sleep.isReady());
    }

    void sleepsAndCancelsWithoutALab()
    {
        const QTemporaryDir folder;
        const AttachedClock clock(folder.filePath(u"lab.sock"_s), 100, IdleTime::Skip);
        QVERIFY(test::await(clock.sleepFor(1s, {})));
        std::stop_source stop;
        auto sleep = clock.sleepFor(24h, stop.get_token());
        stop.request_stop();
        QCOMPARE(test::codeOf(test::await(std::move(sleep))), ErrorCode::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestIdleTime)

} // namespace tst_idletime

#include "tst_idletime.moc"
