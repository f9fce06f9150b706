// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What befalls a data centre while a castle stands in it, or rises: Castello says what is missing,
// does no more than that, and etcd decides all the while.
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/shell/drills.h"
#include "model/plan/diagnosis.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_incidents {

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

class TestIncidents : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aHostRestarts();
    void aDrillThatEndedEarlyDoesNotEndTheNextOne();
    void traefikSurvivesAPowerCut();
    void aHostIsLost();
    void aControlPlaneIsLost();
    void poolAndVmidsAreOthersByNow();
    void theNetworkIsAwayForAMinute();
    void aStorageIsFull();
    void noTimeServerAnswers();

private:
    [[nodiscard]] bool deploy();
    /// A deploy that must not succeed: what a person is told of it.
    [[nodiscard]] QString failToDeploy();
    /// Steps that are to be done now; or why nobody can say.
    [[nodiscard]] QStringList toDo();
    [[nodiscard]] const lab::EtcdCluster &etcd();
    std::unique_ptr<CastleStage> m_stage;
};

void TestIncidents::init()
{
    m_stage = std::make_unique<CastleStage>(threeHosts());
}

bool TestIncidents::deploy()
{
    const auto outcome = m_stage->run(Plan::Purpose::Deploy);
    const bool isComplete = outcome && *outcome && (*outcome)->isComplete();
    const QString words = outcome && *outcome ? (*outcome)->words.join(u'\n') : QString();
    return QTest::qVerify(
               isComplete, "the deploy is complete", qPrintable(words), __FILE__, __LINE__)
        && QTest::qCompare(toDo(), QStringList(), "toDo()", "nothing", __FILE__, __LINE__);
}

QString TestIncidents::failToDeploy()
{
    const auto outcome = m_stage->run(Plan::Purpose::Deploy);
    QStringList told;
    if (outcome && *outcome) {
        for (const auto &[id, error] : (*outcome)->run.rootFailures) {
            const auto diagnosis = diagnose(*(*outcome)->plan.findStep(id), error);
            told << error.toString() << (diagnosis ? diagnosis->cause : QString());
        }
    }
    return told.join(u'\n');
}

QStringList TestIncidents::toDo()
{
    const auto planned = m_stage->plan(Plan::Purpose::Deploy);
    if (!planned || !*planned) {
        return {planned ? planned->error().toString() : u"waits for ever"_s};
    }
    QStringList steps;
    for (const Step &step : std::as_const((*planned)->plan.steps)) {
        steps << step.id;
    }
    return steps;
}

const lab::EtcdCluster &TestIncidents::etcd()
{
    return m_stage->universe.guests.machine(400)->disk().cluster->etcd;
}

void TestIncidents::aHostRestarts()
{
    if (!deploy()) {
        return;
    }
    lab::loseHost(m_stage->universe.world, u"pve2"_s, 120s);
    for (int second = 0; second < 600; ++second) {
        m_stage->universe.scheduler.advance(1s);
        QVERIFY(etcd().hasQuorum());
    }
    QCOMPARE(toDo(), QStringList()); // nobody had to do anything
    QCOMPARE(m_stage->universe.guests.bootstrapCount(), 1);
}

void TestIncidents::aDrillThatEndedEarlyDoesNotEndTheNextOne()
{
    if (!deploy()) {
        return;
    }
    lab::Universe &universe = m_stage->universe;
    QJsonArray vms;
    for (const auto &[vmid, vm] : universe.world.vms) {
        vms << QString::number(vmid);
    }
    const QJsonObject powerCut {{u"vms"_s, vms},
        {u"kind"_s, u"power-cut"_s},
        {u"target"_s, u"pve2"_s},
        {u"seconds"_s, 600}};
    const auto isHostUp = [&universe] { return universe.world.hosts[u"pve2"_s].isReachable; };
    lab::Drills drills(&universe);
    QCOMPARE(drills.begin(powerCut), QString());
    QVERIFY(!isHostUp());
    drills.end(u"pve2"_s);
    QVERIFY(isHostUp());
    universe.scheduler.advance(5min);
    QCOMPARE(drills.begin(powerCut), QString());
    universe.scheduler.advance(9min);
    QVERIFY(!isHostUp());
    universe.scheduler.advance(2min);
    QVERIFY(isHostUp());
}

