// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A host no longer answers the Proxmox cluster, and its machines run on.
#include "backends/engine/machines/cutoffhosts.h"
#include "backends/engine/observation/observer.h"
#include "backends/lab/core/operations/outage.h"
#include "model/plan/planner.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_cutoffhosts {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Three hosts, each with a control plane and a worker.
Castle threeHosts()
{
    Castle castle = CastleBuilder().castle();
    for (Group &group : castle.groups) {
        group.hosts = {{u"home"_s, u"pve1"_s}, {u"home"_s, u"pve2"_s}, {u"home"_s, u"pve3"_s}};
    }
    return castle;
}

} // namespace

class TestCutOffHosts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void nothingIsMadeTwice_data();
    void nothingIsMadeTwice();
    void whatRunsOnIsNotTakenForGone();
    void whatIsCutOffStillCountsInEtcd();
    void aDestroyLeavesThemAndSaysSo();
    void aStepSaysWhyItCannot();

private:
    [[nodiscard]] lab::World &world() { return m_stage->universe.world; }
    /// What is seen now.
    [[nodiscard]] ObservedWorld look();
    std::unique_ptr<CastleStage> m_stage;
};

void TestCutOffHosts::init()
{
    m_stage = std::make_unique<CastleStage>(threeHosts());
    const auto deployed = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed && (*deployed)->isComplete());
}

ObservedWorld TestCutOffHosts::look()
{
    lab::Scheduler &scheduler = m_stage->universe.scheduler;
    const auto seen = runInVirtualTime(scheduler, observe(m_stage->open(), {}, {}));
    if (!seen || !*seen) {
        return {};
    }
    const ClusterPointer cluster = **seen;
    const auto looked
        = runInVirtualTime(scheduler, observeCutOffHosts(cluster, &cluster->world, {}));
    return looked && *looked ? cluster->world : ObservedWorld();
}

void TestCutOffHosts::nothingIsMadeTwice_data()
{
    QTest::addColumn<int>("minutes");
    QTest::newRow("at once") << 0;
    QTest::newRow("when Proxmox has forgotten their names") << 10;
}

void TestCutOffHosts::nothingIsMadeTwice()
{
    QFETCH(const int, minutes);
    const size_t before = world().vms.size();
    lab::cutOffHost(world(), u"pve2"_s, 0s);
    m_stage->universe.scheduler.advance(std::chrono::minutes(minutes));
    const auto plan = planDeploy(m_stage->castle, look());
    QVERIFY(!plan);
    QCOMPARE(plan.error().code, ErrorCode::Unreachable);
    const QString told = plan.error().toString();
    QVERIFY2(told.contains(u"is running, but its host pve2 is cut off"_s), qPrintable(told));
    const auto refused = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(refused && !*refused);
    QCOMPARE(world().vms.size(), before);
    QVERIFY(refused->error().toString().contains(u"cut off"_s));
    QVERIFY(std::ranges::all_of(world().vms, [](const auto &vm) { return vm.second.isRunning; }));
}

/// Nobody asks for it any more, and it can only be destroyed when its host is back.
void TestCutOffHosts::whatRunsOnIsNotTakenForGone()
{
    lab::cutOffHost(world(), u"pve2"_s, 0s);
    m_stage->universe.scheduler.advance(10min);
    m_stage->castle.groups[1].overrides[2].absent = true;
    const ObservedWorld seen = look();
    const auto worker = std::ranges::find(seen.vms, u"421"_s, &ObservedVm::id);
    QVERIFY(worker != seen.vms.cend() && worker->isRunning && !worker->trouble.isEmpty());
    const MachineId id {QUuid(seen.kubernetesNodes.value(u"worker-2"_s))};
    QVERIFY(seen.machines.value(id).isReady);
    m_stage->castle.groups[0].overrides[2].absent = true; // or all is refused
    const auto plan = planDeploy(m_stage->castle, seen);
    QVERIFY2(plan, plan ? "" : qPrintable(plan.error().toString()));
    QVERIFY(plan->isEmpty());
    QVERIFY(plan->noteTexts().join(u'\n').contains(
        u"worker-2 is running, but its host pve2 is cut off"_s));
}

/// Of three members one is out of sight: a second one must not go.
void TestCutOffHosts::whatIsCutOffStillCountsInEtcd()
{
    lab::loseHost(world(), u"pve2"_s, 0s);
    m_stage->universe.scheduler.advance(1min);
    m_stage->castle.groups[0].count = 1;
    m_stage->castle.groups[1].count = 1;
    const auto plan = planDeploy(m_stage->castle, look());
    QVERIFY(!plan);
    QVERIFY2(plan.error().message.contains(u"not a quorum"_s), qPrintable(plan.error().toString()));
}

void TestCutOffHosts::aDestroyLeavesThemAndSaysSo()
{
    lab::cutOffHost(world(), u"pve2"_s, 0s);
    const auto destroyed = m_stage->run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed);
    const QString notes = (*destroyed)->plan.noteTexts().join(u'\n');
    QCOMPARE(world().vms.size(), 2U);
    for (const auto &[vmid, vm] : world().vms) {
        QVERIFY(vm.isRunning && vm.host == u"pve2");
        QVERIFY2(notes.contains(QString::number(vmid)), qPrintable(notes));
    }
    const auto rest = m_stage->plan(Plan::Purpose::Destroy);
    QVERIFY(rest && !*rest); // nobody may take it for done
    QCOMPARE(rest->error().code, ErrorCode::Unreachable);
    world().hosts[u"pve2"_s].isReachable = true;
    const auto finished = m_stage->run(Plan::Purpose::Destroy);
    QVERIFY(finished && *finished && (*finished)->isComplete());
    QVERIFY(world().vms.empty());
}

/// The host goes right before it is to stop a VM.
void TestCutOffHosts::aStepSaysWhyItCannot()
{
    m_stage->arrived = [this](const QString &call) {
        if (call.contains(u"nodes/pve2/"_s) && call.endsWith(u"/status/stop"_s)) {
            lab::cutOffHost(world(), u"pve2"_s, 0s);
        }
    };
    const auto destroyed = m_stage->run(Plan::Purpose::Destroy);
    m_stage->arrived = {};
    QVERIFY(destroyed && *destroyed && !(*destroyed)->isComplete());
    const QString words = (*destroyed)->words.join(u'\n');
    QVERIFY2(words.contains(u"pve2 does not respond to the other hosts of its Proxmox cluster"_s),
        qPrintable(words));
    QCOMPARE(world().vms.size(), 2U);
}

QTEST_GUILESS_MAIN(TestCutOffHosts)

} // namespace tst_cutoffhosts

#include "tst_cutoffhosts.moc"
