// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Machines that somebody else switches off and on as well, Proxmox's HA manager, and such as take
// their time.
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_machinepower {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestMachinePower : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void destroysWhatIsUnderHa();
    void restartsOneAfterTheOtherUnderHa();
    void waitsWhileTalosDrains();
    void uncordonsALoneControlPlaneAfterARestartThatBrokeOff();

private:
    void enter(const Castle &castle);
    /// Empty = the run is complete; else what was said.
    [[nodiscard]] QString run(Plan::Purpose purpose);
    [[nodiscard]] int runningMachines() const;
    void putUnderHa();

    std::unique_ptr<CastleStage> m_stage;
};

void TestMachinePower::enter(const Castle &castle)
{
    m_stage = std::make_unique<CastleStage>(castle);
    QCOMPARE(run(Plan::Purpose::Deploy), QString());
}

QString TestMachinePower::run(Plan::Purpose purpose)
{
    const auto outcome = m_stage->run(purpose);
    if (!outcome || !*outcome) {
        return outcome ? outcome->error().toString() : u"it waits for ever"_s;
    }
    return (*outcome)->isComplete() ? QString() : (*outcome)->words.join(u'\n');
}

int TestMachinePower::runningMachines() const
{
    return int(std::ranges::count_if(
        m_stage->universe.world.vms, [](const auto &entry) { return entry.second.isRunning; }));
}

void TestMachinePower::putUnderHa()
{
    for (const auto &[vmid, vm] : m_stage->universe.world.vms) {
        m_stage->universe.world.ha.add(vmid);
    }
    m_stage->universe.scheduler.advance(30s);
}

void TestMachinePower::destroysWhatIsUnderHa()
{
    enter(CastleBuilder().controlPlanes(1).workers(1).castle());
    putUnderHa();
    const QString words = run(Plan::Purpose::Destroy);
    QCOMPARE(words, QString());
    QVERIFY(m_stage->universe.world.vms.empty());
    QVERIFY(m_stage->universe.world.ha.resources().isEmpty());
}

void TestMachinePower::restartsOneAfterTheOtherUnderHa()
{
    enter(CastleBuilder().controlPlanes(3).workers(0).castle());
    putUnderHa();
    m_stage->castle.groups.first().memory = Mebibytes::fromGibibytes(6);
    int fewest = 3;
    QCOMPARE(m_stage->plan(Plan::Purpose::Deploy)
                 .value()
                 ->plan.noteTexts()
                 .filter(u"managed by Proxmox HA")
                 .size(),
        1);
    m_stage->arrived = [&](const QString &) { fewest = std::min(fewest, runningMachines()); };
    const QString words = run(Plan::Purpose::Deploy);
    m_stage->arrived = {};
    m_stage->universe.scheduler.advance(2min); // what the HA manager still has in mind
    QCOMPARE(runningMachines(), 3);
    QCOMPARE(words, QString());
    QCOMPARE(fewest, 2);
    for (const auto &[vmid, vm] : m_stage->universe.world.vms) {
        QCOMPARE(vm.config.value(u"memory"_s), u"6144"_s);
        QVERIFY(vm.pending.isEmpty());
    }
    const auto rest = m_stage->plan(Plan::Purpose::Deploy);
    QVERIFY(rest && *rest && (*rest)->plan.isEmpty());
}

void TestMachinePower::waitsWhileTalosDrains()
{
    enter(CastleBuilder().controlPlanes(1).workers(0).castle());
    const auto guarded = m_stage->universe.guests.machine(400)->disk().cluster->objects.apply(
        {{u"apiVersion"_s, u"policy/v1"_s},
            {u"kind"_s, u"PodDisruptionBudget"_s},
            {u"metadata"_s,
                QJsonObject {{u"name"_s, u"dns"_s}, {u"namespace"_s, u"kube-system"_s}}},
            {u"spec"_s,
                QJsonObject {{u"maxUnavailable"_s, 0},
                    {u"selector"_s,
                        QJsonObject {
                            {u"matchLabels"_s, QJsonObject {{u"k8s-app"_s, u"kube-dns"_s}}}}}}}},
        u"test"_s,
        false,
        m_stage->universe.scheduler.now());
    QVERIFY(guarded);
    m_stage->castle.groups.first().memory = Mebibytes::fromGibibytes(6);
    const auto begin = m_stage->universe.scheduler.now();
    QCOMPARE(run(Plan::Purpose::Deploy), QString());
    QStringList log;
    for (const lab::Task *task : m_stage->universe.world.tasks.all()) {
        log += task->log;
    }
    QCOMPARE(log.filter(u"terminating now"_s), QStringList());
    QVERIFY(m_stage->universe.scheduler.now() - begin > 5min);
    QCOMPARE(runningMachines(), 1);
}

/// While it is off, nobody can ask Kubernetes for the cordon.
void TestMachinePower::uncordonsALoneControlPlaneAfterARestartThatBrokeOff()
{
    enter(CastleBuilder().controlPlanes(1).workers(1).withoutLonghorn().castle());
    m_stage->castle.groups[0].memory = Mebibytes::fromGibibytes(8);
    std::stop_source stop;
    m_stage->arrived = [&](const QString &) {
        if (runningMachines() == 1) {
            stop.request_stop();
        }
    };
    QVERIFY(!m_stage->run(Plan::Purpose::Deploy, stop.get_token())->value().isComplete());
    m_stage->arrived = {};
    QCOMPARE(runningMachines(), 1);
    QCOMPARE(run(Plan::Purpose::Deploy), QString());
    QVERIFY(m_stage->plan(Plan::Purpose::Deploy)->value().plan.isEmpty());
}

QTEST_GUILESS_MAIN(TestMachinePower)

} // namespace tst_machinepower

#include "tst_machinepower.moc"
