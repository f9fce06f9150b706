// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/logreader.h"
#include "backends/lab/core/operations/outage.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/await.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_logreader {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestLogReader : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_stage.lookOnce();
        m_lines.clear();
        m_breaks.clear();
    }

    void cleanup() { m_stage.universe.guests.mishaps = {}; }

    void keepsAMebibyteOfAService()
    {
        QVERIFY(m_stage.wait(read(u"worker-1/kubelet"_s, {.source = {}, .tail = 0})));
        QCOMPARE(m_lines, QStringList());
        m_stage.universe.guests.mishaps.add(lab::Mishap::NoisyLog, u"kubelet"_s);
        QVERIFY(m_stage.wait(read(u"worker-1/kubelet"_s, {.source = {}, .tail = -1})));
        QCOMPARE(
            m_lines.size(), (1 << 20) / (m_lines.first().size() + 11)); // fractions, line break
        QVERIFY(!m_lines.first().endsWith(u"000000000"));
    }

    void givesTheTailOfTheKernel()
    {
        QVERIFY(m_stage.wait(read(u"worker-1"_s, {.source = {}, .tail = 2})));
        QCOMPARE(m_lines.size(), 2);
        CASTELLO_SAYS(m_lines.last(), u"[talos] service[");
    }

    void followsThroughARestart_data()
    {
        QTest::addColumn<QString>("name");
        QTest::newRow("kernel") << u"worker-1"_s;
        QTest::newRow("service") << u"worker-1/kubelet"_s;
        QTest::newRow("static pod") << u"controlplane-1/kube-apiserver"_s;
        QTest::newRow("pod") << u"kube-system/kube-apiserver-controlplane-1"_s;
    }

    void followsThroughARestart()
    {
        QFETCH(const QString, name);
        std::stop_source stop;
        auto reading = read(name, {.source = {}, .tail = 50, .follows = true}, stop.get_token());
        m_stage.universe.scheduler.advance(1min);
        const qsizetype before = m_lines.size();
        lab::loseHost(m_stage.universe.world, u"pve1"_s, 30s);
        m_stage.universe.scheduler.advance(4min);
        stop.request_stop();
        QCOMPARE(codeOf(m_stage.wait(std::move(reading))), ErrorCode::Cancelled);
        QCOMPARE(m_breaks, (QList {true, false}));
        QVERIFY(before > 0 && m_lines.size() > before);
        QCOMPARE(m_lines.removeDuplicates(), 0);
    }

    void saysWhyThereIsNone()
    {
        CASTELLO_SAYS(m_stage.wait(read(u"worker-1/nothing"_s, {.source = {}, .follows = true}))
                          .error()
                          .detail,
            u"not registered");
        CASTELLO_SAYS(
            m_stage.wait(read(u"blog"_s, {.source = {}, .isPrevious = true})).error().detail,
            u"previous terminated");
        QCOMPARE(codeOf(findLog(m_stage.lookout->seen, u"nobody"_s)), ErrorCode::NotFound);
    }

    void endsWithItsPod()
    {
        auto reading = read(u"blog"_s, {.source = {}, .follows = true});
        m_stage.universe.scheduler.advance(5s);
        QVERIFY(m_stage.cluster().kubernetes.evict(findLog(m_stage.lookout->seen, u"blog"_s)->pod));
        QCOMPARE(codeOf(m_stage.wait(std::move(reading))), ErrorCode::NotFound);
    }

private:
    Async<void> read(const QString &name, LogOrder order, std::stop_token stop = {})
    {
        order.source = findLog(m_stage.lookout->seen, name).value();
        const LogListener listener {[this](const QStringList &lines) { m_lines += lines; },
            [this](const std::optional<Error> &why) { m_breaks << why.has_value(); }};
        return readLog(m_stage.lookout, order, listener, std::move(stop));
    }

    LivingStage m_stage;
    QStringList m_lines;
    QList<bool> m_breaks;
};

QTEST_GUILESS_MAIN(TestLogReader)

} // namespace tst_logreader

#include "tst_logreader.moc"
