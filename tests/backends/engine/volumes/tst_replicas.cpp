// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Machines are restarted, recreated and removed without losing Longhorn's data.

#include "backends/engine/volumes/feature.h"
#include "backends/engine/workflow/verify.h"
#include "model/yaml/yamljson.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/engine/volumes/datacopies.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_replicas {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kClaim = u"shop/data-1"_s;

/// Without workers, three control planes hold the data.
Castle withReplicas(int workers, int replicas)
{
    Castle castle = DataStage::dataCastle(workers);
    if (workers == 0) {
        castle.groups[0].count = 3;
        castle.groups[0].dataDisks = castle.groups[1].dataDisks;
    }
    castle.components.longhorn->replicas = replicas;
    return castle;
}

/// One volume, which notes the fewest copies that it ever had.
struct ReplicaStage : DataStage
{
    ReplicaStage(int workers, int replicas)
        : DataStage(1, withReplicas(workers, replicas))
        , volume(cluster().volumes.all().firstKey())
    {
        everySecond = [this] { fewestCopies = std::min(fewestCopies, holders().size()); };
    }

    [[nodiscard]] QStringList holders() { return machinesWithData(*this, *living(), volume); }
    [[nodiscard]] QString robustness()
    {
        return (*cluster().objects.find(
            lab::longhornKey(u"Volume"_s, volume)))[u"status"][u"robustness"]
            .toString();
    }
    /// This recreates them one at a time.
    void moveControlPlanes()
    {
        castle.groups[0].addresses
            = {{u"lan"_s, parsed<AddressRange>(u"192.168.1.201-192.168.1.204"_s)}};
    }
    /// New machines take over the names and addresses.
    void replaceWorkers() { castle.groups[1].id = u"other"_s; }
    /// Removes the application and keeps its PVC.
    void detach()
    {
        Person(open()->workloads->remote.url)
            .change({{u"apps/tazlab/shop.yaml"_s,
                "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n---\n"
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: shop, name: "
                "data-1}, "
                "spec: {resources: {requests: {storage: 1Gi}}}}\n"}});
        pass(3min);
    }
    void switchOff(int vmid)
    {
        universe.guests.poweredOff(vmid);
        universe.world.vms.at(vmid).isRunning = false;
        pass(2min);
    }

    QString volume;
    qsizetype fewestCopies = 99;
};

const QStringList kThreeWorkers {u"worker-1"_s, u"worker-2"_s, u"worker-3"_s};

} // namespace

