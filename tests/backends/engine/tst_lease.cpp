// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Two computers with the same castle.
#include "backends/engine/core/lease.h"
#include "backends/engine/observation/observer.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/virtualclock.h"

#include <QSysInfo>
#include <QTest>

namespace tst_lease {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kOther = u"another computer"_s;

bool isLeased(CastleStage &stage)
{
    return stage.state().join(u'\n').contains(u"lease"_s);
}

} // namespace

class TestLease : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void holdsOthersOffUntilTheRunIsOver_data();
    void holdsOthersOffUntilTheRunIsOver();
    void endsByItself();
    void isTakenOffByWhoCancels();
    void whatAnInterruptedCreateLeftBearsNone();
    void aLongPauseEndsWhereAnotherTookOver();

private:
    /// Runs until a call is made that contains the text, and dies or is cancelled then.
    void runUntil(const QString &call, bool dies);

    std::unique_ptr<CastleStage> m_stage;
};

void TestLease::runUntil(const QString &call, bool dies)
{
    std::stop_source stop;
    bool isDead = false;
    m_stage->fate = [&](const QString &made) {
        if (made.contains(call) && !stop.stop_requested()) {
            isDead = dies;
            m_stage->universe.scheduler.after(0ms, [stop]() mutable { stop.request_stop(); });
        }
        return isDead ? Fate::NeverSent : Fate::Answered;
    };
    const auto outcome = m_stage->run(Plan::Purpose::Deploy, stop.get_token());
    m_stage->fate = {};
    QVERIFY(stop.stop_requested());
    QVERIFY(!outcome || !*outcome || !(*outcome)->isComplete());
}

void TestLease::holdsOthersOffUntilTheRunIsOver_data()
{
    QTest::addColumn<int>("before"); // workers
    QTest::newRow("the first deploy") << 0;
    QTest::newRow("a castle that lives") << 2;
}

void TestLease::holdsOthersOffUntilTheRunIsOver()
{
    QFETCH(const int, before);
    m_stage = std::make_unique<CastleStage>(CastleBuilder().workers(before).castle());
    if (before > 0) {
        QVERIFY((*m_stage->run(Plan::Purpose::Deploy))->isComplete());
        QVERIFY(!isLeased(*m_stage));
    }
    m_stage->castle.groups[1].count = 3;
    runUntil(u"status/start"_s, true);
    QVERIFY(isLeased(*m_stage));

    const QString own = std::exchange(m_stage->journal, kOther);
    const QStringList left = m_stage->state();
    const auto planned = m_stage->plan(Plan::Purpose::Deploy);
    const QString name = QSysInfo::machineHostName();
    QVERIFY(planned && *planned && (*planned)->plan.noteTexts().filter(name).size() == 1);
    const auto refused = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(refused && !*refused);
    QCOMPARE(refused->error().code, ErrorCode::Conflict);
    QVERIFY2(refused->error().message.contains(name), qPrintable(refused->error().message));
    QCOMPARE(m_stage->state().filter(u"VM "_s), left.filter(u"VM "_s));

    m_stage->journal = own;
    const auto finished = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(finished && *finished && (*finished)->isComplete());
    QVERIFY(!isLeased(*m_stage));
    m_stage->journal = kOther;
    const auto destroyed = m_stage->run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed && (*destroyed)->isComplete());
}

void TestLease::endsByItself()
{
    m_stage = std::make_unique<CastleStage>(CastleBuilder().castle());
    runUntil(u"status/start"_s, true);
    m_stage->universe.scheduler.advance(1h);
    m_stage->journal = kOther;
    const auto finished = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(finished && *finished && (*finished)->isComplete());
    QVERIFY(!isLeased(*m_stage));
}

void TestLease::isTakenOffByWhoCancels()
{
    m_stage = std::make_unique<CastleStage>(CastleBuilder().castle());
    runUntil(u"status/start"_s, false);
    QVERIFY(!isLeased(*m_stage));
}

void TestLease::whatAnInterruptedCreateLeftBearsNone()
{
    m_stage = std::make_unique<CastleStage>(CastleBuilder().castle());
    runUntil(u"PUT /api2/json/nodes/pve/qemu/400/config"_s, true); // its tags
    const auto destroyed = m_stage->run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed && (*destroyed)->isComplete());
    QVERIFY(m_stage->universe.world.vms.empty());
}

void TestLease::aLongPauseEndsWhereAnotherTookOver()
{
    m_stage = std::make_unique<CastleStage>(CastleBuilder().castle());
    const auto site = m_stage->open();
    Plan plan;
    QVERIFY((*m_stage->run(Plan::Purpose::Deploy))->isComplete());
    const auto await = [this](Async<void> task) {
        return runInVirtualTime(m_stage->universe.scheduler, std::move(task)).value();
    };
    const auto look = [this](const SitePointer &where) {
        return runInVirtualTime(m_stage->universe.scheduler, observe(where, {}, {}))->value();
    };
    const ClusterPointer cluster = look(site);
    QVERIFY(await(takeLease(cluster, plan, {})));
    m_stage->universe.scheduler.advance(2h);
    QVERIFY(await(keepLease(cluster, {}))); // nobody came: it is ours again

    m_stage->universe.scheduler.advance(2h);
    m_stage->journal = kOther;
    QVERIFY(await(takeLease(look(m_stage->open()), plan, {})));
    QCOMPARE(await(keepLease(cluster, {})).error().code, ErrorCode::Conflict);
}

QTEST_GUILESS_MAIN(TestLease)

} // namespace tst_lease

#include "tst_lease.moc"
