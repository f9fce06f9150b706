// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/planjson.h"
#include "model/plan/planner.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/model/plan/worldbuilder.h"

#include <QTest>

namespace tst_planner {

using namespace castello;
using namespace castello::test;

/// The planner's passes, each by what it adds to the plan for one change of a healthy world.
class TestPlanner : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void firstDeployIsInOrder();
    void sharedStorageIsOneForAllHosts();
    void aCloneLocksWhereItsTemplateLies_data();
    void aCloneLocksWhereItsTemplateLies();
    void healthyWorldNeedsNothing();
    void anIsoIsTakenOutOnceTalosIsInstalled();
    void oneWorkerMoreAddsOnlyThat();
    void oneWorkerLessDrainsThenDestroysOnlyThat();
    void unreachableWorkerGoesUndrained();
    void controlPlanesGoOneByOne();
    void quorumIsKept();
    void bootstrapGoesWhereEtcdDataMayBe();
    void foreignVmIsSteppedAround();
    void fullRangeIsAConflict();
    void disputedMachineStopsTheDeploy();
    void whatCannotBeReadIsNotAbsent();
    void otherNameStopsEverything();
    void leftoverKubernetesNodeIsDeleted();
    void successorOfAnAddressWaits();
    void destroyFollowsWhatIsRecorded();
    void jsonIsReadStrictly();
};

void TestPlanner::firstDeployIsInOrder()
{
    const Plan plan = deploy(makeCastle(), {});
    QCOMPARE(plan.summary(), (PlanSummary {6, 0, 0}));
    QCOMPARE(plan.steps.first().id, u"ensure-secrets/tazlab"_s);
    QVERIFY(isInOrder(plan,
        {u"ensure-secrets/tazlab"_s,
            u"create-vm/controlplane-1"_s,
            u"resize-disk/controlplane-1"_s,
            u"start-vm/controlplane-1"_s,
            u"await-maintenance/controlplane-1"_s,
            u"apply-config/controlplane-1"_s,
            u"await-talos/controlplane-1"_s,
            u"bootstrap/controlplane-1"_s,
            u"await-etcd-member/controlplane-1"_s,
            u"fetch-kubeconfig/tazlab"_s,
            u"await-kubernetes/tazlab"_s,
            u"await-ready/worker-3"_s}));
    QVERIFY(comesAfter(plan, u"create-vm/worker-1"_s, u"ensure-image/home/pve/local"_s));
    QVERIFY(!comesAfter(plan, u"bootstrap/controlplane-1"_s, u"create-vm/worker-1"_s));
    QVERIFY(!comesAfter(plan, u"bootstrap/controlplane-1"_s, u"create-vm/controlplane-2"_s));
    QCOMPARE(std::ranges::count(plan.steps, StepKind::Bootstrap, &Step::kind), 1);
    const Step *create = plan.findStep(u"create-vm/worker-2"_s);
    QCOMPARE(create->vm, u"421"_s);
    QCOMPARE(create->locks,
        (QStringList {u"vm:home/pve/421"_s, u"storage:home/pve/local-lvm"_s, u"host:home/pve"_s}));
}

void TestPlanner::sharedStorageIsOneForAllHosts()
{
    Castle castle = makeCastle();
    for (Group &group : castle.groups) {
        group.hosts = {{u"home"_s, u"a"_s}, {u"home"_s, u"b"_s}, {u"home"_s, u"c"_s}};
    }
    ObservedWorld world;
    const auto images = [](const Plan &plan) {
        return std::ranges::count(plan.steps, StepKind::EnsureImage, &Step::kind);
    };
    QCOMPARE(images(deploy(castle, world)), 3);
    world.sharedStorages = {{u"home"_s, {u"local"_s}}, {u"away"_s, {u"local-lvm"_s}}};
    const Plan plan = deploy(castle, world);
    QCOMPARE(images(plan), 1);
    for (const Machine &machine : machinesOf(castle)) {
        const StepId creates = u"create-vm/"_s + machine.name;
        const QString host = machine.host.toString();
        QVERIFY(comesAfter(plan, creates, u"ensure-image/home/local"_s));
        QCOMPARE(plan.findStep(creates)->locks.sliced(1),
            (QStringList {u"storage:%1/local-lvm"_s.arg(host), u"host:"_s + host}));
    }
}

void TestPlanner::aCloneLocksWhereItsTemplateLies_data()
{
    QTest::addColumn<std::optional<bool>>("linked");
    QTest::addColumn<QStringList>("storages");
    const QString disks = u"storage:home/pve/local-lvm"_s;
    const QString fast = u"storage:home/pve/fast"_s;
    QTest::newRow("where it can be linked") << std::optional<bool>() << QStringList {disks, fast};
    QTest::newRow("linked") << std::optional(true) << QStringList {disks, fast};
    QTest::newRow("full") << std::optional(false) << QStringList {disks};
}

