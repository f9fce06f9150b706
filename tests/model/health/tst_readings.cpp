// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Log lines and usage figures in the forms that Talos v1.13.9 and its kubelet gave.

#include "model/health/loglines.h"
#include "model/health/usage.h"

#include <QJsonObject>
#include <QTest>

namespace tst_readings {

using namespace castello;
using namespace Qt::StringLiterals;

class TestReadings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aLogLineLosesItsFractionAndStream()
    {
        for (const QString &prefix :
            {u".22101947Z stderr F"_s, u".221019470Z"_s, u"Z stdout P"_s}) {
            QCOMPARE(withPlainTime(u"2026-12-27T00:08:45"_s + prefix + u" text"_s),
                u"2026-12-27T00:08:45Z text"_s);
        }
        QCOMPARE(withPlainTime(u"stderr F text"_s), u"stderr F text"_s);
    }

    void aCachedSampleGivesNoRateOfZero()
    {
        const QDateTime start = QDateTime::fromString(u"2026-12-27T00:00:00Z"_s, Qt::ISODate);
        UsageHistory history;
        const auto look = [&](int now, int sampled) {
            const QJsonObject network {{u"time"_s, start.addSecs(sampled).toString(Qt::ISODate)},
                {u"rxBytes"_s, 1000 * (sampled + 1)},
                {u"txBytes"_s, 500 * (sampled + 1)}};
            const QJsonObject machine {{u"nodeName"_s, u"worker-1"_s}, {u"network"_s, network}};
            addUsage(history, readStatsSummary({{u"node"_s, machine}}, start.addSecs(now)).first());
        };
        look(2, 0);
        look(12, 10);
        look(15, 10);
        const UsageSeries series = history.first();
        QCOMPARE(series.trafficAt(series.points.size() - 1).value_or(std::pair(0, 0)).first, 1000);
    }
};

QTEST_GUILESS_MAIN(TestReadings)

} // namespace tst_readings

#include "tst_readings.moc"
