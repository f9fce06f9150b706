// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/model/plan/worldbuilder.h"

#include <QTest>

namespace tst_changesteps {

using namespace castello;
using namespace castello::test;

/// What a deploy does to machines that live and are not as the castle says.
class TestChangeSteps : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aLivingMachineIsChanged_data();
    void aLivingMachineIsChanged();
    void oneAfterTheOther();
    void whoIsReadyByThenTakesThePods();
    void aMachineThatIsOffIsChangedAtOnce();
    void whatWeCordonedIsTakenBack();
    void aWorkerMovesAndAControlPlaneIsMadeAnew();
    void whatWouldEndTheClusterIsRefused();
    void aStuckMachineIsNotWaitedFor();
    void aNewEndpointIsToldBeforeItIsWaitedFor();
    void whatAConfigCannotChangeIsSaid();
    void aRenamedGroupKeepsItsMachines();
    void aDiskMadeByHandStays();
    void whatDiskIsMeantMustBeClear();
    void aHalfMadeCloneIsNotWhereItsTemplateWas();
};

void TestChangeSteps::aLivingMachineIsChanged_data()
{
    QTest::addColumn<QString>("told");
    QTest::addColumn<QStringList>("kinds");
    const QStringList restart {u"cordon-and-drain"_s, u"shut-down-vm"_s};
    const QStringList back {u"start-vm"_s, u"await-talos"_s, u"await-ready"_s, u"uncordon"_s};
    QTest::newRow("cores: 8 → 2") << u"cores: 8 → 2"_s
                                  << restart + QStringList {u"configure-vm"_s} + back;
    QTest::newRow("memory") << u"memory: 8GiB → 4GiB"_s
                            << restart + QStringList {u"configure-vm"_s} + back;
    QTest::newRow("system disk") << u"systemDisk: 16GiB → 32GiB"_s
                                 << restart + QStringList {u"resize-disk"_s} + back;
    QTest::newRow("one more data disk")
        << u"dataDisks.longhorn:  → 100GiB"_s << QStringList {u"configure-vm"_s, u"await-ready"_s};
    QTest::newRow("its cloud-init drive") << u"address: 192.168.1.9 → 192.168.1.155"_s
                                          << QStringList {u"configure-vm"_s, u"await-ready"_s};
    QTest::newRow("a setting") << u"changedSettings:  → sysctls"_s
                               << QStringList {u"update-config"_s, u"await-ready"_s};
    QTest::newRow("a setting that waits")
        << u"config: old → new"_s << QStringList {u"update-config"_s} + restart + back;
}

void TestChangeSteps::aLivingMachineIsChanged()
{
    QFETCH(QString, told);
    QFETCH(QStringList, kinds);
    const Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    ObservedVm &vm = vmNamed(world, u"worker-1"_s);
    ObservedMachine &seen = world.machines[machineNamed(castle, u"worker-1"_s).id];
    if (told.startsWith("cores"_L1)) {
        vm.cores = 8;
    } else if (told.startsWith("memory"_L1)) {
        vm.memory = Mebibytes::fromGibibytes(8);
    } else if (told.startsWith("systemDisk"_L1)) {
        vm.disks[u"scsi0"_s] = Mebibytes::fromGibibytes(16);
    } else if (told.startsWith("dataDisks"_L1)) {
        vm.disks.remove(u"scsi1"_s);
    } else if (told.startsWith("address"_L1)) {
        vm.address = IpAddress::parse(u"192.168.1.9"_s).value();
    } else if (told.startsWith("changedSettings"_L1)) {
        seen.config = ObservedMachine::Config::Outdated;
        seen.changedSettings = {u"sysctls"_s};
    } else {
        seen.config = ObservedMachine::Config::OutdatedUntilRestart;
    }
    const Plan plan = deploy(castle, world);
    QCOMPARE(plan.summary(), (PlanSummary {0, 1, 0}));
    QStringList ids;
    for (const QString &kind : kinds) {
        ids.append(kind + u"/worker-1"_s);
    }
    QCOMPARE(idsOf(plan), ids);
    QVERIFY(isInOrder(plan, ids));
    const auto change = std::ranges::find(plan.machines, Action::Update, &MachineChange::action);
    const AttributeChange attribute = change->attributes.value(0);
    QCOMPARE(u"%1: %2 → %3"_s.arg(attribute.attribute, attribute.before, attribute.after), told);
}