void TestPlanner::aCloneLocksWhereItsTemplateLies()
{
    QFETCH(const std::optional<bool>, linked);
    QFETCH(const QStringList, storages);
    Castle castle = makeCastle();
    proxmoxOf(castle.providers[u"home"_s]).templateVm = u"talos"_s;
    proxmoxOf(castle.providers[u"home"_s]).linkedClone = linked;
    ObservedWorld world;
    world.templates
        = {{{u"home"_s, u"pve"_s}, u"900"_s, u"talos"_s, true, {u"fast"_s, u"local-lvm"_s}}};
    const Plan plan = deploy(castle, world);
    const QStringList locks = plan.findStep(u"create-vm/worker-1"_s)->locks;
    QCOMPARE(
        locks, QStringList {u"vm:home/pve/420"_s} + storages + QStringList {u"host:home/pve"_s});
}

void TestPlanner::healthyWorldNeedsNothing()
{
    const Plan plan = deploy(makeCastle(), healthyWorld(makeCastle()));
    QVERIFY(plan.isEmpty());
    QCOMPARE(plan.summary(), PlanSummary {});
    QCOMPARE(plan.machines.size(), 6);
    QVERIFY(plan.noteTexts().isEmpty());
}

void TestPlanner::anIsoIsTakenOutOnceTalosIsInstalled()
{
    const Castle castle = makeCastle();
    ObservedWorld world;
    world.imagePaths.insert({u"home"_s, u"pve"_s}, ImagePath::Iso);
    const Plan first = deploy(castle, world);
    QCOMPARE(first.findStep(u"ensure-image/home/pve/local"_s)->image, ImagePath::Iso);
    QCOMPARE(first.findStep(u"create-vm/worker-1"_s)->image, ImagePath::Iso);
    QVERIFY(first.findStep(u"resize-disk/worker-1"_s) == nullptr);
    QVERIFY(isInOrder(first, {u"await-talos/worker-1"_s, u"eject-iso/worker-1"_s}));

    // A run that ended right before: the next one does that, and nothing else.
    world = healthyWorld(castle);
    ObservedVm &worker = vmNamed(world, u"worker-1"_s);
    worker.iso = u"local:iso/talos-v1.13.9-0123456789ab-nocloud-amd64.iso"_s;
    const Plan rest = deploy(castle, world);
    QCOMPARE(idsOf(rest), QStringList {u"eject-iso/worker-1"_s});
    QCOMPARE(rest.summary(), (PlanSummary {0, 1, 0}));
    worker.iso = u"local:iso/somebody-elses.iso"_s;
    QVERIFY(deploy(castle, world).isEmpty());
}

void TestPlanner::oneWorkerMoreAddsOnlyThat()
{
    const Plan plan = deploy(makeCastle(3, 4), healthyWorld(makeCastle(3, 3)));
    QCOMPARE(plan.summary(), (PlanSummary {1, 0, 0}));
    for (const Step &step : plan.steps) {
        QVERIFY(step.subject == "worker-4"_L1 || step.kind == StepKind::EnsureSecrets);
    }
}

void TestPlanner::oneWorkerLessDrainsThenDestroysOnlyThat()
{
    const Plan plan = deploy(makeCastle(3, 3), healthyWorld(makeCastle(3, 4)));
    QCOMPARE(plan.summary(), (PlanSummary {0, 0, 1}));
    QCOMPARE(idsOf(plan),
        (QStringList {u"cordon-and-drain/worker-4"_s,
            u"delete-kubernetes-node/worker-4"_s,
            u"stop-vm/worker-4"_s,
            u"destroy-vm/worker-4"_s}));
    QVERIFY(isInOrder(plan, idsOf(plan)));
    QCOMPARE(plan.machines.last().losses.size(), 2);
}

void TestPlanner::unreachableWorkerGoesUndrained()
{
    ObservedWorld world = healthyWorld(makeCastle(3, 4));
    world.machines[machineNamed(makeCastle(3, 4), u"worker-4"_s).id].stage
        = ObservedMachine::Stage::Unreachable;
    const Plan plan = deploy(makeCastle(3, 3), world);
    QCOMPARE(plan.steps.first().id, u"delete-kubernetes-node/worker-4"_s);
    QCOMPARE(plan.noteTexts().size(), 1);
}

void TestPlanner::controlPlanesGoOneByOne()
{
    const Plan plan = deploy(makeCastle(1, 0), healthyWorld(makeCastle(3, 0)));
    QVERIFY(isInOrder(plan,
        {u"cordon-and-drain/controlplane-2"_s, // without workers they run everybody's pods
            u"leave-etcd/controlplane-2"_s,
            u"delete-kubernetes-node/controlplane-2"_s,
            u"stop-vm/controlplane-2"_s,
            u"destroy-vm/controlplane-2"_s,
            u"leave-etcd/controlplane-3"_s,
            u"delete-kubernetes-node/controlplane-3"_s,
            u"stop-vm/controlplane-3"_s,
            u"destroy-vm/controlplane-3"_s}));
}

