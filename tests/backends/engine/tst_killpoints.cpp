// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle of six machines is deployed, grows, shrinks, changes and is destroyed. Each of these
// runs is hit once: the application dies before or after one of its calls, or before one of its
// lines in the journal, or a call or its answer is lost. The next run must bring the world to where
// an undisturbed life has it. In CI some moments, spread over the runs; with CASTELLO_ALL_MOMENTS
// every one; with CASTELLO_MOMENT=N only the Nth, told in full. In some rows Proxmox's HA manager
// has the VMs: it goes on with what the dead application asked it for.
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/moment.h"
#include "tests/support/castlebuilder.h"

#include <QRandomGenerator>
#include <QTest>

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr int kStride = 3; ///< between two moments, in a run that does not take every one
#else
constexpr int kStride = 2;
#endif

const QList<Chapter> &chapters()
{
    static const QList<Chapter> all {
        {u"deploy"_s, [](Castle &) {}},
        {u"grow"_s, [](Castle &castle) { castle.groups[1].count = 4; }},
        {u"change"_s,
            [](Castle &castle) { castle.groups[1].memory = Mebibytes::fromGibibytes(10); }},
        {u"shrink"_s, [](Castle &castle) { castle.groups[1].count = 3; }},
        {u"destroy"_s, [](Castle &) {}, Plan::Purpose::Destroy},
    };
    return all;
}

Castle sixMachines()
{
    return CastleBuilder().castle();
}

/// What an undisturbed life comes to after each chapter.
QList<QStringList> undisturbedStates()
{
    CastleStage stage(sixMachines());
    QList<QStringList> states;
    for (const Chapter &chapter : chapters()) {
        chapter.edit(stage.castle);
        const auto outcome = stage.run(chapter.purpose);
        if (!outcome || !*outcome || !(*outcome)->isComplete()) {
            qWarning().noquote() << chapter.name
                                 << (outcome && !*outcome ? outcome->error().toString()
                                            : outcome     ? (*outcome)->words.join(u'\n')
                                                          : u"waits for ever"_s);
        }
        states << stage.state();
    }
    return states;
}

void giveToHa(lab::Universe &universe)
{
    for (const auto &[vmid, vm] : universe.world.vms) {
        if (!universe.world.ha.resources().contains(vmid)) {
            universe.world.ha.add(vmid);
        }
    }
    universe.scheduler.advance(1min);
}

QString difference(const QStringList &found, const QStringList &expected)
{
    QStringList lines;
    for (const QString &line : found) {
        if (!expected.contains(line)) {
            lines << u"+ "_s + line;
        }
    }
    for (const QString &line : expected) {
        if (!found.contains(line)) {
            lines << u"- "_s + line;
        }
    }
    return lines.join(u'\n');
}

} // namespace

class TestKillPoints : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void survives_data();
    void survives();
    void aMachineRebootsWithTheLastRunsConfigWhileItIsOfferedAgain();

private:
    /// Whether anything came in any chapter.
    bool live(Blow blow, int nth, bool isUnderHa, QStringList &troubles);
    QList<QStringList> m_expected;
};

void TestKillPoints::initTestCase()
{
    m_expected = undisturbedStates();
    for (qsizetype i = 0; i < chapters().size(); ++i) {
        const int machines = int(m_expected.at(i).filter(u"VM "_s).size());
        QCOMPARE(machines, (QList {6, 7, 7, 6, 0}).at(i));
    }
}

bool TestKillPoints::live(Blow blow, int nth, bool isUnderHa, QStringList &troubles)
{
    CastleStage stage(sixMachines());
    bool hasCome = false;
    for (qsizetype i = 0; i < chapters().size(); ++i) {
        const Chapter &chapter = chapters().at(i);
        chapter.edit(stage.castle);
        QString what;
        {
            Moment moment(stage, blow, nth);
            const auto hit = stage.run(chapter.purpose, moment.stop());
            moment.settle();
            hasCome = hasCome || moment.hasCome();
            what = u"%1, %2: "_s.arg(chapter.name, moment.what());
            if (!hit && !isDeath(blow)) {
                troubles << what + u"it waits for ever"_s;
            }
        }
        if (nth % 2 == 0) {
            stage.universe.scheduler.advance(3min); // somebody notices it later
        }
        const auto again = stage.run(chapter.purpose);
        if (!again || !*again || !(*again)->isComplete()) {
            troubles << what + u"the next run is not complete: "_s
                    + (again && !*again ? again->error().toString()
                            : again     ? (*again)->words.join(u" | "_s)
                                        : u"it waits for ever"_s);
            return hasCome;
        }
        if (isUnderHa) {
            giveToHa(stage.universe); // and see what it still has in mind
        }
        if (const QString wrong = difference(stage.state(), m_expected.at(i)); !wrong.isEmpty()) {
            troubles << what + u"the world is another one:\n"_s + wrong;
        }
        const auto rest = stage.plan(chapter.purpose);
        if (!rest || !*rest || !(*rest)->plan.isEmpty()) {
            troubles << what + u"there is still something to do"_s;
        }
    }
    return hasCome;
}

