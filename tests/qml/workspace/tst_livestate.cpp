// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/workspace/livestate.h"

#include <QSignalSpy>
#include <QTest>

namespace tst_livestate {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

const MachineId kWorker {QUuid(u"6e0b2b3c-6a43-5a7b-9f0e-0d6f1a3c2b11"_s)};

Plan planWith(Action action)
{
    Plan plan;
    MachineChange change;
    change.name = u"worker-1"_s;
    change.id = kWorker;
    change.action = action;
    plan.machines = {change};
    for (const QString &id : {u"create-vm/worker-1"_s, u"start-vm/worker-1"_s}) {
        Step step;
        step.id = id;
        step.machine = kWorker;
        plan.steps.append(step);
    }
    return plan;
}

WorldView worldWith(bool isRunning, bool isReady)
{
    WorldView view;
    ObservedVm vm;
    vm.isRunning = isRunning;
    view.ownership.ours.insert(kWorker, vm);
    ObservedMachine machine;
    machine.isReady = isReady;
    view.world.machines.insert(kWorker, machine);
    return view;
}

} // namespace

class TestLiveState : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void stateOfAMachine_data();
    void stateOfAMachine();
    void differsFromTheCastle();
    void followsTheSteps();
    void tellsWhichMachineHasChanged();
    void servicesFollowFlux();
    void isReadyWhenItsStepsAreDone();
    void waitsForItsTurnAndReboots();
    void isGoneUntilTheRunEnds();
    void servicesGoWithTheLastMachine();
    void whatIsReplacedIsNotGone();
    void anOutdatedPlanMarksNothing();
    void aNewPlanForgetsTheLastRun();
    void tellsTheWorldOnce();
    void everyStateHasAName();
};

void TestLiveState::stateOfAMachine_data()
{
    QTest::addColumn<Action>("action");
    QTest::addColumn<ItemState>("state");
    QTest::newRow("to be created") << Action::Create << ItemState::Planned;
    QTest::newRow("to be updated") << Action::Update << ItemState::Changing;
    QTest::newRow("to be replaced") << Action::Replace << ItemState::Changing;
    QTest::newRow("to be deleted") << Action::Delete << ItemState::Leaving;
    QTest::newRow("unchanged") << Action::NoOp << ItemState::Running;
}

void TestLiveState::stateOfAMachine()
{
    QFETCH(Action, action);
    LiveState live;
    QCOMPARE(live.stateOf(kWorker), ItemState::Drawn);
    live.publish({worldWith(true, true)});
    live.setPlan(planWith(action));
    QTEST(live.stateOf(kWorker), "state");
    live.setPlan({});
    QCOMPARE(live.stateOf(kWorker), ItemState::Running);
    live.publish({worldWith(true, false)});
    QCOMPARE(live.stateOf(kWorker), ItemState::Starting);
    live.publish({worldWith(false, false)});
    QCOMPARE(live.stateOf(kWorker), ItemState::Stopped);
}

void TestLiveState::differsFromTheCastle()
{
    LiveState live;
    WorldView view = worldWith(true, true);
    view.drift.insert(kWorker, {{u"memory"_s, u"8GiB"_s, u"10GiB"_s}});
    live.publish({view});
    QCOMPARE(live.stateOf(kWorker), ItemState::Drifted);
    live.setPlan(planWith(Action::Update)); // which mends it
    QCOMPARE(live.stateOf(kWorker), ItemState::Changing);
    view.world.machines[kWorker].isReady = false;
    live.setPlan({});
    live.publish({view});
    QCOMPARE(live.stateOf(kWorker), ItemState::Starting);
}