void TestIncidents::traefikSurvivesAPowerCut()
{
    LivingStage stage;
    QJsonArray vms;
    for (const auto &[vmid, vm] : stage.universe.world.vms) {
        vms << QString::number(vmid);
    }
    lab::loseHost(stage.universe.world, u"pve1"_s, {});
    stage.universe.scheduler.advance(1min);
    const QJsonArray gauges
        = lab::vitalsOf(stage.universe, {{u"vms"_s, vms}}).value(u"gauges").toArray();
    const auto traefik = std::ranges::find_if(
        gauges, [](const QJsonValue &it) { return it[u"name"] == u"Traefik"_s; });
    QVERIFY(traefik != gauges.end());
    QCOMPARE(traefik->toObject().value(u"wanted").toInt(), 2);
    QCOMPARE(traefik->toObject().value(u"up").toInt(), 1);
}

void TestIncidents::aHostIsLost()
{
    if (!deploy()) {
        return;
    }
    lab::loseHost(m_stage->universe.world, u"pve2"_s, 0s);
    m_stage->universe.scheduler.advance(10min);
    const size_t before = m_stage->universe.world.vms.size();
    const QString words = toDo().join(u'\n');
    QVERIFY2(words.contains(u"pve2"_s), qPrintable(words));
    (void)m_stage->run(Plan::Purpose::Deploy);
    QCOMPARE(m_stage->universe.world.vms.size(), before); // its machines may come back
    QVERIFY(etcd().hasQuorum());
}

void TestIncidents::aControlPlaneIsLost()
{
    if (!deploy()) {
        return;
    }
    const QStringList before = m_stage->state();
    m_stage->universe.world.removeVm(401);
    m_stage->universe.scheduler.advance(10min);
    const QStringList steps = toDo();
    QVERIFY2(steps.contains(u"create-vm/controlplane-2"_s), qPrintable(steps.join(u' ')));
    QVERIFY(steps.filter(u"worker"_s).isEmpty());
    if (!deploy()) {
        return;
    }
    QCOMPARE(m_stage->state(), before);
    QCOMPARE(m_stage->universe.guests.bootstrapCount(), 1);
}

/// Its machines are found by their tag wherever the castle would put them now.
void TestIncidents::poolAndVmidsAreOthersByNow()
{
    if (!deploy()) {
        return;
    }
    proxmoxOf(m_stage->castle.providers[u"home"_s]).pool = u"another"_s;
    m_stage->castle.groups[1].proxmox.vmids = {5000, 5100};
    const auto destroyed = m_stage->run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed && (*destroyed)->isComplete());
    QCOMPARE(m_stage->universe.world.vms.size(), 0U);
}

void TestIncidents::theNetworkIsAwayForAMinute()
{
    const auto begun = m_stage->universe.scheduler.now();
    int lost = 0;
    m_stage->fate = [this, begun, &lost](const QString &) {
        const auto now = m_stage->universe.scheduler.now() - begun;
        const bool isAway = now > 150s && now < 210s;
        lost += isAway ? 1 : 0;
        return isAway ? Fate::NeverSent : Fate::Answered;
    };
    const auto hit = m_stage->run(Plan::Purpose::Deploy);
    m_stage->fate = {};
    QVERIFY(hit && *hit && lost > 0);
    for (const auto &[step, error] : (*hit)->run.rootFailures) {
        QCOMPARE(error.code, ErrorCode::Unreachable);
    }
    if (!deploy()) {
        return;
    }
    QCOMPARE(m_stage->universe.world.vms.size(), 6U);
    QCOMPARE(m_stage->universe.guests.bootstrapCount(), 1);
}

void TestIncidents::aStorageIsFull()
{
    const auto setFull = [this](bool isFull) {
        for (lab::Storage *storage : m_stage->universe.world.storagesOf(u"pve2"_s)) {
            storage->isFull = isFull && storage->name == "local-lvm"_L1; // the disks'
        }
    };
    setFull(true);
    const QString told = failToDeploy();
    QVERIFY2(told.contains(u"The storage is full"_s), qPrintable(told));
    setFull(false); // somebody made room
    (void)deploy();
    QCOMPARE(m_stage->universe.guests.bootstrapCount(), 1);
}

void TestIncidents::noTimeServerAnswers()
{
    m_stage->universe.guests.hasTimeServers = false;
    const QString told = failToDeploy();
    QVERIFY2(told.contains(u"cannot sync its clock"_s), qPrintable(told));
    m_stage->universe.guests.hasTimeServers = true;
    (void)deploy();
    QCOMPARE(m_stage->universe.guests.bootstrapCount(), 1);
}

QTEST_GUILESS_MAIN(TestIncidents)

} // namespace tst_incidents

#include "tst_incidents.moc"
