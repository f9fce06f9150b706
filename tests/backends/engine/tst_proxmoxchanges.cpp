// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// What a user does to the VMs of a deployed castle. The faults were seen on Proxmox VE 9.2.11.

#include "backends/engine/workflow/verify.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/backends/engine/moment.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_proxmoxchanges {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Castle twoMachines()
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(1).withoutLonghorn().castle();
    castle.gitops = {};
    return castle;
}

QString refusalOf(Stage &stage, Plan::Purpose purpose)
{
    const auto planned = finish(stage, makePlan(stage.open(), purpose, {}));
    return planned ? QString() : planned.error().toString();
}

lab::Vm &workerVm(Stage &stage)
{
    return stage.universe.world.vms.at(420);
}

} // namespace

class TestProxmoxChanges : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aChangeThatTheHostCannotRunIsRefused()
    {
        LivingStage stage(twoMachines());
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(16);
        QCOMPARE(refusalOf(stage, Plan::Purpose::Deploy), QString());
        stage.castle.groups[1].cores = stage.universe.world.hosts.first().cpuCount + 1;
        CASTELLO_SAYS(refusalOf(stage, Plan::Purpose::Deploy), u"cores");
        stage.castle.groups[1].cores = 4;
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(1024);
        CASTELLO_SAYS(refusalOf(stage, Plan::Purpose::Deploy), u"memory");
    }

    void imagesOnTheDiskStorageAreNoLeftovers()
    {
        CastleStage stage(twoMachines());
        lab::Storage *local = stage.universe.world.findStorage(u"pve"_s, u"local"_s);
        local->content << u"images"_s;
        local->total = qint64(1) << 40;
        stage.universe.world.access.grant(
            lab::labToken(), u"/storage/local"_s, {u"Datastore.AllocateSpace"_s});
        stage.universe.world.access.grant(
            {lab::labToken().user, {}}, u"/storage/local"_s, {u"Datastore.AllocateSpace"_s});
        proxmoxOf(stage.castle.providers.first()).diskStorage = local->name;
        QCOMPARE(deployFailure(stage), QString());
        CASTELLO_SAYS(workerVm(stage).config[u"efidisk0"_s], u".qcow2"); // for snapshots
        CASTELLO_SAYS(workerVm(stage).config[u"scsi1"_s], u".qcow2");
        const Plan done = stage.run(Plan::Purpose::Destroy).value().value().plan;
        QCOMPARE(
            finish(stage, verifyRun(stage.plan(done.purpose)->value(), done, {})).value().leftovers,
            QStringList());
    }

    void thePlanNamesSettingsThatExistingVmsKeep()
    {
        LivingStage stage(twoMachines());
        QVERIFY(!notesOf(planOf(stage)).contains(u"keep the old value"));
        stage.castle.networks[u"lan"_s].vlan = 30;
        CASTELLO_SAYS(notesOf(planOf(stage)), u"the castle specifies vmbr0 with VLAN 30");
        stage.castle.networks[u"lan"_s].vlan.reset();
        proxmoxOf(stage.castle.providers.first()).bridges[u"lan"_s] = u"vmbr1"_s;
        CASTELLO_SAYS(notesOf(planOf(stage)), u"the bridge vmbr0, but the castle specifies vmbr1");
        proxmoxOf(stage.castle.providers.first()).diskStorage = u"tank"_s;
        CASTELLO_SAYS(notesOf(planOf(stage)), u"local-lvm, but the castle specifies tank");
    }

    void aProtectedVmStopsADestroyBeforeAnythingIsStopped()
    {
        LivingStage stage(twoMachines());
        workerVm(stage).config[u"protection"_s] = u"1"_s;
        CASTELLO_SAYS(refusalOf(stage, Plan::Purpose::Destroy),
            u"VM 420 (worker-1) has the option Protection");
        QCOMPARE(refusalOf(stage, Plan::Purpose::Deploy), QString());
    }

    void aNoteBelowTheOwnershipLineIsKept()
    {
        LivingStage stage(twoMachines());
        workerVm(stage).config[u"description"_s] += u"\nCall Anna before you touch this."_s;
        QCOMPARE(planOf(stage).steps, {});
        stage.castle.cluster.sysctls.insert(u"vm.swappiness"_s, u"1"_s);
        QCOMPARE(deployFailure(stage), QString());
        const QString description = workerVm(stage).config[u"description"_s];
        CASTELLO_SAYS(description, u"Call Anna");
        QCOMPARE(description.count(u"{\"castello\""), 1);
    }

    void aDestroyNamesSnapshotsAndUnusedDisks()
    {
        LivingStage stage(twoMachines());
        lab::Vm &vm = workerVm(stage);
        vm.config[u"unused0"_s] = vm.config.take(u"scsi1"_s).section(u',', 0, 0);
        vm.snapshots.insert(u"before"_s, {vm.config, {}, {}, 0});
        vm.parentSnapshot = u"before"_s;
        QStringList losses;
        const Plan plan = stage.plan(Plan::Purpose::Destroy).value().value().plan;
        for (const MachineChange &change : plan.machines) {
            losses += change.losses;
        }
        CASTELLO_SAYS(losses.join(u'\n'), u"the unused disk local-lvm:vm-420-disk");
        CASTELLO_SAYS(losses.join(u'\n'), u"all snapshots");
    }

    void aDiskThatWasAddedByHandIsNoDataDisk()
    {
        LivingStage stage(twoMachines());
        workerVm(stage).config[u"scsi5"_s] = u"local-lvm:vm-420-disk-9,size=1G"_s;
        stage.castle.groups[1].dataDisks.insert(u"logs"_s, Mebibytes::fromGibibytes(5));
        const auto planned = stage.plan(Plan::Purpose::Deploy).value();
        QVERIFY2(planned, planned ? "" : qPrintable(planned.error().toString()));
        QCOMPARE(deployFailure(stage), QString());
        CASTELLO_SAYS(workerVm(stage).config[u"scsi5"_s], u"size=1G");
    }

    void aVmThatTheTokenNoLongerSeesIsNamed()
    {
        LivingStage stage(twoMachines());
        stage.universe.guests.poweredOff(420);
        workerVm(stage).isRunning = false;
        stage.universe.world.access.withhold(u"/vms/420"_s, u"VM.Audit"_s);
        for (const auto purpose : {Plan::Purpose::Deploy, Plan::Purpose::Destroy}) {
            CASTELLO_SAYS(notesOf(stage.plan(purpose).value().value().plan),
                u"It may be the machine worker-1");
        }
    }

    void healthNamesAPausedVm()
    {
        LivingStage stage(twoMachines());
        stage.universe.guests.poweredOff(420); // Talos no longer answers
        workerVm(stage).isPaused = true;
        stage.universe.scheduler.advance(2min);
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.item(u"machine/worker-1"_s).reason, u"Paused"_s);
    }

    void healthNamesAVmThatHaGaveUp()
    {
        LivingStage stage(twoMachines());
        stage.universe.guests.poweredOff(420);
        workerVm(stage).isRunning = false;
        stage.universe.world.ha.add(420);
        stage.universe.world.ha.strand(420, u"error"_s);
        stage.universe.scheduler.advance(2min);
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.item(u"machine/worker-1"_s).reason, u"HaError"_s);
    }

    void aStartThatFailsUnderHaIsReportedWithItsReason()
    {
        LivingStage stage(twoMachines());
        lab::World &world = stage.universe.world;
        world.ha.add(420);
        world.ha.want(420, u"stopped"_s);
        stage.universe.scheduler.advance(10min);
        stage.confirmed = [&world](const Plan &) { world.hosts.first().bridges.clear(); };
        const QString failure = deployFailure(stage);
        CASTELLO_SAYS(failure, u"in the error state");
        CASTELLO_SAYS(failure, u"bridge 'vmbr0' does not exist");
    }

    void aRunningVmWithoutAConfigIsPlannedAsAChange()
    {
        CastleStage stage(twoMachines());
        {
            Moment moment(stage, Blow::DeathBeforeCall, 0, StepKind::AwaitMaintenance);
            (void)stage.run(Plan::Purpose::Deploy, moment.stop());
            moment.settle();
        }
        stage.universe.scheduler.advance(2min);
        for (Group &group : stage.castle.groups) {
            group.memory.count += 512;
        }
        const Plan plan = planOf(stage);
        const auto stop = std::ranges::find(plan.steps, StepKind::StopVm, &Step::kind);
        QVERIFY(stop != plan.steps.cend());
        const MachineChange change
            = *std::ranges::find(plan.machines, stop->subject, &MachineChange::name);
        QCOMPARE(toString(change.action), u"update"_s);
        QVERIFY(std::ranges::contains(change.attributes, u"memory"_s, &AttributeChange::attribute));
    }

    void aRefusalJoinsFindingAndRemedyWithoutAFullStop()
    {
        CastleStage stage(twoMachines());
        stage.reaches = [](const QUrl &) { return false; };
        CASTELLO_SAYS(refusalOf(stage, Plan::Purpose::Deploy), u"try again later: check this");
    }

    void eventsLeaveOutTasksOfAnEarlierVm()
    {
        LivingStage stage(twoMachines());
        const QDateTime begun = stage.open()->now().addDays(-1);
        QVERIFY(stage.run(Plan::Purpose::Destroy).value().value().isComplete());
        stage.universe.scheduler.advance(10min);
        const QDateTime recreated = stage.open()->now();
        QCOMPARE(deployFailure(stage), QString());
        const LookoutPointer lookout = stage.wait(inspect(stage.open(), {})).value();
        QVERIFY(stage.wait(lookAtTasks(lookout, begun, {})));
        QList<CastleEvent> events = lookout->pendingEvents;
        events.removeIf([](const CastleEvent &it) { return it.subject != u"worker-1"; });
        QVERIFY(!events.isEmpty());
        QVERIFY(std::ranges::min(events, {}, &CastleEvent::time).time >= recreated);
    }
};

QTEST_GUILESS_MAIN(TestProxmoxChanges)

} // namespace tst_proxmoxchanges

#include "tst_proxmoxchanges.moc"
