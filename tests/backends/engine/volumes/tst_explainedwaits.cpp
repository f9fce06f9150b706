// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Waits and health name their cause. Each case was seen on a cluster with real Talos and Longhorn.

#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_explainedwaits {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

QString healthText(DataStage &stage)
{
    QStringList lines;
    for (const HealthItem &item : stage.lookOnce().report.items) {
        if (item.needsAttention()) {
            lines << item.name << item.reason << item.words << item.diagnosis.cause;
        }
    }
    return lines.join(u'\n');
}

void addFailedInstanceManager(DataStage &stage)
{
    const QString name = u"instance-manager-1"_s;
    stage.makeLonghornObject(u"InstanceManager"_s, name, {{u"nodeID"_s, u"worker-1"_s}});
    lab::ObjectStore &objects = stage.cluster().objects;
    objects.setStatus(
        lab::longhornKey(u"InstanceManager"_s, name), {{u"currentState"_s, u"error"_s}});
    const QJsonObject event {{u"type"_s, u"Warning"_s},
        {u"reason"_s, u"OutOfcpu"_s},
        {u"message"_s, u"Node didn't have enough resource: cpu"_s},
        {u"involvedObject"_s, QJsonObject {{u"kind"_s, u"Pod"_s}, {u"name"_s, name}}}};
    (void)objects.apply(lab::objectOf({u"v1"_s, u"Event"_s, u"longhorn-system"_s, name}, event),
        u"kubelet"_s,
        true,
        stage.universe.scheduler.now());
}

} // namespace

class TestExplainedWaits : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aFailingMountIsNamed()
    {
        DataStage stage(1);
        stage.universe.guests.mishaps.add(lab::Mishap::FailingMount, u"page/data"_s);
        stage.castle.apps[u"page"_s].volumes[u"data"_s] = {Mebibytes::fromGibibytes(1), u"/data"_s};
        const QString told = deployFailure(stage);
        CASTELLO_SAYS(told, u"page [FailedMount]");
        CASTELLO_SAYS(told, u"cannot be attached or mounted");
        CASTELLO_SAYS(healthText(stage), u"MountVolume.MountDevice failed");
    }

    void aFailedInstanceManagerIsNamed()
    {
        DataStage stage(1);
        addFailedInstanceManager(stage);
        CASTELLO_SAYS(healthText(stage), u"worker-1/instance-manager\nOutOfcpu");
        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetAway);
        CASTELLO_SAYS(everythingSaid(stage.run(Plan::Purpose::Destroy).value().value()),
            u"instance-manager [OutOfcpu]");
    }

    void fluxDoesNotWaitForItsDependencyRetry()
    {
        DataStage stage(1);
        stage.castle.apps[u"page"_s].image = u"ghcr.io/tazlab/page:2"_s;
        stage.castle.components.longhorn->replicas = 2;
        const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
        QVERIFY(outcome.isComplete());
        QVERIFY(outcome.times.value(u"await-flux/apps"_s, 1h) < 10s);
    }

    void aDrainNamesTheVolumesThatLoseAReplica()
    {
        DataStage stage(1, DataStage::dataCastle(2));
        const Operation drain {Operation::Kind::Drain, u"worker-2"_s};
        CASTELLO_SAYS(
            stage.wait(planOperation(stage.open(), drain, {})).value().consequences.join(u' '),
            u"Volumes with fewer replicas: shop/data-1");
    }
};

QTEST_GUILESS_MAIN(TestExplainedWaits)

} // namespace tst_explainedwaits

#include "tst_explainedwaits.moc"
