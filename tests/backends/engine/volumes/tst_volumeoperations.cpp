// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A volume is taken back to an earlier day, and a dead machine lets go of its volumes.
#include "backends/engine/operations/takeback.h"
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmpower.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_volumeoperations {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kClaim = u"shop/data-1"_s;

Castle busyCastle()
{
    Castle castle = DataStage::dataCastle();
    castle.components.backups->schedule = u"* * * * *"_s;
    castle.components.backups->retain = 100;
    return castle;
}

/// The control plane has a host of its own, and so has each worker.
struct SpreadStage : DataStage
{
    static Castle spread()
    {
        Castle castle = dataCastle(2);
        castle.groups.first().hosts = {{u"home"_s, u"pve1"_s}};
        castle.groups.last().hosts = {{u"home"_s, u"pve2"_s}, {u"home"_s, u"pve3"_s}};
        return castle;
    }
    SpreadStage()
        : DataStage(1, spread())
        , holder(data().attachedTo)
        , vmid(holder == u"worker-1" ? 420 : 421)
        , host(universe.world.vms.at(vmid).host)
    { }

    [[nodiscard]] lab::VolumeData data() { return *cluster().volumes.ofClaim(kClaim); }
    QString release(bool isHostOff = false)
    {
        return operate(
            {.kind = Operation::Kind::OutOfService, .target = holder, .isHostOff = isHostOff});
    }
    void isolate()
    {
        lab::cutOffHost(universe.world, host, 0s);
        universe.guests.mishaps.add(lab::Mishap::IsolatedHost, host);
    }
    void checkMoved()
    {
        pass(30s);
        QVERIFY(!data().attachedTo.isEmpty() && data().attachedTo != holder);
        QCOMPARE(answering(u"shop"_s), 1);
        QVERIFY(!data().isCorrupt);
    }

    QString holder;
    int vmid;
    QString host;
};

} // namespace