void TestPlanner::quorumIsKept()
{
    ObservedWorld world = healthyWorld(makeCastle(3, 0));
    const auto silence = [&world](const QString &name) {
        world.machines[machineNamed(makeCastle(3, 0), name).id].stage
            = ObservedMachine::Stage::Unreachable;
    };
    silence(u"controlplane-1"_s);
    // Two of three answer: taking one that answers leaves one of two, which is no majority.
    QCOMPARE(planDeploy(makeCastle(2, 0), world).error().code, ErrorCode::Conflict);
    world = healthyWorld(makeCastle(3, 0));
    silence(u"controlplane-3"_s);
    QVERIFY(planDeploy(makeCastle(2, 0), world).has_value()); // taking the silent one helps
    silence(u"controlplane-2"_s);
    QCOMPARE(planDeploy(makeCastle(2, 0), world).error().code, ErrorCode::Conflict);
    QCOMPARE(planDeploy(makeCastle(0, 3), world).error().code, ErrorCode::InvalidInput);
}

void TestPlanner::bootstrapGoesWhereEtcdDataMayBe()
{
    const Castle castle = makeCastle(3, 0);
    ObservedWorld world;
    ObservedVm second = vmFor(castle, machineNamed(castle, u"controlplane-2"_s));
    second.isRunning = false;
    world.vms = {second};
    const Plan plan = deploy(castle, world);
    QVERIFY(plan.findStep(u"bootstrap/controlplane-2"_s));
    QVERIFY(comesAfter(plan, u"bootstrap/controlplane-2"_s, u"start-vm/controlplane-2"_s));
    QVERIFY(comesAfter(plan, u"await-etcd-member/controlplane-1"_s, u"bootstrap/controlplane-2"_s));
    QVERIFY(!plan.findStep(u"apply-config/controlplane-2"_s));
}

void TestPlanner::foreignVmIsSteppedAround()
{
    ObservedWorld world;
    ObservedVm stranger;
    stranger.host = {u"home"_s, u"pve"_s};
    stranger.id = u"420"_s;
    stranger.name = u"worker-1"_s;
    world.vms = {stranger};
    const Plan plan = deploy(makeCastle(), world);
    QCOMPARE(plan.findStep(u"create-vm/worker-1"_s)->vm, u"423"_s);
    QCOMPARE(plan.findStep(u"create-vm/worker-2"_s)->vm, u"421"_s);
    QVERIFY(plan.noteTexts().join(u'\n').contains(u"420"_s));
    QVERIFY(planDestroy(makeCastle(), world)->isEmpty());
}

void TestPlanner::fullRangeIsAConflict()
{
    ObservedWorld world;
    for (int vmid = 420; vmid <= 427; ++vmid) {
        ObservedVm stranger;
        stranger.host = {u"home"_s, u"pve"_s};
        stranger.id = QString::number(vmid);
        world.vms.append(stranger);
    }
    const auto plan = planDeploy(makeCastle(), world);
    QCOMPARE(plan.error().code, ErrorCode::Conflict);
    QVERIFY(plan.error().message.contains(u"worker"_s));
}

void TestPlanner::disputedMachineStopsTheDeploy()
{
    ObservedWorld world = healthyWorld(makeCastle());
    ObservedVm restored = vmNamed(world, u"worker-1"_s);
    restored.id = u"999"_s;
    world.vms.append(restored);
    QCOMPARE(planDeploy(makeCastle(), world).error().code, ErrorCode::Conflict);
    const auto plan = planDestroy(makeCastle(), world);
    QCOMPARE(plan->summary().destroy, 5);
    QCOMPARE(plan->noteTexts().size(), 2);
}

