// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/generateflux.h"
#include "model/plan/ownership.h"
#include "model/plan/planjson.h"
#include "model/plan/planner.h"
#include "tests/model/plan/simulator.h"
#include "tests/model/plan/worldbuilder.h"
#include "tests/support/property.h"

#include <QSet>
#include <QTest>

namespace tst_planproperties {

using namespace castello;
using namespace castello::test;

/// Random castles meet random half-done worlds; a tiny simulator carries plans out.
class TestPlanProperties : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void deployLeadsToAWorldThatNeedsNothing();
    void deployInterruptedAnywhereIsFinishedByTheNext();
    void destroyTakesOursAndNothingElse();
    void whereAMachineRunsMakesNoDifference();
    void whatIsOutOfSightIsLeftAlone();
};

namespace {

using Stage = ObservedMachine::Stage;

bool chance(int oneIn)
{
    return *rc::gen::inRange(0, oneIn) == 0;
}

/// A finished castle with damage: VMs missing, off, unfinished, unconfigured; strangers and clones.
ObservedWorld randomWorld(const Castle &castle)
{
    ObservedWorld world = healthyWorld(castle);
    world.gitOps.emplace();
    world.gitOps->isPushed = chance(2);
    world.gitOps->isInstalled = chance(2);
    world.gitOps->isConnected = chance(2);
    const auto parts = fluxParts(castle);
    for (const FluxKustomization &part : *parts) {
        if (chance(2)) {
            world.gitOps->kustomizations.append({part.name, chance(2), {}});
        }
    }
    const bool isYoung = chance(2); // was never bootstrapped
    for (const Machine &machine : machinesOf(castle)) {
        const bool mustStay = !isYoung && machine.name == "controlplane-1"_L1;
        ObservedVm &vm = vmNamed(world, machine.name);
        ObservedMachine &seen = world.machines[machine.id];
        if (isYoung) {
            seen.isEtcdMember = seen.isReady = seen.isKubernetesNode = false;
        }
        switch (mustStay ? 9 : *rc::gen::inRange(0, 9)) {
        case 0: // gone
            world.machines.remove(machine.id);
            world.vms.removeIf(
                [&](const ObservedVm &other) { return other.systemUuid == machine.id.uuid; });
            break;
        case 1: // off
            vm.isRunning = false;
            seen.stage = Stage::Unreachable;
            seen.isReady = false;
            break;
        case 2: // created, and the tag was never set
            vm.tags.clear();
            [[fallthrough]];
        case 3: // created, not started
            vm.isRunning = false;
            [[fallthrough]];
        case 4: // started, not configured
            vm.describe(writeOwnershipClaim(claimFor(castle, machine, false)));
            seen = {vm.isRunning && chance(2) ? Stage::Maintenance : Stage::Unreachable,
                false,
                false,
                false,
                {}};
            world.kubernetesNodes.remove(machine.name);
            break;
        case 5: // booting
            seen.stage = Stage::Unreachable;
            seen.isReady = false;
            break;
        default:
            break;
        }
    }
    if (isYoung) {
        world.isBootstrapped = world.isKubernetesReachable = false;
        world.kubernetesNodes.clear();
    }
    if (chance(2)) { // in our range, with a name of ours
        ObservedVm stranger;
        stranger.host = {u"home"_s, u"pve"_s};
        stranger.id = u"427"_s;
        stranger.name = u"worker-1"_s;
        stranger.isRunning = true;
        world.vms.append(stranger);
    }
    const auto originals = world.vms;
    for (const ObservedVm &original : originals) {
        if (chance(8) && original.systemUuid) { // a hand-made clone
            ObservedVm clone = original;
            clone.id = QString::number(clone.id.toInt() + 1000);
            clone.systemUuid = QUuid::createUuidV5(*original.systemUuid, QByteArray("clone"));
            world.vms.append(clone);
        }
    }
    return world;
}

Castle randomCastle()
{
    return makeCastle(*rc::gen::inRange(1, 4), *rc::gen::inRange(0, 5));
}

/// The castle after a person's edits.
Castle edited(Castle castle)
{
    for (Group &group : castle.groups) {
        if (chance(4)) {
            group.cores = 4;
        }
        if (chance(4)) {
            group.systemDisk = Mebibytes::fromGibibytes(50);
        }
        if (chance(4)) {
            group.dataDisks.insert(u"backup"_s, Mebibytes::fromGibibytes(20));
        }
        if (chance(4)) {
            group.overrides[2].memory = Mebibytes::fromGibibytes(9);
        }
        if (chance(4)) {
            const AddressRange range = group.addresses[u"lan"_s].ranges().first();
            group.addresses[u"lan"_s] = AddressRange::parse(
                u"%1-%2"_s.arg(range.at(1)->toString(), range.last().toString()))
                                            .value();
        }
        if (chance(4)) {
            group.key += u"s"_s;
        }
    }
    return castle;
}

/// What machines were told differs from what the castle says by now.
void outdateConfigs(ObservedWorld &world)
{
    for (ObservedMachine &seen : world.machines) {
        if (seen.stage == Stage::Running && chance(3)) {
            seen.config = chance(2) ? ObservedMachine::Config::Outdated
                                    : ObservedMachine::Config::OutdatedUntilRestart;
        }
    }
}

QSet<QString> vmidsNotOurs(const Castle &castle, const ObservedWorld &world)
{
    const Ownership ownership = classifyOwnership(kCastleId, castle.name, world.vms);
    QSet<QString> vmids;
    for (const ObservedVm &vm : ownership.foreign) {
        vmids.insert(vm.id);
    }
    for (const DisputedVm &disputed : ownership.disputed) {
        vmids.insert(disputed.vm.id);
    }
    return vmids;
}

QList<ObservedVm> notOurs(const Castle &castle, const ObservedWorld &world)
{
    const QSet<QString> vmids = vmidsNotOurs(castle, world);
    QList<ObservedVm> vms = world.vms;
    vms.removeIf([&vmids](const ObservedVm &vm) { return !vmids.contains(vm.id); });
    return vms;
}

/// Without their places.
QList<ObservedVm> configsOf(QList<ObservedVm> vms)
{
    for (ObservedVm &vm : vms) {
        vm.host = {};
    }
    return vms;
}

void checkSafe(const Castle &castle, const ObservedWorld &world, const Plan &plan)
{
    RC_ASSERT(checkPlan(plan).has_value());
    RC_ASSERT(planFromJson(planToJson(plan)).value() == plan);
    const QSet<QString> untouchable = vmidsNotOurs(castle, world);
    for (const Step &step : plan.steps) {
        RC_ASSERT(!untouchable.contains(step.vm));
    }
}

/// For whoever looks at a counter-example.
std::string told(const Plan &plan)
{
    return (idsOf(plan).join(u'\n') + u'\n').toStdString();
}

/// The plan for a world in which it may be refused; then the case is not counted.
Plan planned(const Castle &castle, const ObservedWorld &world)
{
    const auto plan = planDeploy(castle, world);
    RC_ASSERT(plan || plan.error().code != ErrorCode::Unexpected); // that would be our mistake
    RC_PRE(plan.has_value());
    checkSafe(castle, world, *plan);
    return *plan;
}

} // namespace