void TestLiveState::followsTheSteps()
{
    LiveState live;
    live.setPlan(planWith(Action::Create));
    const QSignalSpy progress(&live, &LiveState::progressChanged);
    live.beginRun();
    QVERIFY(live.isRunning());
    live.handle({u"create-vm/worker-1"_s, StepState::Running, u"task"_s, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Working);
    RunEvent failed {u"create-vm/worker-1"_s, StepState::Failed, {}, std::chrono::seconds(3), {}};
    failed.error = Error {ErrorCode::Timeout, u"no answer"_s, {}, {}};
    live.handle(failed);
    QCOMPARE(live.stateOf(kWorker), ItemState::Failed);
    QVERIFY(live.progress().value(failed.step).message.contains("no answer"_L1));
    live.endRun();
    QVERIFY(!live.isRunning());
    QCOMPARE(live.stateOf(kWorker), ItemState::Failed);
    QCOMPARE(progress.count(), 4);
}

void TestLiveState::tellsWhichMachineHasChanged()
{
    LiveState live;
    Plan plan = planWith(Action::Create);
    Step image;
    image.id = u"ensure-image/pve"_s;
    plan.steps.prepend(image);
    live.setPlan(plan);
    live.beginRun();
    const QSignalSpy changed(&live, &LiveState::itemChanged);
    live.handle({image.id, StepState::Running, {}, {}, {}});
    QCOMPARE(changed.size(), 0); // it is about none
    for (const QString &message : {u"task"_s, u"task, 50 %"_s}) {
        live.handle({u"create-vm/worker-1"_s, StepState::Running, message, {}, {}});
    }
    QCOMPARE(changed.size(), 1);
    QCOMPARE(changed.first().first().toString(), u"groups.worker.machines.worker-1"_s);
    QCOMPARE(changed.first().last().value<ItemState>(), ItemState::Working);
}

void TestLiveState::servicesFollowFlux()
{
    const QString blog = u"apps.blog"_s;
    LiveState live;
    QCOMPARE(live.stateOfService(blog), ItemState::Drawn);
    WorldView view = worldWith(true, true);
    view.world.gitOps.emplace();
    view.world.gitOps->kustomizations = {{u"app-blog"_s, false, u"waits"_s}};
    live.publish({view});
    QCOMPARE(live.stateOfService(blog), ItemState::Starting);
    QCOMPARE(live.wordsOfService(blog), QStringList {u"app-blog: waits"_s});
    view.world.gitOps->kustomizations.first().isSuspended = true;
    live.publish({view});
    QCOMPARE(live.stateOfService(blog), ItemState::Suspended);
    Plan plan = planWith(Action::NoOp);
    Step wait;
    wait.id = u"await-flux/app-blog"_s;
    wait.kind = StepKind::AwaitFlux;
    wait.subject = u"app-blog"_s;
    plan.steps = {wait};
    live.setPlan(plan);
    QCOMPARE(live.stateOfService(blog), ItemState::Changing);
    live.beginRun();
    const QSignalSpy changed(&live, &LiveState::itemChanged);
    live.handle({wait.id, StepState::Running, {}, {}, {}});
    QCOMPARE(live.stateOfService(blog), ItemState::Working);
    QCOMPARE(changed.value(0).value(0).toString(), blog);
    live.handle({wait.id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOfService(blog), ItemState::Running);
    live.endRun();
    plan.steps.clear();
    plan.purpose = Plan::Purpose::Destroy;
    live.setPlan(plan);
    QCOMPARE(live.stateOfService(blog), ItemState::Leaving);
    wait.kind = StepKind::DestroyVm;
    wait.machine = kWorker;
    plan.steps = {wait};
    live.setPlan(plan);
    live.beginRun();
    live.handle({wait.id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOfService(blog), ItemState::Gone); // with the last machine
}

void TestLiveState::isReadyWhenItsStepsAreDone()
{
    LiveState live;
    live.setPlan(planWith(Action::Create));
    live.beginRun();
    live.handle({u"create-vm/worker-1"_s, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Starting);
    live.handle({u"start-vm/worker-1"_s, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Running);
    live.endRun();
    QCOMPARE(live.stateOf(kWorker), ItemState::Drawn); // from here on what was seen counts
}

void TestLiveState::waitsForItsTurnAndReboots()
{
    Plan plan = planWith(Action::Update);
    plan.steps[0].kind = StepKind::PullInstaller;
    plan.steps[1].kind = StepKind::UpgradeTalos;
    plan.steps[1].subject = u"worker-1"_s;
    HealthItem pods {HealthKind::Workload, u"blog/blog"_s};
    pods.downMachines = {u"worker-1"_s};
    LiveState live;
    live.setPlan(plan);
    live.beginRun();
    live.handle({plan.steps.at(0).id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Waiting);
    QCOMPARE(live.unplanned({pods}).size(), 1);
    live.handle({plan.steps.at(1).id, StepState::Running, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Rebooting);
    QCOMPARE(live.unplanned({pods}).size(), 0);
    pods.downMachines.append(u"worker-2"_s);
    QCOMPARE(live.unplanned({pods}).size(), 1);
}

void TestLiveState::isGoneUntilTheRunEnds()
{
    Plan plan = planWith(Action::Delete);
    plan.steps[0].kind = StepKind::StopVm;
    plan.steps[1].kind = StepKind::DestroyVm;
    LiveState live;
    live.setPlan(plan);
    live.beginRun();
    live.handle({plan.steps.at(0).id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Leaving);
    live.handle({plan.steps.at(1).id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Gone);
    live.endRun();
    QCOMPARE(live.stateOf(kWorker), ItemState::Drawn);
}

void TestLiveState::servicesGoWithTheLastMachine()
{
    WorldView view = worldWith(true, true);
    view.world.gitOps.emplace().kustomizations = {{u"app-blog"_s, true, {}}};
    Plan plan = planWith(Action::Delete);
    plan.purpose = Plan::Purpose::Destroy;
    plan.steps[1].kind = StepKind::DestroyVm;
    LiveState live;
    live.publish({view});
    live.setPlan(plan);
    live.beginRun();
    QCOMPARE(live.stateOfService(u"apps.blog"_s), ItemState::Leaving);
    for (const Step &step : std::as_const(plan.steps)) {
        live.handle({step.id, StepState::Succeeded, {}, {}, {}});
    }
    QCOMPARE(live.stateOfService(u"apps.blog"_s), ItemState::Gone);
}

void TestLiveState::whatIsReplacedIsNotGone()
{
    Plan plan = planWith(Action::Replace);
    plan.steps[0].kind = StepKind::DestroyVm;
    plan.steps[1].kind = StepKind::CreateVm;
    LiveState live;
    live.setPlan(plan);
    live.beginRun();
    live.handle({plan.steps.at(0).id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Starting);
    live.handle({plan.steps.at(1).id, StepState::Succeeded, {}, {}, {}});
    QCOMPARE(live.stateOf(kWorker), ItemState::Running);
}

void TestLiveState::anOutdatedPlanMarksNothing()
{
    LiveState live;
    live.setPlan(planWith(Action::Create));
    const QSignalSpy changed(&live, &LiveState::planChanged);
    live.outdatePlan();
    live.outdatePlan();
    QCOMPARE(changed.count(), 1);
    QVERIFY(!live.isPlanCurrent());
    QCOMPARE(live.stateOf(kWorker), ItemState::Drawn);
}

void TestLiveState::aNewPlanForgetsTheLastRun()
{
    LiveState live;
    live.setPlan(planWith(Action::Create));
    live.beginRun();
    live.handle({u"create-vm/worker-1"_s, StepState::Succeeded, {}, {}, {}});
    live.endRun();
    live.setPlan(planWith(Action::Create));
    QVERIFY(live.progress().isEmpty());
    QCOMPARE(live.stateOf(kWorker), ItemState::Planned);
}

void TestLiveState::tellsTheWorldOnce()
{
    LiveState live;
    const QSignalSpy changed(&live, &LiveState::worldChanged);
    live.publish({worldWith(true, true)});
    live.publish({worldWith(true, true)});
    QCOMPARE(changed.count(), 1);
    live.publish({});
    QCOMPARE(changed.count(), 2);
}

void TestLiveState::everyStateHasAName()
{
    QSet<QString> names;
    for (int state = 0; state <= int(ItemState::Gone); ++state) {
        names.insert(toText(ItemState(state)));
    }
    QCOMPARE(names.size(), int(ItemState::Gone) + 1);
    QVERIFY(!names.contains(QString()));
}

QTEST_GUILESS_MAIN(TestLiveState)

} // namespace tst_livestate

#include "tst_livestate.moc"
