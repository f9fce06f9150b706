// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Faults that were seen on a real Proxmox VE 9.2.11 cluster of three hosts.

#include "backends/lab/core/faults/faultreader.h"
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmmigration.h"
#include "model/plan/plandraft.h"
#include "tests/backends/engine/hardware/smallcluster.h"

#include <QTest>

namespace tst_proxmoxcluster {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct TwoHosts : LivingStage
{
    TwoHosts()
        : LivingStage(smallCluster())
    { }

    lab::World &world() { return universe.world; }
    void loseQuorum() { world().quorumReturns = universe.scheduler.now() + 24h; }
    void growWorkers() { castle.groups[1].memory.count += 1024; }

    void migrateFirstWorker()
    {
        castle.groups[1].overrides[1].host = HostRef {u"home"_s, u"pve2"_s};
        migrations << machineId(castleIdOrRehearsalId(castle), castle.groups[1].id, 1);
    }

    /// Everything that a failed or complete run tells the user.
    QString told(Plan::Purpose purpose = Plan::Purpose::Deploy)
    {
        const auto outcome = run(purpose).value();
        if (!outcome) {
            return outcome.error().toString();
        }
        QStringList lines {everythingSaid(*outcome), outcome->objection};
        for (const auto &warning : outcome->run.warnings) {
            lines << warning.second;
        }
        for (const auto &failed : outcome->run.rootFailures) {
            lines << failed.second.toString();
        }
        return lines.join(u'\n');
    }

    bool isCordoned(const QString &name)
    {
        universe.scheduler.advance(3min);
        lookOnce();
        return lookout->seen.kubernetesNode(name).value(u"spec")[u"unschedulable"].toBool();
    }

    /// The first request that contains `text` triggers `event`.
    void before(const QString &text, const std::function<void()> &event)
    {
        arrived = [text, event, isDue = true](const QString &call) mutable {
            if (call.contains(text) && std::exchange(isDue, false)) {
                event();
            }
        };
    }
};

} // namespace