void TestPlanner::whatCannotBeReadIsNotAbsent()
{
    const Castle castle = makeCastle();
    const auto hide = [](ObservedVm &vm) { // as the list of a host that does not answer has it
        ObservedVm listed;
        listed.host = {u"home"_s, u"pve2"_s};
        listed.id = vm.id;
        listed.name = vm.name;
        listed.tags = vm.tags;
        listed.trouble = u"no answer"_s;
        vm = listed;
    };
    ObservedWorld world = healthyWorld(castle);
    world.vms.append(vmFor(castle, machineNamed(castle, u"worker-1"_s)));
    world.vms.last().name = u"somebody-elses"_s;
    world.vms.last().tags.clear();
    hide(world.vms.last());
    QVERIFY(deploy(castle, world).isEmpty()); // nobody needs it

    hide(vmNamed(world, u"worker-3"_s));
    const auto refused = planDeploy(castle, world);
    QCOMPARE(refused.error().code, ErrorCode::Unreachable);
    QVERIFY2(refused.error().message.contains(u"worker-3"_s), qPrintable(refused.error().message));
    const Plan rest = planDestroy(castle, world).value();
    QCOMPARE(rest.summary().destroy, 5);
    QVERIFY2(rest.noteTexts().join(u'\n').contains(u"no answer"_s),
        qPrintable(rest.noteTexts().join(u'\n')));

    world.vms.removeIf([](const ObservedVm &vm) { return vm.trouble.isEmpty(); });
    QCOMPARE(planDestroy(castle, world).error().code, ErrorCode::Unreachable); // not “all gone”
    vmNamed(world, u"worker-3"_s).name.clear(); // nor without the name
    QCOMPARE(planDestroy(castle, world).error().code, ErrorCode::Unreachable);
    QCOMPARE(planDeploy(castle, world).error().code, ErrorCode::Unreachable);
}

void TestPlanner::otherNameStopsEverything()
{
    Castle renamed = makeCastle();
    renamed.name = u"other"_s;
    const ObservedWorld world = healthyWorld(makeCastle());
    for (const auto &plan : {planDeploy(renamed, world), planDestroy(renamed, world)}) {
        QCOMPARE(plan.error().code, ErrorCode::Conflict);
        QVERIFY(plan.error().message.contains(u"tazlab"_s)
            && plan.error().message.contains(u"other"_s));
    }
}

void TestPlanner::leftoverKubernetesNodeIsDeleted()
{
    ObservedWorld world = healthyWorld(makeCastle());
    const QUuid seventh = machineId(kCastleId, u"worker"_s, 7).uuid;
    for (const QString &name : {u"worker-7"_s, u"worker-07"_s, u"somebody-1"_s, u"worker"_s}) {
        world.kubernetesNodes.insert(name, seventh);
    }
    world.kubernetesNodes.insert(u"worker-8"_s,
        QUuid::fromString(
            "3c9b7a52-0f0e-5d8e-9a55-0c1d2e3f4a5b"_L1)); // somebody's own machine of that name
    QCOMPARE(
        idsOf(deploy(makeCastle(), world)), QStringList {u"delete-kubernetes-node/worker-7"_s});
    ObservedVm alive;
    alive.id = u"5000"_s;
    alive.name = u"worker-7"_s;
    world.vms.append(alive);
    QVERIFY(deploy(makeCastle(), world).isEmpty());
}

void TestPlanner::successorOfAnAddressWaits()
{
    Castle renamed = makeCastle();
    renamed.groups.last().key = u"agent"_s;
    renamed.groups.last().id = u"agent"_s;
    const Plan plan = deploy(renamed, healthyWorld(makeCastle()));
    QCOMPARE(plan.summary(), (PlanSummary {3, 0, 3}));
    QVERIFY(comesAfter(plan, u"create-vm/agent-2"_s, u"destroy-vm/worker-2"_s));
}

void TestPlanner::destroyFollowsWhatIsRecorded()
{
    ObservedWorld world = healthyWorld(makeCastle(3, 4));
    vmNamed(world, u"worker-1"_s).isRunning = false;
    const Plan plan = planDestroy(makeCastle(1, 0), world).value();
    QCOMPARE(plan.purpose, Plan::Purpose::Destroy);
    QCOMPARE(plan.summary(), (PlanSummary {0, 0, 7}));
    QVERIFY(!plan.findStep(u"stop-vm/worker-1"_s));
    QVERIFY(comesAfter(plan, u"destroy-vm/worker-4"_s, u"stop-vm/worker-4"_s));
    for (const Step &step : plan.steps) {
        QVERIFY(step.kind == StepKind::StopVm || step.kind == StepKind::DestroyVm);
    }
}

void TestPlanner::jsonIsReadStrictly()
{
    const Plan plan = deploy(makeCastle(2, 2), healthyWorld(makeCastle(3, 1)));
    const QByteArray json = planToJson(plan);
    QCOMPARE(planFromJson(json).value(), plan);
    QCOMPARE(planToJson(planFromJson(json).value()), json);
    for (const auto &[what, with] : {std::pair {"castello/plan/v1", "castello/plan/v2"},
             {"\"subject\"", "\"subjekt\""},
             {"\"create-vm\"", "\"make-vm\""},
             {"\"action\"", "\"extra\": 1, \"action\""}}) {
        QByteArray damaged = json;
        damaged.replace(what, with);
        QVERIFY(damaged != json);
        QCOMPARE(planFromJson(damaged).error().code, ErrorCode::InvalidInput);
    }
    QVERIFY(!planFromJson({}));
}

QTEST_GUILESS_MAIN(TestPlanner)

} // namespace tst_planner

#include "tst_planner.moc"
