// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Control planes are lost for good. What is left of etcd is never pushed aside by a new, empty one,
// and a member that is dead does not stay to weigh on the others.
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/recovery.h"
#include "backends/lab/core/operations/outage.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_lostcontrolplanes {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Three hosts, each with a control plane and perhaps a worker.
Castle threeHosts(int workers = 3)
{
    Castle castle = CastleBuilder().workers(workers).withoutLonghorn().castle();
    for (Group &group : castle.groups) {
        group.hosts = {{u"home"_s, u"pve1"_s}, {u"home"_s, u"pve2"_s}, {u"home"_s, u"pve3"_s}};
    }
    return castle;
}

bool isComplete(const std::optional<Result<StageOutcome>> &outcome)
{
    return outcome && *outcome && (*outcome)->isComplete();
}

/// Everything that a person was told.
QString wordsOf(const std::optional<Result<StageOutcome>> &outcome)
{
    if (!outcome || !*outcome) {
        return outcome ? outcome->error().toString() : u"waits for ever"_s;
    }
    return ((*outcome)->plan.noteTexts() + (*outcome)->words).join(u'\n');
}

QStringList etcdMembers(CastleStage &stage, int vmid)
{
    QStringList names;
    for (const lab::EtcdMember &member :
        stage.universe.guests.machine(vmid)->disk().cluster->etcd.members()) {
        names << member.hostname;
    }
    names.sort();
    return names;
}

} // namespace

class TestLostControlPlanes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aLostMajorityIsNoNewCluster();
    void norWhereTheDeployIsKilled();
    void itGoesOnWhenTheOthersComeBack();
    void aClusterWithoutControlPlanesComesBackFromItsSnapshot();
    void aMajorityThatReturnsDuringTheQuestionIsNotWiped();
    void whoWasAwayDuringARecoveryCanBeTakenOut();
    void aDeadMemberIsTakenOut();
};

void TestLostControlPlanes::aLostMajorityIsNoNewCluster()
{
    CastleStage stage(threeHosts());
    QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
    stage.universe.world.removeVm(400);
    stage.universe.world.removeVm(402);
    QVERIFY(!isComplete(stage.run(Plan::Purpose::Deploy)));
    (void)stage.run(Plan::Purpose::Deploy);
    QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
}

/// In CI at some moments, with CASTELLO_ALL_MOMENTS at every one.
void TestLostControlPlanes::norWhereTheDeployIsKilled()
{
    const int stride = qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS") ? 1 : 40;
    bool wasKilled = true;
    for (int moment = 1; wasKilled; moment += stride) {
        CastleStage stage(threeHosts());
        QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
        stage.universe.world.removeVm(400);
        stage.universe.world.removeVm(402);
        std::stop_source stop;
        int calls = 0;
        stage.fate = [&](const QString &) {
            if (++calls == moment) {
                stage.universe.scheduler.after(0ms, [&stop] { stop.request_stop(); });
            }
            return calls < moment ? Fate::Answered : Fate::NeverSent;
        };
        (void)stage.run(Plan::Purpose::Deploy, stop.get_token());
        wasKilled = calls >= moment;
        stage.fate = {};
        QVERIFY(!isComplete(stage.run(Plan::Purpose::Deploy)));
        QVERIFY2(stage.universe.guests.bootstrapCount() == 1, qPrintable(QString::number(moment)));
        QVERIFY(stage.universe.guests.machine(401)->disk().hasEtcdData);
    }
}

void TestLostControlPlanes::itGoesOnWhenTheOthersComeBack()
{
    CastleStage stage(threeHosts());
    QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
    lab::loseHost(stage.universe.world, u"pve1"_s, 400s);
    lab::loseHost(stage.universe.world, u"pve3"_s, 500s);
    stage.universe.scheduler.advance(200s);
    (void)stage.run(Plan::Purpose::Deploy); // says who does not answer
    stage.universe.scheduler.advance(15min);
    const auto outcome = stage.run(Plan::Purpose::Deploy);
    QVERIFY2(isComplete(outcome), qPrintable(wordsOf(outcome)));
    QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
}

