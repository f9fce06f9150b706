// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/healthrecords.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_healthrecords {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

const QDateTime kNow = timeOf(u"2027-01-05T12:00:00Z"_s);

CastleEvent eventAt(qint64 secondsAgo, int count = 1)
{
    return {.id = QString::number(secondsAgo), .time = kNow.addSecs(-secondsAgo), .count = count};
}

} // namespace

class TestHealthRecords : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void keepsEachEventOnceForAWeek()
    {
        const QTemporaryDir folder;
        HealthRecords window(folder.path());
        HealthRecords cron(folder.path());
        QCOMPARE(window.keepEvents({eventAt(5), eventAt(6 * 86'400), eventAt(8 * 86'400)}, kNow),
            (QList {eventAt(6 * 86'400), eventAt(5)}));
        QCOMPARE(cron.keepEvents({eventAt(5), eventAt(1)}, kNow), QList {eventAt(1)});
        QCOMPARE(window.keepEvents({eventAt(5, 3), eventAt(1)}, kNow).size(), 2);
        QCOMPARE(cron.readEvents(kNow.addDays(2)), (QList {eventAt(5, 3), eventAt(1)}));
        QFile file(folder.filePath(u"health/events.jsonl"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count('\n'), 2);
    }

    void losesOnlyTheLineThatWasTorn()
    {
        const QTemporaryDir folder;
        HealthRecords records(folder.path());
        records.keepEvents({eventAt(9), eventAt(8)}, kNow);
        QFile file(folder.filePath(u"health/events.jsonl"_s));
        QVERIFY(file.resize(file.size() - 10));
        records.keepEvents({eventAt(7)}, kNow);
        QCOMPARE(records.readEvents(kNow), (QList {eventAt(9), eventAt(7)}));
    }

    void dropsTheOldestOfTooManyForGood()
    {
        const QTemporaryDir folder;
        HealthRecords records(folder.path());
        QList<CastleEvent> flood;
        for (qint64 age = 0; age < HealthRecords::kMostEvents + 10; ++age) {
            flood << eventAt(age);
        }
        records.keepEvents(flood, kNow);
        QCOMPARE(records.readEvents(kNow).first(), eventAt(HealthRecords::kMostEvents - 1));
        QCOMPARE(records.keepEvents(flood, kNow).size(), 0);
    }

    void joinsTheUsageOfTwoPrograms()
    {
        const QTemporaryDir folder;
        for (const qint64 ago : {60, 120}) {
            const UsageSeries series {
                .name = u"oak"_s, .points = {{kNow.toSecsSinceEpoch() - ago}}};
            HealthRecords(folder.path()).keepUsage({{series.id(), series}}, kNow);
        }
        QCOMPARE(HealthRecords(folder.path()).readUsage(kNow).first().points.size(), 2);
    }

    void tellsEventsThatItCannotKeep()
    {
        const QTemporaryDir folder;
        QVERIFY(QFile(folder.filePath(u"health"_s)).open(QIODevice::WriteOnly));
        HealthRecords records(folder.path());
        QCOMPARE(records.keepEvents({eventAt(1)}, kNow).size(), 1);
        QVERIFY(records.trouble()->message.contains(QDir::toNativeSeparators(folder.path())));
    }
};

QTEST_GUILESS_MAIN(TestHealthRecords)

} // namespace tst_healthrecords

#include "tst_healthrecords.moc"