void TestChangeSteps::oneAfterTheOther()
{
    Castle castle = makeCastle(3, 4);
    const ObservedWorld world = healthyWorld(makeCastle(3, 3));
    for (Group &group : castle.groups) {
        group.memory = Mebibytes::fromGibibytes(6);
    }
    const Plan plan = deploy(castle, world);
    QCOMPARE(plan.summary(), (PlanSummary {1, 6, 0}));
    QVERIFY(isInOrder(plan,
        {u"await-ready/worker-4"_s, // nobody else comes meanwhile
            u"shut-down-vm/controlplane-1"_s,
            u"await-etcd-member/controlplane-1"_s,
            u"uncordon/controlplane-1"_s,
            u"cordon-and-drain/controlplane-2"_s,
            u"uncordon/controlplane-3"_s,
            u"cordon-and-drain/worker-1"_s,
            u"uncordon/worker-2"_s,
            u"shut-down-vm/worker-3"_s}));
    QVERIFY(plan.noteTexts().isEmpty());
    Castle small = makeCastle(1, 0);
    const ObservedWorld alone = healthyWorld(small);
    small.groups.first().cores = 4;
    const Plan outage = deploy(small, alone);
    QVERIFY(!outage.findStep(u"cordon-and-drain/controlplane-1"_s)); // its pods have nowhere to go
    QVERIFY(outage.noteTexts().join(u'\n').contains(u"controlplane-1"_s));
}

/// A run was broken off while the other worker restarted.
void TestChangeSteps::whoIsReadyByThenTakesThePods()
{
    const Castle castle = makeCastle(1, 2);
    ObservedWorld world = healthyWorld(castle);
    const MachineId first = machineNamed(castle, u"worker-1"_s).id;
    world.machines[first].isReady = false;
    vmNamed(world, u"worker-2"_s).memory = Mebibytes::fromGibibytes(2);
    const QStringList ids {u"await-ready/worker-1"_s,
        u"cordon-and-drain/worker-2"_s,
        u"shut-down-vm/worker-2"_s,
        u"uncordon/worker-2"_s};
    QVERIFY(isInOrder(deploy(castle, world), ids));
}

void TestChangeSteps::aMachineThatIsOffIsChangedAtOnce()
{
    Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    ObservedMachine &seen = world.machines[machineNamed(castle, u"worker-2"_s).id];
    seen.stage = ObservedMachine::Stage::Unreachable;
    seen.isReady = false;
    seen.config = ObservedMachine::Config::Outdated;
    vmNamed(world, u"worker-2"_s).isRunning = false;
    vmNamed(world, u"worker-2"_s).memory = Mebibytes::fromGibibytes(64); // it could not start
    const Plan plan = deploy(castle, world);
    QCOMPARE(idsOf(plan),
        (QStringList {u"configure-vm/worker-2"_s,
            u"start-vm/worker-2"_s,
            u"await-talos/worker-2"_s,
            u"update-config/worker-2"_s,
            u"await-ready/worker-2"_s}));
    QVERIFY(isInOrder(plan, idsOf(plan)));
}

void TestChangeSteps::whatWeCordonedIsTakenBack()
{
    ObservedWorld world = healthyWorld(makeCastle());
    world.machines[machineNamed(makeCastle(), u"worker-2"_s).id].isCordonedByUs = true;
    const Plan plan = deploy(makeCastle(), world);
    QCOMPARE(idsOf(plan), QStringList {u"uncordon/worker-2"_s});
    QCOMPARE(plan.summary(), (PlanSummary {0, 1, 0}));
}