void TestPlanProperties::deployLeadsToAWorldThatNeedsNothing()
{
    QVERIFY(holds("after a deploy nothing is left to do", [] {
        const Castle before = randomCastle();
        const Castle castle = edited(chance(2) ? before : randomCastle());
        Simulator simulator(castle, randomWorld(before));
        outdateConfigs(simulator.world);
        const auto strangers = notOurs(castle, simulator.world);
        const Plan plan = planned(castle, simulator.world);
        for (const Step &step : plan.steps) {
            simulator.apply(step);
        }
        if (chance(2)) {
            simulator.moveOne();
        }
        const auto next = planDeploy(castle, simulator.world);
        RC_ASSERT(next.has_value());
        RC_LOG(told(plan) + "then\n" + told(*next));
        RC_ASSERT(next->steps.isEmpty());
        RC_ASSERT(next->summary() == PlanSummary {});
        RC_ASSERT(configsOf(notOurs(castle, simulator.world)) == configsOf(strangers));
    }));
}

void TestPlanProperties::deployInterruptedAnywhereIsFinishedByTheNext()
{
    QVERIFY(holds("an interrupted deploy is finished by the next", [] {
        const Castle before = randomCastle();
        const Castle castle = edited(before);
        ObservedWorld empty;
        Simulator simulator(castle, chance(2) ? empty : randomWorld(before));
        outdateConfigs(simulator.world);
        const Plan plan = planned(castle, simulator.world);
        const int cut = *rc::gen::inRange<int>(0, int(plan.steps.size()) + 1);
        for (const Step &step : plan.steps.first(cut)) {
            simulator.apply(step);
            if (chance(10)) {
                simulator.moveOne();
            }
        }
        const auto second = planDeploy(castle, simulator.world);
        RC_LOG(told(plan) + (second ? "" : second.error().toString().toStdString()));
        RC_ASSERT(second.has_value());
        checkSafe(castle, simulator.world, *second);
        for (const Step &step : second->steps) {
            simulator.apply(step);
        }
        const auto third = planDeploy(castle, simulator.world);
        RC_ASSERT(third.has_value());
        RC_LOG(told(plan) + "cut, then\n" + told(*second) + "then\n" + told(*third));
        RC_ASSERT(third->isEmpty());
    }));
}