void TestLostControlPlanes::aClusterWithoutControlPlanesComesBackFromItsSnapshot()
{
    CastleStage stage(threeHosts(1));
    QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
    const auto carryOut = [&stage](auto task) {
        return runInVirtualTime(stage.universe.scheduler, std::move(task))->value();
    };
    const ClusterPointer cluster = carryOut(observe(stage.open(), {}, {}));
    (void)carryOut(backUpEtcd(cluster, {}, [](const QString &, qint64) { }, {}));
    for (const int vmid : {400, 401, 402}) {
        stage.universe.world.removeVm(vmid);
    }
    const auto refused = stage.run(Plan::Purpose::Deploy);
    QVERIFY2(wordsOf(refused).contains(u"castello recover FILE"), qPrintable(wordsOf(refused)));
    QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
    const EtcdRecovery recovery = carryOut(proposeRecovery(stage.open(), {}, {}));
    QVERIFY(!recovery.snapshot.isEmpty());
    const auto recovered = runInVirtualTime(
        stage.universe.scheduler, recoverEtcd(recovery, [](const QString &) { }, {}));
    QVERIFY(recovered && *recovered);
    const auto outcome = stage.run(Plan::Purpose::Deploy);
    QVERIFY2(isComplete(outcome), qPrintable(wordsOf(outcome)));
}

void TestLostControlPlanes::aMajorityThatReturnsDuringTheQuestionIsNotWiped()
{
    CastleStage stage(threeHosts(0));
    QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
    lab::loseHost(stage.universe.world, u"pve2"_s, 2h);
    lab::loseHost(stage.universe.world, u"pve3"_s, 2h);
    stage.universe.scheduler.advance(1min);
    RecoveryWorkflow recovery(stage.open(), {});
    bool wasAsked = false;
    const WorkflowView view {.confirm = [&] {
        wasAsked = true;
        stage.universe.scheduler.advance(3h);
        return Result<void>();
    }};
    const auto end = runInVirtualTime(stage.universe.scheduler, recovery.perform(view, {})).value();
    QVERIFY(wasAsked && !end);
    QVERIFY2(end.error().message.contains(u"etcd has quorum and needs no recovery"),
        qPrintable(end.error().message));
    QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
}

/// Two of three come back with an etcd of their own, and a majority of it.
void TestLostControlPlanes::whoWasAwayDuringARecoveryCanBeTakenOut()
{
    CastleStage stage(threeHosts(0));
    QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
    lab::loseHost(stage.universe.world, u"pve2"_s, 2h);
    lab::loseHost(stage.universe.world, u"pve3"_s, 2h);
    stage.universe.scheduler.advance(1min);
    const auto site = stage.open();
    const auto recovery = runInVirtualTime(stage.universe.scheduler, proposeRecovery(site, {}, {}));
    QVERIFY(recovery && *recovery);
    const auto recovered = runInVirtualTime(
        stage.universe.scheduler, recoverEtcd(**recovery, [](const QString &) { }, {}));
    QVERIFY(recovered && *recovered);
    stage.universe.scheduler.advance(3h);
    stage.castle.groups[0].overrides[2].absent = true;
    stage.castle.groups[0].overrides[3].absent = true;
    const auto outcome = stage.run(Plan::Purpose::Deploy);
    QVERIFY2(isComplete(outcome), qPrintable(wordsOf(outcome)));
    QCOMPARE(etcdMembers(stage, 400), QStringList {u"controlplane-1"_s});
}

void TestLostControlPlanes::aDeadMemberIsTakenOut()
{
    CastleStage stage(threeHosts(0));
    QVERIFY(isComplete(stage.run(Plan::Purpose::Deploy)));
    lab::loseHost(stage.universe.world, u"pve2"_s, 0s);
    stage.universe.scheduler.advance(10min);
    stage.castle.groups[0].overrides[2].absent = true;
    const auto outcome = stage.run(Plan::Purpose::Deploy);
    QVERIFY2(isComplete(outcome), qPrintable(wordsOf(outcome)));
    QCOMPARE(etcdMembers(stage, 400), QStringList({u"controlplane-1"_s, u"controlplane-3"_s}));
}

QTEST_GUILESS_MAIN(TestLostControlPlanes)

} // namespace tst_lostcontrolplanes

#include "tst_lostcontrolplanes.moc"