class TestReplicas : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aRecreatedMachineHoldsDataAgain()
    {
        ReplicaStage stage(3, 3);
        stage.universe.world.removeVm(421);
        stage.pass(2min);
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(2min);
        QCOMPARE(stage.holders(), kThreeWorkers);
        QCOMPARE(stage.robustness(), u"healthy"_s);
        QCOMPARE(planOf(stage).steps, {});
    }

    void aMachineThatWasAbsentHoldsDataAgain()
    {
        ReplicaStage stage(3, 3);
        stage.castle.groups[1].overrides[2].absent = true;
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(!stage.cluster().objects.find(lab::longhornKey(u"Node"_s, u"worker-2"_s)));
        stage.castle.groups[1].overrides.clear();
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(2min);
        QCOMPARE(stage.holders(), kThreeWorkers);
    }

    void newAddressesLoseNoVolume_data()
    {
        QTest::addColumn<int>("replicas");
        QTest::addColumn<bool>("isDetached");
        QTest::newRow("attached") << 3 << false;
        QTest::newRow("detached") << 3 << true;
        QTest::newRow("one replica") << 1 << false;
        QTest::newRow("one replica, detached") << 1 << true;
    }

    void newAddressesLoseNoVolume()
    {
        QFETCH(const int, replicas);
        QFETCH(const bool, isDetached);
        ReplicaStage stage(0, replicas);
        if (isDetached) {
            stage.detach();
            QCOMPARE(stage.robustness(), u"unknown"_s);
        }
        stage.moveControlPlanes();
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(2min);
        QCOMPARE(stage.fewestCopies, std::max(replicas - 1, 1));
        QCOMPARE(stage.holders().size(), replicas);
        QCOMPARE(planOf(stage).steps, {});
    }

    void aKilledDeployLosesNoVolume_data()
    {
        QTest::addColumn<StepKind>("kind");
        for (const StepKind kind : {StepKind::MoveReplicas,
                 StepKind::DestroyVm,
                 StepKind::CreateVm,
                 StepKind::ResetLonghornNode}) {
            QTest::newRow(qPrintable(toString(kind))) << kind;
        }
    }

    void aKilledDeployLosesNoVolume()
    {
        QFETCH(const StepKind, kind);
        ReplicaStage stage(0, 1);
        stage.moveControlPlanes();
        {
            Moment moment(stage, Blow::DeathAfterCall, 0, kind);
            (void)stage.run(Plan::Purpose::Deploy, moment.stop());
            QVERIFY(moment.hasCome());
            moment.settle();
        }
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.fewestCopies, 1);
        QCOMPARE(planOf(stage).steps, {});
    }

    void aStoppedWorkerIsStartedToCopyItsLastReplica()
    {
        ReplicaStage stage(2, 1);
        QCOMPARE(stage.holders(), QStringList {u"worker-1"_s});
        stage.switchOff(420);
        stage.castle.groups[1].overrides[1].absent = true;
        CASTELLO_SAYS(notesOf(planOf(stage)), u"shop/data-1 is only on worker-1; it is copied");
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.holders(), QStringList {u"worker-2"_s});
        QCOMPARE(stage.fewestCopies, 1);
    }

    void anOlderReplicaIsCopiedWhenTheNewestIsLost()
    {
        ReplicaStage stage(2, 2);
        stage.switchOff(421);
        stage.universe.world.removeVm(420);
        stage.pass(2min);
        stage.castle.groups[1].overrides[2].absent = true;
        const QString notes = notesOf(planOf(stage));
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.fewestCopies, 1);
        QCOMPARE(stage.holders(), QStringList {u"worker-1"_s});
        CASTELLO_SAYS(notes, u"the newest data of volume shop/data-1 was on worker-1");
        CASTELLO_SAYS(notes, u"shop/data-1 is only on worker-2; it is copied");
    }

    void anUnavoidableLossNeedsConsent()
    {
        ReplicaStage stage(1, 1);
        stage.replaceWorkers();
        QCOMPARE(planOf(stage).lostVolumes(), QStringList {kClaim});
        CASTELLO_SAYS(deployFailure(stage), u"--allow-data-loss");
        QCOMPARE(stage.holders().size(), 1);
        stage.allowsDataLoss = true;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.fewestCopies, 0);
    }

    void aConfirmedPlanDoesNotCoverNewLosses()
    {
        ReplicaStage stage(1, 1);
        stage.replaceWorkers();
        const Plan losing = planOf(stage);
        Plan agreed = losing;
        agreed.volumes.clear();
        QVERIFY(!staysWithin(losing, agreed));
    }

    void noMachineRestartsDuringAStuckRebuild()
    {
        ReplicaStage stage(3, 3);
        stage.universe.guests.mishaps.add(lab::Mishap::StuckRebuild);
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(10);
        CASTELLO_SAYS(deployFailure(stage), u"did not rebuild the replicas of shop/data-1");
        QCOMPARE(stage.fewestCopies, 2);
        stage.universe.guests.mishaps = {};
        QCOMPARE(deployFailure(stage), QString());
    }

    void thePlanSaysWhenLonghornCannotBeAsked()
    {
        ReplicaStage stage(2, 1);
        stage.castle.groups[1].overrides[1].absent = true;
        stage.fate = [](const QString &call) {
            return call.contains(u"longhorn.io/v1beta2") && call.contains(u"/replicas")
                ? Fate::NeverSent
                : Fate::Answered;
        };
        CASTELLO_SAYS(notesOf(planOf(stage)), u"could not query Longhorn");
        stage.fate = {};
    }

    void aBlockedDrainNamesItsVolumes()
    {
        DataStage stage(1);
        const ClusterPointer cluster = stage.wait(inspect(stage.open(), {})).value()->cluster;
        const Error timeout {
            ErrorCode::Timeout, u"timed out"_s, u"longhorn-system/instance-manager-1"_s, {}};
        CASTELLO_SAYS(stage.wait(steps::withBlockingVolumes(cluster, u"worker-1"_s, timeout, {}))
                          .value()
                          .message,
            u"shop/data-1");
    }

    void aDeployNamesTheVolumesThatBlockItsDrain()
    {
        ReplicaStage stage(2, 1);
        QCOMPARE(stage.holders(), QStringList {u"worker-1"_s});
        // The lab has no instance managers. A Deployment with a budget stands in for them.
        for (const char *yaml :
            {"{apiVersion: apps/v1, kind: Deployment, "
             "metadata: {namespace: longhorn-system, name: instance-manager}, spec: {replicas: 4, "
             "template: {spec: {containers: [{name: c, image: instance-manager}]}}}}",
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, "
                "metadata: {namespace: longhorn-system, name: instance-manager}, "
                "spec: {maxUnavailable: 0, "
                "selector: {matchLabels: {k8s-app: instance-manager}}}}"}) {
            const QJsonObject object = toJson(readYaml(yaml).value()).toObject();
            QVERIFY(stage.cluster().objects.apply(
                object, u"test"_s, true, stage.universe.scheduler.now()));
        }
        stage.pass(1min);
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(10);
        const QString told = deployFailure(stage);
        CASTELLO_SAYS(told, u"Longhorn does not release worker-1");
        CASTELLO_SAYS(told, kClaim);
    }

    void aRestartRebuildsADetachedVolumeWhileOfflineRebuildingIsOff()
    {
        ReplicaStage stage(3, 3);
        stage.detach();
        stage.cluster().objects.patch(
            lab::longhornKey(u"Setting"_s, u"offline-replica-rebuilding"_s),
            {{u"value"_s, u"false"_s}});
        stage.universe.world.removeVm(421);
        stage.pass(2min);
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.holders().size(), 2);
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(10);
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(1min); // the replica of the last machine is rebuilt after the deploy
        QCOMPARE(stage.holders(), kThreeWorkers);
    }

    void aDetachedVolumeIsRebuiltWhenAWorkerIsRemoved()
    {
        ReplicaStage stage(3, 2);
        stage.detach();
        stage.castle.groups[1].overrides[1].absent = true;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.holders(), kThreeWorkers.mid(1));
        QCOMPARE(lab::longhornObjects(stage.cluster().objects, u"Replica"_s).size(), 2);
    }
};

QTEST_GUILESS_MAIN(TestReplicas)

} // namespace tst_replicas

#include "tst_replicas.moc"
