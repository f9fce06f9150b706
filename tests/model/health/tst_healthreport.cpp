// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/castleevent.h"
#include "tests/support/property.h"

#include <QTest>

namespace tst_healthreport {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

QDateTime at(int seconds)
{
    return timeOf(u"2027-01-05T12:00:00Z"_s).addSecs(seconds);
}

HealthReport after(
    const HealthReport &before, HealthState state, int seconds, const QDateTime &told = {})
{
    HealthItem item {HealthKind::Workload, u"web/shop"_s, u"Deployment"_s};
    item.state = state;
    item.since = told;
    return nextReport(before, {item}, at(seconds));
}

} // namespace

class TestHealthReport : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void saysSinceWhenAndWhetherThatIsKnown()
    {
        const HealthReport first = after({}, HealthState::Healthy, 0);
        QCOMPARE(first.summary(), u"Everything is healthy."_s);
        const HealthReport next = after(reportFromJson(toJson(first)), HealthState::Healthy, 7200);
        QCOMPARE(next.summary(), u"Everything has been healthy for at least 2 h 0 min."_s);
        const HealthItem seenFailing = after(next, HealthState::Failed, 7205).items.first();
        QVERIFY(seenFailing.isSinceExact);
        QCOMPARE(seenFailing.since, at(7205));
        QVERIFY(!after(next, HealthState::Failed, 90'000).items.first().isSinceExact);
        QCOMPARE(after(next, HealthState::Failed, 90'000, at(8000)).items.first().since, at(8000));
        // It failed and recovered while nobody looked.
        QCOMPARE(
            after(next, HealthState::Healthy, 90'000, at(80'000)).items.first().since, at(80'000));
    }

    void aNewMeasurementDoesNotRestartTheHealthyTime()
    {
        const HealthReport first = after({}, HealthState::Healthy, 0);
        const HealthItem fill {HealthKind::Disk, u"web/data"_s, u"PersistentVolumeClaim"_s};
        const HealthReport next = nextReport(first, {first.items.first(), fill}, at(7200));
        QCOMPARE(next.summary(), u"Everything has been healthy for at least 2 h 0 min."_s);
    }

    void aReplacementPodKeepsTheRootCause()
    {
        HealthItem item {HealthKind::Workload, u"web/shop"_s, u"Deployment"_s};
        HealthItem failed = item;
        failed.state = HealthState::Failed;
        failed.downMachines = {u"oak"_s};
        item.state = HealthState::Progressing;
        const HealthReport report = nextReport(nextReport({}, {failed}, at(0)), {item}, at(5));
        QCOMPARE(report.items.first().downMachines, failed.downMachines);
    }

    void bearsNoEndlessProgressFromCronToCron()
    {
        HealthReport report = after({}, HealthState::Progressing, 0);
        for (const int seconds : {601, 1202}) {
            report = after(reportFromJson(toJson(report)), HealthState::Progressing, seconds);
            QCOMPARE(report.items.first().reason, u"Stuck"_s);
        }
        HealthItem checked = report.items.first();
        checked.state = HealthState::Healthy;
        checked.isBeingChecked = true;
        QVERIFY(nextReport(report, {checked}, at(1800)).needsAttention());
        QVERIFY(!after(report, HealthState::Healthy, 1800).needsAttention());
    }

    void tellsEachTroubleOnceAndEachRecovery()
    {
        QVERIFY(test::holds("events alternate with the states that were reported", [] {
            HealthReport report;
            bool isAlarmed = false;
            int seconds = 0;
            for (const int state :
                *rc::gen::container<std::vector<int>>(40, rc::gen::inRange(0, 6))) {
                const HealthReport next = after(report, HealthState(state), seconds += 5);
                const HealthItem item = next.items.first();
                const HealthState was = report.items.value(0).state;
                const QList<CastleEvent> events = healthEvents(report, next);
                RC_ASSERT(events.size()
                    == ((isAlarmed || item.needsAttention()) && was != item.state ? 1 : 0));
                isAlarmed = events.isEmpty() ? isAlarmed : events.first().isWarning;
                RC_ASSERT(isAlarmed == next.needsAttention());
                RC_ASSERT(!(was >= HealthState::Degraded
                    && item.state == HealthState::Progressing)); // a retry is no recovery
                RC_ASSERT(item.since
                    == (was == item.state && seconds > 5 ? report.items.first().since
                                                         : at(seconds)));
                report = next;
            }
        }));
    }

    void givesEachLineOfALogOnce()
    {
        QVERIFY(test::holds("however it is cut, and wherever its connection breaks", [] {
            const int count = *rc::gen::inRange(1, 60);
            const int tail = 60;
            LogLines log;
            QStringList given;
            QStringList all;
            for (int written = 0; written < count;) {
                written = *rc::gen::inRange(written + 1, count + 1);
                while (all.size() < written) {
                    all.append(u"line é %1"_s.arg(all.size() / 2)); // each twice
                }
                const QByteArray text
                    = all.last(std::min(tail, written)).join(u'\n').toUtf8() + '\n';
                const qsizetype cut = *rc::gen::inRange<qsizetype>(0, text.size());
                given += log.take(text.first(cut));
                given += written == count || *rc::gen::arbitrary<bool>()
                    ? log.take(text.sliced(cut))
                    : QStringList();
                log.beginAgain();
            }
            RC_ASSERT(given == all);
        }));
    }

    void breaksALineThatNeverEnds()
    {
        LogLines log;
        QCOMPARE(log.take(QByteArray(LogLines::kLongestLine * 2 + 5, 'x')).size(), 2);
        QCOMPARE(log.finish(), QStringList {u"xxxxx"_s});
    }
};

QTEST_GUILESS_MAIN(TestHealthReport)

} // namespace tst_healthreport

#include "tst_healthreport.moc"
