// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/async/deadline.h"
#include "backends/async/pool.h"
#include "tests/support/timeouts.h"
#include "tests/support/virtualclock.h"

#include <QTest>

namespace tst_virtualtime {

using namespace castello;
using namespace castello::test;
using namespace std::chrono_literals;

Async<int> countInPool(int times)
{
    int count = 0;
    while (count < times) {
        count = co_await runInPool([count] { return count + 1; });
    }
    co_return count;
}

class TestVirtualTime : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aDeadlineIgnoresRealTime()
    {
        lab::Scheduler scheduler({});
        const Deadline simulated(VirtualClock(scheduler), 1ms, {});
        const Deadline real(5ms, {});
        QTRY_VERIFY(real.hasExpired());
        QVERIFY(!simulated.hasExpired());
        scheduler.advance(1ms);
        QVERIFY(simulated.hasExpired() && simulated.token().stop_requested());
    }

    void aDestroyedDeadlineLeavesNoEvent()
    {
        lab::Scheduler scheduler({});
        {
            const Deadline deadline(VirtualClock(scheduler), 1s, {});
        }
        QVERIFY(!scheduler.runNext());
    }

    void workInThePoolTakesNoTime()
    {
        lab::Scheduler scheduler({});
        scheduler.after(1s, [] { });
        const auto count = runInVirtualTime(scheduler, countInPool(200));
        QVERIFY(count && *count == 200);
        QCOMPARE(scheduler.now(), lab::Scheduler::Time());
    }
};

QTEST_GUILESS_MAIN(TestVirtualTime)

} // namespace tst_virtualtime

#include "tst_virtualtime.moc"