void TestKillPoints::survives_data()
{
    QTest::addColumn<Blow>("blow");
    QTest::addColumn<bool>("isUnderHa");
    QTest::newRow("death before a call") << Blow::DeathBeforeCall << false;
    QTest::newRow("death after a call") << Blow::DeathAfterCall << false;
    QTest::newRow("death before a line of the journal") << Blow::DeathBeforeLine << false;
    QTest::newRow("a call that is not made") << Blow::NeverSent << false;
    QTest::newRow("a lost request") << Blow::RequestLost << false;
    QTest::newRow("a lost answer") << Blow::AnswerLost << false;
    QTest::newRow("death after a call, under HA") << Blow::DeathAfterCall << true;
    QTest::newRow("a lost answer, under HA") << Blow::AnswerLost << true;
}

void TestKillPoints::survives()
{
    QFETCH(const Blow, blow);
    QFETCH(const bool, isUnderHa);
    const bool isThorough = qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS");
    const int only = qEnvironmentVariableIntValue("CASTELLO_MOMENT");
    QRandomGenerator random(quint32(blow) + 1);
    const int stride = isUnderHa ? 3 * kStride : kStride; // of the same, a few more
    QStringList troubles;
    int lives = 0;
    for (int nth = std::max(1, only);;) {
        QStringList found;
        const bool hasCome = live(blow, nth, isUnderHa, found);
        for (const QString &trouble : std::as_const(found)) {
            troubles << u"moment %1: %2"_s.arg(nth).arg(trouble);
        }
        if (!hasCome || only > 0) {
            break;
        }
        ++lives;
        // Later ones are mostly looks at machines that are not ready yet.
        nth += isThorough ? 1 : stride * (1 + nth / 3 + int(random.bounded(8)));
    }
    qInfo() << lives << "lives";
    QVERIFY2(troubles.isEmpty(),
        qPrintable(u"%1 troubles\n%2"_s.arg(troubles.size())
                .arg(troubles.first(std::min<qsizetype>(3, troubles.size())).join(u'\n'))));
    QVERIFY(lives * stride > 5 || only > 0);
}

void TestKillPoints::aMachineRebootsWithTheLastRunsConfigWhileItIsOfferedAgain()
{
    CastleStage stage(CastleBuilder().controlPlanes(1).workers(0).withoutLonghorn().castle());
    std::stop_source stop;
    bool wasSent = false;
    stage.fate = [&](const QString &call) {
        if (std::exchange(wasSent, call.endsWith(u"ApplyConfiguration"))) {
            stop.request_stop();
        }
        return Fate::Answered;
    };
    QVERIFY(!stage.run(Plan::Purpose::Deploy, stop.get_token())->value().isComplete());
    const lab::TalosMachine &machine = *stage.universe.guests.machines().begin()->second;
    bool isGoingDown = false;
    stage.fate = [&](const QString &call) {
        isGoingDown |= call.endsWith(u"dry run");
        const bool isAway = isGoingDown && machine.stage() == lab::TalosMachine::Stage::Maintenance;
        return isAway && call.startsWith(u"192.168.") ? Fate::NeverSent : Fate::Answered;
    };
    const auto again = stage.run(Plan::Purpose::Deploy);
    QVERIFY(isGoingDown);
    QVERIFY2(again->value().isComplete(), qPrintable(again->value().words.join(u'\n')));
}

QTEST_GUILESS_MAIN(TestKillPoints)
#include "tst_killpoints.moc"