void TestChangeSteps::aWorkerMovesAndAControlPlaneIsMadeAnew()
{
    const Castle before = makeCastle();
    ObservedWorld world = healthyWorld(before);
    for (const Machine &machine : machinesOf(before)) {
        world.machines[machine.id].config = ObservedMachine::Config::Outdated;
    }
    Castle moved = before; // by one, so that each takes over the address of the next
    moved.groups.first().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.152-192.168.1.154").value();
    const Plan plan = deploy(moved, world);
    QCOMPARE(plan.summary(), (PlanSummary {3, 3, 3}));
    QVERIFY(isInOrder(plan,
        {u"leave-etcd/controlplane-3"_s, // whose address is free
            u"destroy-vm/controlplane-3"_s,
            u"create-vm/controlplane-3"_s,
            u"await-etcd-member/controlplane-3"_s,
            u"await-ready/controlplane-3"_s,
            u"leave-etcd/controlplane-2"_s,
            u"await-ready/controlplane-2"_s,
            u"leave-etcd/controlplane-1"_s}));
    QVERIFY(!plan.findStep(u"bootstrap/controlplane-1"_s));
    QVERIFY(!plan.machines.first().losses.isEmpty() && !plan.machines.first().reason.isEmpty());

    moved = before;
    moved.groups.last().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.156-192.168.1.160").value();
    const Plan workers = deploy(moved, world);
    QCOMPARE(workers.summary(), (PlanSummary {0, 6, 0}));
    QVERIFY(isInOrder(workers,
        {u"update-config/worker-3"_s,
            u"shut-down-vm/worker-3"_s,
            u"configure-vm/worker-3"_s,
            u"await-ready/worker-3"_s,
            u"update-config/worker-2"_s}));
}

void TestChangeSteps::whatWouldEndTheClusterIsRefused()
{
    Castle castle = makeCastle(1, 1);
    ObservedWorld world = healthyWorld(castle);
    const Machine leader = machineNamed(castle, u"controlplane-1"_s);
    world.machines[leader.id].address = leader.address();
    castle.groups.first().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.153-192.168.1.154").value();
    QCOMPARE(planDeploy(castle, world).error().code, ErrorCode::Conflict); // the only one
    Castle moved = makeCastle();
    ObservedWorld silent = healthyWorld(moved);
    silent.isBootstrapped = false; // as while they all boot
    moved.groups.first().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.152-192.168.1.154").value();
    QCOMPARE(planDeploy(moved, silent).error().code, ErrorCode::Conflict);
    castle = makeCastle(2, 0);
    ObservedWorld two = healthyWorld(castle);
    castle.groups.first().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.153-192.168.1.154").value();
    ObservedMachine &second = two.machines[machineNamed(castle, u"controlplane-2"_s).id];
    second.stage = ObservedMachine::Stage::Unreachable;
    second.address.reset();
    const auto lost = planDeploy(castle, two); // nobody knows where controlplane-2 lives
    QCOMPARE(lost.error().code, ErrorCode::Conflict);
    QVERIFY(lost.error().message.contains(u"192.168.1.152"_s));
    castle = makeCastle(1, 2);
    castle.groups.last().addresses[u"lan"_s]
        = AddressRange::parse(u"192.168.1.154-192.168.1.160").value();
    QCOMPARE(
        planDeploy(castle, world).error().code, ErrorCode::Conflict); // worker-2 comes too soon
}

void TestChangeSteps::aStuckMachineIsNotWaitedFor()
{
    const Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    ObservedMachine &seen = world.machines[machineNamed(castle, u"worker-1"_s).id];
    seen.stage = ObservedMachine::Stage::Unreachable;
    seen.config = ObservedMachine::Config::Outdated;
    vmNamed(world, u"worker-1"_s).memory = {256}; // too little to start
    const QStringList ids = idsOf(deploy(castle, world));
    QCOMPARE(ids,
        (QStringList {u"shut-down-vm/worker-1"_s,
            u"configure-vm/worker-1"_s,
            u"start-vm/worker-1"_s,
            u"await-talos/worker-1"_s,
            u"update-config/worker-1"_s,
            u"await-ready/worker-1"_s}));
}

