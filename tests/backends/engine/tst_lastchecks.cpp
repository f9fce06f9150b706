// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/observation/observer.h"
#include "backends/engine/workflow/executor.h"
#include "backends/lab/core/faults/faultreader.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_lastchecks {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kThreeLockTimeouts
    = "{\"faults\": [{\"request\": \"PUT /**\", \"fault\": \"lock-timeout\", \"times\": 3}]}";

Castle oneMachine()
{
    return CastleBuilder().controlPlanes(1).workers(0).castle();
}

/// The plan's first step of a kind, and nothing else.
RunOutcome runAlone(CastleStage &stage, const ClusterPointer &cluster, Plan plan, StepKind kind)
{
    plan.steps = {*std::ranges::find(plan.steps, kind, &Step::kind)};
    plan.steps.first().after.clear();
    EngineExecutor executor(cluster);
    const auto journal = takeJournal(*cluster->site).value();
    auto run = runPlan(
        plan, &executor, journal.get(), cluster->clock.get(), {}, [](const RunEvent &) { }, {});
    return runInVirtualTime(stage.universe.scheduler, std::move(run)).value().value();
}

} // namespace

/// What engine and provider make sure of together, right before a call that cannot be taken back.
class TestLastChecks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void noShutdownWhileAnotherMemberOfEtcdIsDown();
    void noKeysForWhoeverAnswersAfterTheNote();
    void theNoteWaitsForALock();
    void aLockIsNamedByItsTask();
    void theOnlyVmStaysWhenItHasAnotherCastlesName();
};

void TestLastChecks::noShutdownWhileAnotherMemberOfEtcdIsDown()
{
    CastleStage stage(CastleBuilder().controlPlanes(3).workers(1).castle());
    QVERIFY(stage.run(Plan::Purpose::Deploy).value().value().isComplete());
    stage.castle.groups.first().overrides[1].memory = Mebibytes::fromGibibytes(6);
    const Plan plan = stage.plan(Plan::Purpose::Deploy).value().value().plan;
    QVERIFY(std::ranges::contains(plan.steps, StepKind::ShutDownVm, &Step::kind));
    stage.universe.guests.poweredOff(401);

    // However many of the first calls fail.
    for (int lost = 0; lost < 8; ++lost) {
        stage.fate = {};
        const ClusterPointer cluster
            = runInVirtualTime(stage.universe.scheduler, observe(stage.open(), {}, {}))
                  .value()
                  .value();
        stage.fate = [left = lost](const QString &) mutable {
            return left-- > 0 ? Fate::NeverSent : Fate::Answered;
        };
        QVERIFY(!runAlone(stage, cluster, plan, StepKind::ShutDownVm).isComplete());
        QVERIFY(stage.universe.world.vms.at(400).isRunning);
    }
}

void TestLastChecks::noKeysForWhoeverAnswersAfterTheNote()
{
    CastleStage stage(oneMachine());
    stage.arrived = [&](const QString &call) {
        lab::TalosMachine *machine = stage.universe.guests.machine(400);
        if (machine != nullptr && call.startsWith(u"PUT")) {
            lab::GuestHardware stranger = machine->hardware();
            stranger.smbiosUuid = QUuid::createUuidV5(QUuid(), u"stranger"_s);
            const lab::MachineSession booted = machine->session();
            QRandomGenerator random;
            machine->powerOn(stranger, machine->image(), random);
            machine->session() = booted;
        }
    };
    const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
    QVERIFY(!stage.universe.guests.machine(400)->disk().config);
    QCOMPARE(outcome.words.filter(u"another machine responds"_s).size(), 1);
}

void TestLastChecks::theNoteWaitsForALock()
{
    CastleStage stage(oneMachine());
    const auto rules = lab::readScenario(kThreeLockTimeouts, {});
    QVERIFY2(rules.has_value(), rules ? "" : qPrintable(rules.error().join(u'\n')));
    bool isLocked = false;
    stage.arrived = [&](const QString &call) {
        if (call.endsWith(u"handshake") && !std::exchange(isLocked, true)) {
            stage.universe.world.faults = lab::FaultScript(*rules);
        }
    };
    const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
    QVERIFY2(outcome.isComplete(), qPrintable(outcome.words.join(u'\n')));
    QVERIFY(std::ranges::any_of(
        outcome.said, [](const auto &said) { return said.second.contains(u"a Proxmox lock"); }));
}

void TestLastChecks::aLockIsNamedByItsTask()
{
    CastleStage stage(oneMachine());
    QVERIFY(stage.run(Plan::Purpose::Deploy).value().value().isComplete());
    lab::World &world = stage.universe.world;
    const QByteArray scenario = R"({"faults": [{"task": "*", "fault": "lock-timeout"}]})";
    world.faults = lab::FaultScript(lab::readScenario(scenario, {}).value());
    std::ignore
        = world.tasks.create(u"pve"_s, u"vzdump"_s, u"400"_s, world.tasks.all().first()->owner);
    stage.castle.groups.first().systemDisk = Mebibytes::fromGibibytes(99);
    const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
    QVERIFY(std::ranges::any_of(outcome.said, [](const auto &said) {
        return said.second.contains(u"held by a task that backs VM 400 up");
    }));
}

void TestLastChecks::theOnlyVmStaysWhenItHasAnotherCastlesName()
{
    CastleStage stage(oneMachine());
    QVERIFY(stage.run(Plan::Purpose::Deploy).value().value().isComplete());
    const PlannedWorld planned = stage.plan(Plan::Purpose::Destroy).value().value();
    stage.universe.world.vms.at(400).config[u"description"_s].replace(u"tazlab"_s, u"copy"_s);
    QVERIFY(!runAlone(stage, planned.cluster, planned.plan, StepKind::StopVm).isComplete());

    const VmRef vm = planned.cluster->vms.first().ref();
    const auto read = runInVirtualTime(
        stage.universe.scheduler, planned.cluster->providerOf(vm.host)->read(vm, {}))
                          .value()
                          .value();
    QVERIFY(read && read->isRunning);
}

QTEST_GUILESS_MAIN(TestLastChecks)

} // namespace tst_lastchecks

#include "tst_lastchecks.moc"