class TestVolumeOperations : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void takesOneVolumeBackAndKeepsWhatItHad()
    {
        DataStage stage(2, busyCastle());
        stage.pass(3min);
        const ClaimBackups known = stage.wait(backupsByClaim(stage.open(), {})).value().first();
        QVERIFY(known.backups.size() >= 3);
        const QString oldest = known.backups.last().name;
        const DataStage::Contents others = stage.first;
        QCOMPARE(
            stage.operate({.kind = Operation::Kind::Restore, .target = kClaim, .when = oldest}),
            QString());
        stage.pass(1min);
        QCOMPARE(stage.first[kClaim],
            std::ranges::find(stage.stored(), oldest, &lab::StoredBackup::name)->content);
        QCOMPARE(stage.first[u"shop/data-2"_s], others[u"shop/data-2"_s]);
        QCOMPARE(stage.answering(u"shop"_s), 2);
        QVERIFY(!stage.cluster().volumes.all().value(known.volume.volume).content.isEmpty());
        const auto backupsOfOld = [&] {
            return std::ranges::count(
                stage.stored(), known.volume.volume, &lab::StoredBackup::volume);
        };
        const auto had = backupsOfOld();
        stage.pass(3min);
        QCOMPARE(backupsOfOld(), had); // no new ones push them out

        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(30s);
        QCOMPARE(stage.first, before);
    }

    void choosesABackupByItsDay()
    {
        DataStage stage(1, busyCastle());
        stage.pass(2min);
        const auto propose = [&stage](const QString &claim, const QString &when) {
            return stage.wait(proposeTakeBack(stage.open(), claim, when, {}));
        };
        const VolumeBackup newest = propose(kClaim, {}).value().backup;
        const QDate day = newest.time.toLocalTime().date();
        QCOMPARE(propose(kClaim, day.toString(Qt::ISODate)).value().backup.name, newest.name);
        CASTELLO_SAYS(propose(kClaim, day.addDays(-2).toString(Qt::ISODate)).error().message,
            u"no such backup");
        CASTELLO_SAYS(propose(kClaim, u"yesterday"_s).error().message, u"no such backup");
        CASTELLO_SAYS(
            propose(u"shop/data"_s, {}).error().message, u"use one of these: shop/data-1");
    }

    void aTakeBackThatIsKilledLosesNothing()
    {
        DataStage stage(1, busyCastle());
        stage.pass(1min);
        const lab::StoredBackup wanted = stage.stored().last();
        const Operation operation {
            .kind = Operation::Kind::Restore, .target = kClaim, .when = wanted.name};
        int nth = 1;
        for (bool wasKilled = true; wasKilled; ++nth) {
            const QString had
                = stage.wait(backupsByClaim(stage.open(), {})).value().first().volume.volume;
            {
                Moment moment(stage, Blow::DeathAfterCall, nth);
                stage.arrived = [arrived = stage.arrived](const QString &call) {
                    if (!call.contains(u"GET ") && call.contains(u" /api")) {
                        arrived(call);
                    }
                };
                const QString told = stage.operate(operation, moment.stop());
                moment.settle();
                wasKilled = moment.hasCome();
                QVERIFY2(wasKilled || told.isEmpty(), qPrintable(told));
            }
            stage.pass(10s);
            if (const QString told = wasKilled ? stage.operate(operation) : QString();
                !told.isEmpty()) {
                CASTELLO_SAYS(told, u"run a deploy to continue it");
                QCOMPARE(deployFailure(stage), QString());
            }
            stage.pass(20s);
            QCOMPARE(stage.first[kClaim], wanted.content);
            QCOMPARE(stage.answering(u"shop"_s), 1);
            QVERIFY(stage.cluster().volumes.all().contains(had)
                && stage.cluster().volumes.all()[had].claim.isEmpty());
        }
        QVERIFY(nth > 8);
    }

    void aHostThatIsCutOffKeepsItsVolumes()
    {
        SpreadStage stage;
        lab::cutOffHost(stage.universe.world, stage.host, 0s);
        stage.pass(2min);
        CASTELLO_SAYS(stage.release(true), u"the machine's Talos API still responds");

        stage.isolate();
        stage.pass(10min);
        CASTELLO_SAYS(stage.release(), u"Castello cannot confirm that");
        QVERIFY(!deployFailure(stage).isEmpty());
        const QByteArray before = stage.data().content;
        stage.pass(10min);
        QVERIFY(stage.data().content != before);
        QCOMPARE(stage.data().writers, QStringList {stage.holder});
        QVERIFY(!stage.data().isCorrupt);

        QCOMPARE(stage.release(true),
            QString()); // a person who is wrong, to show that the lab would tell
        stage.pass(30s);
        QVERIFY(stage.data().isCorrupt);
    }

    void aMachineThatItsHostCallsStoppedLetsGo()
    {
        SpreadStage stage;
        CASTELLO_SAYS(stage.release(true), u"may still write");
        stage.universe.guests.mishaps.add(lab::Mishap::IsolatedHost, stage.host);
        stage.pass(2min);
        CASTELLO_SAYS(stage.release(true), u"reports that the VM is running");
        stage.universe.guests.mishaps = {};
        stage.pass(2min);

        lab::guestWentDown(stage.universe.world, stage.vmid);
        CASTELLO_SAYS(stage.release(), u"within the last minute");
        stage.pass(10min);
        QCOMPARE(stage.answering(u"shop"_s), 0);
        stage.report = stage.lookOnce().report;
        CASTELLO_SAYS(stage.item(u"machine/"_s + stage.holder).consequence, u"out of service");
        QCOMPARE(stage.release(), QString());
        stage.checkMoved();

        QCOMPARE(deployFailure(stage), QString());
        const lab::KubernetesNode back = *stage.cluster().kubernetes.findNode(stage.holder);
        QVERIFY(!back.isOutOfService && !back.isUnschedulable && !stage.data().isCorrupt);
    }

    void aMachineLetsGoOnceItsHostIsFenced()
    {
        SpreadStage stage;
        stage.universe.world.ha.add(stage.vmid);
        stage.pass(1min);
        stage.universe.guests.mishaps.add(lab::Mishap::IsolatedHost, stage.host);
        stage.pass(1min);
        lab::fenceHost(stage.universe.world, stage.host, {});
        CASTELLO_SAYS(stage.release(), u"Castello cannot confirm that");
        stage.pass(2min);
        QCOMPARE(stage.release(), QString());
        stage.checkMoved();
    }

    void aMachineLetsGoWhenAPersonVouches()
    {
        SpreadStage stage;
        lab::loseHost(stage.universe.world, stage.host, 0s);
        stage.pass(2min);
        CASTELLO_SAYS(stage.release(), u"--host-is-off");
        QCOMPARE(stage.release(true), QString());
        stage.checkMoved();
    }

    void healthTellsOfBackupsAndTheirTarget()
    {
        DataStage stage(1, busyCastle());
        stage.pass(1min);
        stage.watch();
        CASTELLO_SAYS(stage.item(u"volume/"_s + kClaim).words, u"backed up");
        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetAway);
        QVERIFY(stage.until([&stage] {
            return stage.item(u"backuptarget/default"_s).state == HealthState::Failed;
        }));
        CASTELLO_SAYS(
            stage.plan(Plan::Purpose::Destroy).value().value().plan.noteTexts().join(u' '),
            u"the final backup will fail");
    }
};

QTEST_GUILESS_MAIN(TestVolumeOperations)

} // namespace tst_volumeoperations

#include "tst_volumeoperations.moc"
