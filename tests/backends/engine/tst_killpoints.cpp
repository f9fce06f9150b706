// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle of six machines is deployed, grows, shrinks, changes, migrates and is destroyed. Each of
// these runs is hit once: the application dies before or after one of its calls, or before one of
// its lines in the journal, or a call or its answer is lost. The next run must bring the world to
// where an undisturbed life has it. The moments are a sample, plus one for each kind of step that
// the sample missed. CASTELLO_ALL_MOMENTS takes every moment; CASTELLO_MOMENT=17 or =bootstrap only
// one. In some rows Proxmox's HA manager has the VMs: it goes on with what the dead application
// asked it for.
#include "model/providers/providerkind.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/moment.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/shard.h"

#include <QRandomGenerator>
#include <QTest>

#include <set>

namespace tst_killpoints {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr int kStride = 3; ///< between two moments, in a run that does not take every one
#else
constexpr int kStride = 1;
#endif

const QList<Chapter> &chapters()
{
    static const QList<Chapter> all {
        {u"deploy"_s, [](Castle &) {}},
        {u"grow"_s, [](Castle &castle) { castle.groups[1].count = 4; }},
        {u"change"_s,
            [](Castle &castle) { castle.groups[1].memory = Mebibytes::fromGibibytes(10); }},
        {u"shrink"_s, [](Castle &castle) { castle.groups[1].count = 3; }},
        {u"migrate"_s,
            [](Castle &castle) {
                castle.groups[1].overrides[3].host = HostRef {u"home"_s, u"pve2"_s};
            }},
        {u"destroy"_s, [](Castle &) {}, Plan::Purpose::Destroy},
    };
    return all;
}

Castle sixMachines()
{
    Castle castle = CastleBuilder().castle();
    hostsOf(castle.providers.first()) = {u"pve2"_s};
    return castle;
}

/// What happens without a fault.
struct Reference
{
    QList<QStringList> states; ///< after each chapter
    std::set<StepKind> stepKinds; ///< of all plans
};

Reference runUndisturbed()
{
    CastleStage stage(sixMachines());
    stage.migrations = {machinesOf(stage.castle).last().id};
    Reference reference;
    for (const Chapter &chapter : chapters()) {
        chapter.edit(stage.castle);
        const auto outcome = stage.run(chapter.purpose);
        if (!outcome || !*outcome || !(*outcome)->isComplete()) {
            qWarning().noquote() << chapter.name
                                 << (outcome && !*outcome ? outcome->error().toString()
                                            : outcome     ? (*outcome)->words.join(u'\n')
                                                          : u"waits for ever"_s);
            break;
        }
        for (const Step &step : (*outcome)->plan.steps) {
            reference.stepKinds.insert(step.kind);
        }
        reference.states << stage.state();
    }
    return reference;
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
    bool live(Blow blow, bool isUnderHa, int nth, std::optional<StepKind> during = {});

    Reference m_reference;
    std::set<StepKind> m_notHit; ///< in this row
    QStringList m_troubles; ///< of this row
};

void TestKillPoints::initTestCase()
{
    m_reference = runUndisturbed();
    QCOMPARE(m_reference.states.size(), chapters().size());
    for (qsizetype i = 0; i < chapters().size(); ++i) {
        const int machines = int(m_reference.states.at(i).filter(u"VM "_s).size());
        QCOMPARE(machines, (QList {6, 7, 7, 6, 6, 0}).at(i));
    }
}

bool TestKillPoints::live(Blow blow, bool isUnderHa, int nth, std::optional<StepKind> during)
{
    CastleStage stage(sixMachines());
    stage.migrations = {machinesOf(stage.castle).last().id};
    bool hasCome = false;
    for (qsizetype i = 0; i < chapters().size(); ++i) {
        const Chapter &chapter = chapters().at(i);
        chapter.edit(stage.castle);
        QString what;
        {
            Moment moment(stage, blow, nth, during);
            const auto hit = stage.run(chapter.purpose, moment.stop());
            moment.settle();
            hasCome = hasCome || moment.hasCome();
            for (const StepKind kind : moment.hitSteps()) {
                m_notHit.erase(kind);
            }
            what = u"CASTELLO_MOMENT=%1, %2, %3: "_s.arg(
                during ? toString(*during) : QString::number(nth), chapter.name, moment.what());
            if (!hit && !isDeath(blow)) {
                m_troubles << what + u"it waits for ever"_s;
            }
        }
        if (nth % 2 == 0) {
            stage.universe.scheduler.advance(3min); // somebody notices it later
        }
        const auto again = stage.run(chapter.purpose);
        if (!again || !*again || !(*again)->isComplete()) {
            m_troubles << what + u"the next run is not complete: "_s
                    + (again && !*again ? again->error().toString()
                            : again     ? (*again)->words.join(u" | "_s)
                                        : u"it waits for ever"_s);
            return hasCome;
        }
        if (!(*again)->objection.isEmpty()) {
            m_troubles << what + u"the verification failed: "_s + (*again)->objection;
        }
        if (isUnderHa) {
            giveToHa(stage.universe); // and see what it still has in mind
        }
        if (const QString wrong = difference(stage.state(), m_reference.states.at(i));
            !wrong.isEmpty()) {
            m_troubles << what + u"the world is another one:\n"_s + wrong;
        }
        const auto rest = stage.plan(chapter.purpose);
        if (!rest || !*rest || !(*rest)->plan.isEmpty()) {
            m_troubles << what + u"there is still something to do"_s;
        }
    }
    return hasCome;
}

void TestKillPoints::survives_data()
{
    QTest::addColumn<Blow>("blow");
    QTest::addColumn<bool>("isUnderHa");
    Shard shard;
    shard.addRow("death after a call", Blow::DeathAfterCall, false);
    shard.addRow("death before a call", Blow::DeathBeforeCall, false);
    shard.addRow("death before a line of the journal", Blow::DeathBeforeLine, false);
    shard.addRow("a call that is not made", Blow::NeverSent, false);
    shard.addRow("a lost request", Blow::RequestLost, false);
    shard.addRow("a lost answer", Blow::AnswerLost, false);
    shard.addRow("death after a call, under HA", Blow::DeathAfterCall, true);
    shard.addRow("a lost answer, under HA", Blow::AnswerLost, true);
}

void TestKillPoints::survives()
{
    QFETCH(const Blow, blow);
    QFETCH(const bool, isUnderHa);
    m_troubles.clear();
    if (const QString only = qEnvironmentVariable("CASTELLO_MOMENT"); !only.isEmpty()) {
        QVERIFY2(
            live(blow, isUnderHa, only.toInt(), stepKindNamed(only)), "no run has this moment");
        QVERIFY2(m_troubles.isEmpty(), qPrintable(m_troubles.join(u'\n')));
        return;
    }
    m_notHit = m_reference.stepKinds;
    m_notHit.erase(StepKind::EnsureSecrets); // makes no call
    const bool isThorough = qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS");
    QRandomGenerator random(quint32(blow) + 1);
    const int stride = isUnderHa ? 3 * kStride : kStride; // of the same, a few more
    int lives = 0;
    for (int nth = 1; live(blow, isUnderHa, nth); ++lives) {
        // Later ones are mostly looks at machines that are not ready yet.
        nth += isThorough ? 1 : stride * (1 + nth / 3 + int(random.bounded(8)));
    }
    qInfo() << lives << "sampled moments missed" << m_notHit.size() << "of"
            << m_reference.stepKinds.size() << "kinds of step";
    for (const StepKind kind : m_reference.stepKinds) {
        if (m_notHit.contains(kind)) {
            live(blow, isUnderHa, 0, kind);
        }
    }
    for (const StepKind kind : m_notHit) {
        m_troubles << u"no fault hit a step of the kind "_s + toString(kind);
    }
    QVERIFY2(m_troubles.isEmpty(),
        qPrintable(
            u"%1 troubles\n%2"_s.arg(m_troubles.size()).arg(m_troubles.mid(0, 3).join(u'\n'))));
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

} // namespace tst_killpoints

#include "tst_killpoints.moc"