void TestPlanProperties::destroyTakesOursAndNothingElse()
{
    QVERIFY(holds("destroy leaves exactly what is not ours", [] {
        const Castle before = randomCastle();
        const Castle castle = randomCastle(); // what is recorded counts, not the drawing
        Simulator simulator(before, randomWorld(before));
        const auto strangers = notOurs(castle, simulator.world);
        const auto plan = planDestroy(castle, simulator.world);
        RC_ASSERT(plan.has_value());
        checkSafe(castle, simulator.world, *plan);
        for (const Step &step : plan->steps) {
            simulator.apply(step);
        }
        RC_ASSERT(simulator.world.vms == strangers);
        RC_ASSERT(plan->summary().destroy == plan->machines.size());
    }));
}

/// A castle that lives and is changed: the same is done, there.
void TestPlanProperties::whereAMachineRunsMakesNoDifference()
{
    QVERIFY(holds("a moved machine is changed where it is", [] {
        const Castle before = randomCastle();
        const Castle castle = edited(before);
        ObservedWorld world = healthyWorld(before);
        outdateConfigs(world);
        const auto plan = planDeploy(castle, world);
        ObservedVm &vm = world.vms[*rc::gen::inRange<qsizetype>(0, world.vms.size())];
        vm.host.host = u"pve2"_s;
        const auto there = planDeploy(castle, world);
        RC_ASSERT(there.has_value() == plan.has_value());
        if (!plan) {
            RC_ASSERT(there.error() == plan.error());
            return;
        }
        RC_LOG(told(*plan) + "then\n" + told(*there));
        RC_ASSERT(idsOf(*there) == idsOf(*plan));
        for (const Step &step : there->steps) {
            const bool isMadeAnew = there->findStep(u"create-vm/"_s + step.subject) != nullptr;
            RC_ASSERT(step.vm != vm.id || isMadeAnew || step.host == vm.host);
        }
    }));
}

/// As on hosts that no longer answer Proxmox: names and tags are listed, at first.
void TestPlanProperties::whatIsOutOfSightIsLeftAlone()
{
    QVERIFY(holds("what cannot be seen is neither made again nor destroyed", [] {
        const Castle before = randomCastle();
        const Castle castle = edited(before);
        Simulator simulator(castle, healthyWorld(before));
        const bool isForgotten = chance(2);
        QList<QUuid> hidden;
        for (ObservedVm &vm : simulator.world.vms) {
            if (chance(3)) {
                hidden.append(*vm.systemUuid);
                ObservedVm listed;
                listed.host = vm.host;
                listed.id = vm.id;
                listed.name = isForgotten ? QString() : vm.name;
                listed.tags = vm.tags;
                listed.trouble = u"its host is silent"_s;
                simulator.world.machines.remove({*vm.systemUuid});
                vm = listed;
            }
        }
        for (const auto &plan :
            {planDeploy(castle, simulator.world), planDestroy(castle, simulator.world)}) {
            if (!plan) {
                RC_ASSERT(plan.error().code != ErrorCode::Unexpected);
                continue;
            }
            checkSafe(castle, simulator.world, *plan);
            for (const Step &step : plan->steps) {
                RC_LOG(told(*plan));
                RC_ASSERT(!step.machine || !hidden.contains(step.machine->uuid));
            }
        }
    }));
}

QTEST_GUILESS_MAIN(TestPlanProperties)

} // namespace tst_planproperties

#include "tst_planproperties.moc"
