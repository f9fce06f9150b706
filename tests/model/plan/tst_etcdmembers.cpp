// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/model/plan/worldbuilder.h"

#include <QTest>

namespace tst_etcdmembers {

using namespace castello;
using namespace castello::test;

namespace {

const QStringList kThreeMembers {u"controlplane-1"_s, u"controlplane-2"_s, u"controlplane-3"_s};

void removeMachine(ObservedWorld &world, const Castle &castle, const QString &name)
{
    const MachineId id = test::machineNamed(castle, name).id;
    world.vms.removeIf([&name](const ObservedVm &vm) { return vm.name == name; });
    world.machines.remove(id);
    world.kubernetesNodes.remove(name);
}

} // namespace

class TestEtcdMembers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aDeadMemberLeavesBeforeALivingOne();
    void etcdIsKeptBeforeAMemberLeaves();
    void onlyMembersOfMachinesThatNobodyWantsAreTakenOut();
    void whoHasDataLeadsAndIsNamed();
    void whoMayHaveDataComesBeforeWhoHasNone();
};

void TestEtcdMembers::aDeadMemberLeavesBeforeALivingOne()
{
    Castle castle = makeCastle(3, 1);
    ObservedWorld world = healthyWorld(castle);
    world.etcdMembers = kThreeMembers;
    removeMachine(world, castle, u"controlplane-2"_s);
    castle.groups[0].overrides[2].absent = true;
    castle.groups[0].overrides[3].absent = true;
    const auto plan = planDeploy(castle, world);
    QVERIFY2(plan, qPrintable(plan ? QString() : plan.error().toString()));
    QVERIFY(plan->findStep(u"leave-etcd/controlplane-2"_s));
    QVERIFY(comesAfter(*plan, u"leave-etcd/controlplane-3"_s, u"leave-etcd/controlplane-2"_s));
    QVERIFY(!plan->noteTexts().filter(u"controlplane-2"_s).isEmpty());
}

void TestEtcdMembers::etcdIsKeptBeforeAMemberLeaves()
{
    const ObservedWorld world = healthyWorld(makeCastle(3, 1));
    const auto plan = planDeploy(makeCastle(1, 1), world);
    QVERIFY(comesAfter(*plan, u"leave-etcd/controlplane-2"_s, u"snapshot-etcd/tazlab"_s));
    QVERIFY(comesAfter(*plan, u"leave-etcd/controlplane-3"_s, u"snapshot-etcd/tazlab"_s));
    const auto workerOnly = planDeploy(makeCastle(3, 0), world);
    QVERIFY(!workerOnly->findStep(u"snapshot-etcd/tazlab"_s));
}

void TestEtcdMembers::onlyMembersOfMachinesThatNobodyWantsAreTakenOut()
{
    const Castle castle = makeCastle(3, 1);
    ObservedWorld world = healthyWorld(castle);
    world.etcdMembers = kThreeMembers + QStringList {u"attic"_s, u"worker-x"_s, QString()};
    QVERIFY(planDeploy(castle, world)->isEmpty());
    removeMachine(world, castle, u"controlplane-2"_s); // made anew, it takes its place over itself
    QVERIFY(!planDeploy(castle, world)->findStep(u"leave-etcd/controlplane-2"_s));
}

void TestEtcdMembers::whoHasDataLeadsAndIsNamed()
{
    const Castle castle = makeCastle(3, 1);
    ObservedWorld world = healthyWorld(castle);
    world.isBootstrapped = world.isKubernetesReachable = false;
    world.kubernetesNodes.clear();
    for (ObservedMachine &machine : world.machines) {
        machine.isEtcdMember = machine.isReady = false;
    }
    world.machines[test::machineNamed(castle, u"controlplane-1"_s).id].hasEtcdData = false;
    world.machines[test::machineNamed(castle, u"controlplane-2"_s).id].hasEtcdData = true;
    const auto starting = planDeploy(castle, world);
    QVERIFY(starting->findStep(u"bootstrap/controlplane-2"_s));
    QVERIFY(starting->noteTexts()
            .filter(u"castello recover"_s)
            .isEmpty()); // the third may be on its way
    removeMachine(world, castle, u"controlplane-3"_s);
    QCOMPARE(planDeploy(castle, world)->noteTexts().filter(u"castello recover"_s).size(), 1);
}

void TestEtcdMembers::whoMayHaveDataComesBeforeWhoHasNone()
{
    const Castle castle = makeCastle(2, 0);
    ObservedWorld world = healthyWorld(castle);
    world.isBootstrapped = world.isKubernetesReachable = false;
    for (ObservedMachine &machine : world.machines) {
        machine.isEtcdMember = machine.isReady = false;
    }
    QVERIFY(planDeploy(castle, world)->findStep(u"bootstrap/controlplane-1"_s));
    world.machines[test::machineNamed(castle, u"controlplane-1"_s).id].hasEtcdData = false;
    QVERIFY(planDeploy(castle, world)->findStep(u"bootstrap/controlplane-2"_s));
}

QTEST_GUILESS_MAIN(TestEtcdMembers)

} // namespace tst_etcdmembers

#include "tst_etcdmembers.moc"
