// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Faults that were seen with a real Longhorn 1.12.1.

#include "backends/engine/operations/backupnow.h"
#include "backends/engine/workflow/impactbasis.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_longhornfaults {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

qsizetype countSnapshots(DataStage &stage)
{
    return stage.cluster().objects.list(u"longhorn.io/v1beta2"_s, u"Snapshot"_s).size();
}

bool backUp(DataStage &stage)
{
    stage.pass(1min);
    return stage.wait(backUpNow(stage.open(), {}, [](const QString &) { }, {}))
        .value()
        .claims.first()
        .backup.has_value();
}

} // namespace

class TestLonghornFaults : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void waitsForAnAbsentWebhook()
    {
        DataStage stage(1, DataStage::dataCastle(3));
        stage.castle.groups[1].count = 2;
        stage.cluster().objects.longhornWebhookReturns = stage.universe.scheduler.now() + 1min;
        QCOMPARE(deployFailure(stage), QString());
    }

    void aCancelledDestroyUncordonsOnASlowCluster()
    {
        DataStage stage(1);
        std::stop_source stop;
        stage.arrived = [&](const QString &call) {
            if (call.contains(u"/snapshots")) {
                stop.request_stop();
            }
        };
        stage.fate = [&, lost = 0](const QString &call) mutable {
            return stop.stop_requested() && call.contains(u"/api/v1/nodes") && ++lost <= 3
                ? Fate::NeverSent
                : Fate::Answered;
        };
        CASTELLO_SAYS(stage.destroy(stop.get_token()), u"not complete");
        stage.pass(2min);
        QCOMPARE(stage.answering(u"shop"_s), 1);
    }

    void keepsOneSnapshotOfEachVolume()
    {
        DataStage stage(1);
        QVERIFY(backUp(stage) && backUp(stage));
        QCOMPARE(countSnapshots(stage), 1);
        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetFull);
        QVERIFY(!backUp(stage));
        QCOMPARE(countSnapshots(stage), 1);
    }

    void aFailedVolumeEndsTheFinalBackup()
    {
        DataStage stage(2);
        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetSlow);
        stage.universe.guests.mishaps.add(lab::Mishap::LostReplicas, u"shop/data-2"_s);
        stage.pass(1min);
        const StageOutcome outcome = stage.run(Plan::Purpose::Destroy).value().value();
        CASTELLO_SAYS(outcome.run.rootFailures.value(0).second.toString(), u"faulted");
        QVERIFY(stage.stored().isEmpty()); // it did not wait for the other volume
    }

    void namesACordonedMachineAndLetsItBeUncordoned()
    {
        Castle castle = DataStage::dataCastle(3);
        castle.components.longhorn->replicas = 2;
        DataStage stage(3, castle);
        QCOMPARE(stage.operate({Operation::Kind::Cordon, u"worker-1"_s}), QString());
        stage.castle.groups[1].count = 2;
        CASTELLO_SAYS(notesOf(planOf(stage)), u"worker-1 is cordoned");
        const auto otherRun = takeJournal(*stage.open());
        QCOMPARE(stage.operate({Operation::Kind::Uncordon, u"worker-1"_s}), QString());
    }

    void namesAVolumeThatARestartCutsOff()
    {
        DataStage stage(1);
        stage.castle.groups[1].memory.count += 1024;
        CASTELLO_SAYS(notesOf(planOf(stage)), u"unavailable while it restarts: shop/data-1");
    }

    void aResumedDestroyKnowsItsFinalBackup()
    {
        DataStage stage(1);
        stage.fate = [](const QString &call) {
            return call.startsWith(u"DELETE /api2/") && call.contains(u"/420") ? Fate::NeverSent
                                                                               : Fate::Answered;
        };
        CASTELLO_SAYS(stage.destroy(), u"not complete");
        const PlannedWorld planned = stage.plan(Plan::Purpose::Destroy).value().value();
        CASTELLO_SAYS(
            impactOf(planned.plan, impactBasisOf(planned)).at(1).toString(), u"final backup");
    }
};

QTEST_GUILESS_MAIN(TestLonghornFaults)

} // namespace tst_longhornfaults

#include "tst_longhornfaults.moc"
