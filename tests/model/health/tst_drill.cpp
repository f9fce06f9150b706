// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/drill.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_drill {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Vitals sampleAt(std::chrono::seconds time, int members, int pods)
{
    return {time,
        {{Gauge::Kind::Etcd, {}, members, 3}, {Gauge::Kind::Application, u"blog"_s, pods, 2}},
        {{u"a"_s, u"10.0.0.1"_s}}};
}

} // namespace

class TestDrill : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reportsHowLowAndHowLong()
    {
        QCOMPARE(drillReport({},
                     {sampleAt(100s, 3, 2),
                         sampleAt(110s, 2, 0),
                         sampleAt(140s, 2, 1),
                         sampleAt(200s, 3, 2),
                         sampleAt(240s, 3, 2)},
                     12s),
            (QStringList {u"Result: unavailable for some time: blog."_s,
                u"etcd members: quorum held; 2 of 3 were up at the worst point; degraded for 1 min 30 s."_s,
                u"blog: the application was unavailable for 30 s; 0 of 2 were up at the worst point; degraded for 1 min 30 s."_s,
                u"Reason for the downtime of blog: all pods of a Deployment were on the failed machines. Kubernetes replaces such pods after five minutes."_s,
                u"Health check: reported the simulated failure after 12 s."_s,
                u"End of the failure drill: everything was up 1 min 40 s after it started, in simulated time."_s}));
    }

    void saysWhatDidNotComeBack()
    {
        const QString report
            = drillReport({}, {sampleAt(0s, 3, 2), sampleAt(5s, 1, 2), sampleAt(25s, 1, 2)}, {})
                  .join(u'\n');
        CASTELLO_SAYS(report, u"no quorum for 20 s");
        CASTELLO_SAYS(report,
            u"blog: the simulated failure caused no downtime.\nHealth check: reported no new "
            u"problem during the simulated failure.\nEnd of the "
            u"failure drill: not everything");
    }

    void namesTheApplicationThatWaitsForItsVolume()
    {
        QList<Vitals> samples {sampleAt(0s, 3, 2), sampleAt(5s, 2, 0), sampleAt(25s, 3, 2)};
        samples.first().gauges.last().hasOwnVolume = true;
        const QString report = drillReport({.isEndedEarly = true}, samples, {}).join(u'\n');
        CASTELLO_SAYS(report, u"you ended the failure early");
        CASTELLO_SAYS(report, u"downtime of blog: a pod with a ReadWriteOnce volume waits");
        QVERIFY(!report.contains(u"five minutes"));
    }

    void namesAddressesThatDependOnDhcp()
    {
        Vitals after = sampleAt(60s, 3, 2);
        after.addresses[u"a"_s] = u"10.0.0.9"_s;
        after.byDhcp = {u"b"_s};
        CASTELLO_SAYS(drillReport({Drill::Kind::Dhcp}, {sampleAt(0s, 3, 2), after}, {}).first(),
            u"their address: b, a");
    }
};

QTEST_GUILESS_MAIN(TestDrill)

} // namespace tst_drill

#include "tst_drill.moc"
