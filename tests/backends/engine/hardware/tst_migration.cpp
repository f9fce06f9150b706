// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmmigration.h"
#include "tests/backends/engine/hardware/smallcluster.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/shard.h"

#include <QObject>
#include <QRegularExpression>
#include <QTest>

namespace tst_migration {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace castello::test;
using namespace std::chrono_literals;

/// For the first machine of the group.
void request(Stage &stage, int group, const QString &host)
{
    stage.castle.groups[group].overrides[1].host = HostRef {u"home"_s, host};
    stage.migrations << machineId(
        castleIdOrRehearsalId(stage.castle), stage.castle.groups[group].id, 1);
}

Castle withGpu()
{
    Castle castle = smallCluster();
    castle.groups[1].overrides[1].pciDevices = {u"gpu"_s};
    return castle;
}

class TestMigration : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void isLiveWherePossible()
    {
        Castle castle = smallCluster();
        castle.cluster.hasZoneLabels = true;
        LivingStage stage(castle);
        const auto started = labVm(stage, 420).powerChanged;
        request(stage, 1, u"pve2"_s);
        const Plan plan = planOf(stage);
        CASTELLO_SAYS(notesOf(plan), u"worker-1 is live-migrated to pve2");
        QCOMPARE(plan.machines.at(1).attributes.last().after, u"topology.kubernetes.io/zone"_s);
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(labVm(stage, 420).host, u"pve2"_s);
        QCOMPARE(labVm(stage, 420).powerChanged, started);
    }

    void aDeviceMakesItOffline()
    {
        LivingStage stage(withGpu());
        request(stage, 1, u"pve2"_s);
        const Plan plan = planOf(stage);
        CASTELLO_SAYS(
            notesOf(plan), u"cannot be live-migrated, because the VM has a PCI or USB device");
        QCOMPARE(subjectsOf(plan, StepKind::CordonAndDrain), {u"worker-1"_s});
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(labVm(stage, 420).host, u"pve2"_s);
    }

    void whatWouldFailIsRefusedFirst()
    {
        LivingStage stage(withGpu());
        lab::World &world = stage.universe.world;
        request(stage, 1, u"pve9"_s);
        CASTELLO_SAYS(deployRefusal(stage), u"has no host pve9");
        request(stage, 1, u"pve2"_s);
        world.mappings[u"pci/gpu"_s] = {u"pve"_s};
        world.hosts[u"pve2"_s].storages.remove(u"local-lvm"_s);
        world.access.withhold(u"/pool/tazlab"_s, u"VM.Migrate"_s);
        const QString refusal = deployRefusal(stage);
        CASTELLO_SAYS(refusal, u"pve2 has no device");
        CASTELLO_SAYS(refusal, u"pve2 has no storage local-lvm");
        CASTELLO_SAYS(refusal, u"lacks VM.Migrate");
        labVm(stage, 420).config[u"usb0"_s] = u"host=10c4:ea60"_s;
        CASTELLO_SAYS(deployRefusal(stage), u"without a resource mapping");
    }

    void aVmThatWasMovedOtherwiseStaysAndGetsItsNewZone()
    {
        Castle castle = smallCluster();
        castle.cluster.hasZoneLabels = true;
        LivingStage stage(castle);
        lab::stealVm(stage.universe.world, 420, u"pve2"_s);
        QCOMPARE(subjectsOf(planOf(stage), StepKind::UpdateConfig), {u"worker-1"_s});
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(labVm(stage, 420).host, u"pve2"_s);
    }

    void warnsOfTheQuorumAndOfReplicasOnOneHost()
    {
        Castle castle = DataStage::dataCastle(2);
        castle.groups[0].count = 3;
        for (Group &group : castle.groups) {
            group.hosts = LivingStage::wholeCastle().groups[0].hosts;
        }
        DataStage stage(1, castle);
        request(stage, 1, u"pve3"_s);
        QVERIFY(!notesOf(planOf(stage)).contains(u"all replicas"));
        request(stage, 1, u"pve2"_s);
        request(stage, 0, u"pve3"_s);
        const QString notes = notesOf(planOf(stage));
        CASTELLO_SAYS(notes, u"pve2 holds all replicas of these volumes: shop/data-1");
        CASTELLO_SAYS(notes, u"pve3 runs 2 of 3 etcd members");
    }

    void survivesAFaultAtEveryCall_data()
    {
        QTest::addColumn<Blow>("blow");
        QTest::addColumn<bool>("isOffline");
        QTest::addColumn<bool>("isUnderHa");
        Shard shard;
        shard.addRow("live, killed", Blow::DeathAfterCall, false, false);
        shard.addRow("offline, killed", Blow::DeathAfterCall, true, false);
        shard.addRow("live under HA, killed", Blow::DeathAfterCall, false, true);
        shard.addRow("offline under HA, a lost answer", Blow::AnswerLost, true, true);
    }

    void survivesAFaultAtEveryCall()
    {
        QFETCH(const Blow, blow);
        QFETCH(const bool, isOffline);
        QFETCH(const bool, isUnderHa);
        Castle castle = isOffline ? withGpu() : smallCluster();
        castle.cluster.hasZoneLabels = true;
        castle.groups[1].systemDisk
            = Mebibytes::fromGibibytes(10); // most calls only wait for the copy
        castle.groups[1].dataDisks.clear();
        bool wasHit = true;
        for (int nth = 1; wasHit; ++nth) {
            LivingStage stage(castle);
            if (isUnderHa) {
                stage.universe.world.ha.add(420);
                stage.universe.scheduler.advance(1min);
            }
            const qsizetype volumes = stage.state().filter(u"volume ").size();
            request(stage, 1, u"pve2"_s);
            QString where;
            {
                Moment moment(stage, blow, nth);
                (void)stage.run(Plan::Purpose::Deploy, moment.stop());
                moment.settle();
                wasHit = moment.hasCome();
                where = u"call %1, %2: "_s.arg(nth).arg(moment.what());
            }
            QCOMPARE(where + deployCompletely(stage), where);
            stage.universe.scheduler.advance(1min);
            QCOMPARE(where + labVm(stage, 420).host, where + u"pve2"_s);
            QCOMPARE(stage.state().filter(u"volume ").size(), volumes);
            QCOMPARE(stage.state().filter(QRegularExpression(u"cordoned|stopped|not ready"_s)), {});
        }
    }
};

QTEST_GUILESS_MAIN(TestMigration)

} // namespace tst_migration

#include "tst_migration.moc"