void TestChangeSteps::aNewEndpointIsToldBeforeItIsWaitedFor()
{
    const Castle castle = makeCastle(3, 0);
    ObservedWorld world = healthyWorld(castle);
    world.isKubernetesReachable = false; // at the new address
    world.kubernetesNodes.clear();
    for (ObservedMachine &seen : world.machines) {
        seen.isReady = seen.isKubernetesNode = false;
        seen.config = ObservedMachine::Config::Outdated;
    }
    const Plan plan = deploy(castle, world);
    QVERIFY(!comesAfter(plan, u"update-config/controlplane-1"_s, u"await-kubernetes/tazlab"_s));
    QVERIFY(comesAfter(plan, u"await-ready/controlplane-1"_s, u"await-kubernetes/tazlab"_s));
    for (const MachineChange &change : plan.machines) {
        QCOMPARE(change.attributes.size(), 1); // its config; nobody can say whether it is ready
    }
}

void TestChangeSteps::whatAConfigCannotChangeIsSaid()
{
    Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    ObservedMachine &seen = world.machines[machineNamed(castle, u"worker-1"_s).id];
    seen.talosVersion = u"v1.13.10"_s;
    seen.kubernetesVersion = castle.versions.kubernetes;
    QVERIFY(deploy(castle, world).noteTexts().join(u'\n').contains(u"talosctl upgrade --nodes"_s));

    castle.versions.kubernetes = u"v1.9.0"_s;
    QVERIFY(planDeploy(castle, world).error().message.contains(u"cannot be downgraded"_s));
}

void TestChangeSteps::aRenamedGroupKeepsItsMachines()
{
    Castle renamed = makeCastle();
    renamed.groups.last().key = u"agent"_s; // its id stays
    const Plan plan = deploy(renamed, healthyWorld(makeCastle()));
    QVERIFY(plan.isEmpty());
    QVERIFY(plan.noteTexts().join(u'\n').contains(u"worker-1, worker-2, worker-3"_s));
    renamed.groups.last().count = 4;
    QCOMPARE(deploy(renamed, healthyWorld(makeCastle())).machines.at(6).name, u"agent-4"_s);
    Group successor = makeCastle().groups.last();
    successor.id = u"new"_s;
    successor.addresses[u"lan"_s] = AddressRange::parse(u"192.168.1.170-192.168.1.179").value();
    renamed.groups.append(successor); // which would make a second worker-1
    QCOMPARE(planDeploy(renamed, healthyWorld(makeCastle())).error().code, ErrorCode::Conflict);
}

void TestChangeSteps::aDiskMadeByHandStays()
{
    ObservedWorld world = healthyWorld(makeCastle());
    vmNamed(world, u"worker-1"_s).disks.insert(u"scsi4"_s, Mebibytes::fromGibibytes(7));
    const Plan plan = deploy(makeCastle(), world);
    QVERIFY(plan.isEmpty());
    QVERIFY(plan.noteTexts().join(u'\n').contains(u"scsi4"_s));
}

void TestChangeSteps::whatDiskIsMeantMustBeClear()
{
    Castle castle = makeCastle();
    const ObservedWorld world = healthyWorld(castle);
    Group &workers = castle.groups.last();
    workers.dataDisks.insert(u"second"_s, workers.dataDisks.first()); // Talos tells them by size
    QCOMPARE(planDeploy(castle, world).error().code, ErrorCode::Conflict);
}

void TestChangeSteps::aHalfMadeCloneIsNotWhereItsTemplateWas()
{
    const Castle castle = makeCastle();
    const Machine machine = machineNamed(castle, u"controlplane-1"_s);
    ObservedVm clone = vmFor(castle, machine);
    clone.isRunning = false;
    clone.describe(writeOwnershipClaim(claimFor(castle, machine, false)));
    clone.address = IpAddress::parse(u"192.168.1.155"_s)
                        .value(); // the template's, and worker-1 is to have it
    ObservedWorld world;
    world.vms.append(clone);
    const auto plan = planDeploy(castle, world);
    QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().message));
}

QTEST_GUILESS_MAIN(TestChangeSteps)

} // namespace tst_changesteps

#include "tst_changesteps.moc"