class TestProxmoxCluster : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void stopsNothingWithoutQuorum()
    {
        TwoHosts stage;
        const auto started = labVm(stage, 420).powerChanged;
        stage.growWorkers();
        stage.loseQuorum();
        CASTELLO_SAYS(stage.told(), u"has no quorum");
        QCOMPARE(labVm(stage, 420).powerChanged, started);
        QVERIFY(!stage.isCordoned(u"worker-1"_s));
    }

    void namesAMachineThatIsLeftStopped()
    {
        TwoHosts stage;
        stage.growWorkers();
        stage.before(u"/status/shutdown"_s, [&stage] { stage.loseQuorum(); });
        CASTELLO_SAYS(stage.told(), u"worker-1 may be left stopped and cordoned");
    }

    void healthWarnsOfTheQuorum()
    {
        TwoHosts stage;
        lab::loseHost(stage.world(), u"pve2"_s, 0s);
        stage.universe.scheduler.advance(2min);
        const HealthReport report = stage.lookOnce().report;
        QVERIFY(std::ranges::contains(report.items, u"HostsOffline"_s, &HealthItem::reason));
    }

    void startsAMachineAgainAfterAFailedChange()
    {
        TwoHosts stage;
        stage.growWorkers();
        stage.migrateFirstWorker();
        stage.before(u"/status/shutdown"_s,
            [&stage] { stage.world().hosts[u"pve2"_s].storages[u"local-lvm"_s].isFull = true; });
        CASTELLO_SAYS(stage.told(), u"started again");
        QVERIFY(labVm(stage, 420).isRunning);
        QVERIFY(!stage.isCordoned(u"worker-1"_s));
    }

    void refusesToMigrateSnapshotsOnLvmThin()
    {
        TwoHosts stage;
        labVm(stage, 420).snapshots.insert(u"before"_s, {labVm(stage, 420).config, {}, {}, 0});
        labVm(stage, 420).parentSnapshot = u"before"_s;
        stage.migrateFirstWorker();
        CASTELLO_SAYS(deployRefusal(stage), u"delete the snapshots of VM 420");
    }

    void refusesToMigrateAgainstAnHaRule()
    {
        TwoHosts stage;
        lab::stealVm(stage.world(), 421, u"pve2"_s);
        stage.world().ha.add(420);
        stage.world().ha.add(421);
        stage.world().ha.keepApart(420, 421);
        stage.migrateFirstWorker();
        CASTELLO_SAYS(deployRefusal(stage), u"keeps worker-1 apart from vm:421");
    }

    void noticesThatHaMovesTheVmBack()
    {
        TwoHosts stage;
        stage.world().ha.add(420);
        stage.world().ha.prefer(420, u"pve"_s);
        stage.migrateFirstWorker();
        CASTELLO_SAYS(stage.told(), u"an HA rule prefers another host");
    }

    void quotesTheFailedMigrationOfHa()
    {
        TwoHosts stage;
        stage.world().ha.add(420);
        stage.migrateFirstWorker();
        stage.before(u"POST /api2/json/nodes/pve/qemu/420/migrate"_s,
            [&stage] { stage.world().hosts[u"pve2"_s].storages[u"local-lvm"_s].isFull = true; });
        CASTELLO_SAYS(stage.told(), u"migration aborted");
    }

    void estimatesAMigrationFromItsDisks()
    {
        TwoHosts stage;
        stage.migrateFirstWorker();
        const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
        const StepId id = stepId(StepKind::MigrateVm, u"worker-1"_s);
        const auto expected = outcome.plan.findStep(id)->expected;
        QVERIFY(
            outcome.times.value(id) < expected * 3 / 2 && outcome.times.value(id) > expected / 2);
    }

    void restartsForADiskWithoutHotplugging()
    {
        TwoHosts stage;
        labVm(stage, 420).config[u"hotplug"_s] = u"0"_s;
        stage.castle.groups[1].dataDisks.insert(u"logs"_s, Mebibytes::fromGibibytes(5));
        QCOMPARE(subjectsOf(planOf(stage), StepKind::ShutDownVm), {u"worker-1"_s});
        QCOMPARE(deployCompletely(stage), QString());
        QVERIFY(labVm(stage, 420).pending.isEmpty());
    }

    void doesNotTakeAPendingValueAsDone()
    {
        TwoHosts stage;
        stage.growWorkers();
        labVm(stage, 420).pending[u"memory"_s]
            = QString::number(stage.castle.groups[1].memory.count);
        QCOMPARE(deployCompletely(stage), QString());
        QVERIFY(labVm(stage, 420).pending.isEmpty());
    }

    void namesDisksOfTheVmOnAnotherHost()
    {
        TwoHosts stage;
        const auto &own = stage.world().hosts[u"pve"_s].storages[u"local-lvm"_s].volumes;
        stage.world().hosts[u"pve2"_s].storages[u"local-lvm"_s].volumes.insert(
            u"vm-420-disk-0"_s, own.value(u"vm-420-disk-0"_s));
        const QString told = stage.told(Plan::Purpose::Destroy);
        CASTELLO_SAYS(told, u"local-lvm:vm-420-disk-0 on home/pve2");
        CASTELLO_SAYS(told, u"still exist");
    }

    void namesTheFolderOfARemovedHost()
    {
        TwoHosts stage;
        lab::stealVm(stage.world(), 421, u"pve2"_s);
        lab::loseHost(stage.world(), u"pve2"_s, 0s);
        stage.world().hosts.remove(u"pve2"_s); // as pvecm delnode
        CASTELLO_SAYS(deployRefusal(stage), u"/etc/pve/nodes/pve2");
    }

    void repeatsAnUploadThatTheServerDropped()
    {
        CastleStage stage(smallCluster());
        std::get<ProxmoxSettings>(stage.castle.providers.first()).imageTransfer
            = ImageTransfer::Upload;
        stage.universe.world.faults = lab::FaultScript(lab::readScenario(
            R"({"faults": [{"request": "POST /nodes/*/storage/*/upload", "fault": "closed"}]})", {})
                .value());
        QCOMPARE(deployFailure(stage), QString());
    }
};

QTEST_GUILESS_MAIN(TestProxmoxCluster)

} // namespace tst_proxmoxcluster

#include "tst_proxmoxcluster.moc"
