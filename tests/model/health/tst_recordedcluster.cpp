// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Health and waits, judged by objects that were recorded on real Talos, Kubernetes and Longhorn.

#include "model/health/assess.h"
#include "tests/support/files.h"
#include "tests/support/says.h"
#include "tests/support/shared.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace tst_recordedcluster {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

/// Every object at any depth that has this key.
QList<QJsonObject> objectsWith(const QJsonValue &value, QStringView key)
{
    if (!value[key].isUndefined() && !value[u"items"].isArray()) {
        return {value.toObject()};
    }
    QList<QJsonObject> found;
    for (const QJsonValue child : value.toArray()) {
        found += objectsWith(child, key);
    }
    for (const QJsonValue child : value.toObject()) {
        found += objectsWith(child, key);
    }
    return found;
}

QList<QJsonObject> recorded(const QString &path, QStringView key = u"metadata")
{
    QFile file(path);
    const QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return objectsWith(QJsonDocument::fromJson('[' + text + ']').array(), key);
}

ObservedCastle clusterOf(const QList<QJsonObject> &objects)
{
    const QMap<QString, Watched> kinds {{u"Volume"_s, Watched::Volumes},
        {u"Replica"_s, Watched::Replicas},
        {u"InstanceManager"_s, Watched::InstanceManagers},
        {u"BackupTarget"_s, Watched::BackupTargets}};
    ObservedCastle seen;
    for (const QJsonObject &object : objects) {
        if (const QString kind = object[u"kind"].toString(); kinds.contains(kind)) {
            seen.objects[kinds[kind]].insert(
                u"longhorn-system/"_s + object[u"metadata"][u"name"].toString(), object);
        }
    }
    return seen;
}

} // namespace

class TestRecordedCluster : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aCrashComesBeforeThePodThatWaitsForIt()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-talos/pods-longhorn-manager-crashing.json");
        QList<Trouble> troubles;
        for (const QJsonObject &pod : recorded(path)) {
            troubles += podTroubles(pod, {});
        }
        sortBySpecificity(troubles);
        QCOMPARE(troubles.value(0).part, u"longhorn-manager"_s);
    }

    void aPodThatCannotMountSaysWhy()
    {
        CASTELLO_NEED_SHARED(pod, "findings/real-talos/pod-failed-mount.json");
        CASTELLO_NEED_SHARED(events, "findings/real-talos/events-failed-mount.json");
        const QList<QJsonObject> warnings = recorded(events, u"involvedObject");
        QJsonObject object = recorded(pod).value(0);
        object[u"metadata"]
            = warnings.value(0).value(u"involvedObject"); // the pod's UID was not recorded
        QCOMPARE(podTroubles(object, warnings).value(0).state, u"FailedMount"_s);
    }

    void restartsDuringTheFirstBootAreNoAlarm()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-talos/scheduler-status-after-first-boot.json");
        const QJsonObject container = recorded(path, u"restartCount").value(0);
        const QJsonObject ready {{u"type"_s, u"Ready"_s}, {u"status"_s, u"True"_s}};
        Workload workload;
        workload.pods = {{{u"status"_s,
            QJsonObject {{u"conditions"_s, QJsonArray {ready}},
                {u"containerStatuses"_s, QJsonArray {container}}}}}};
        ObservedCastle seen;
        seen.now = timeOf(container[u"state"][u"running"][u"startedAt"]).addSecs(5);
        QVERIFY(healthOf(seen, workload).needsAttention());
        seen.now = seen.now.addSecs(60);
        QVERIFY(!healthOf(seen, workload).needsAttention());
    }

    void longhornWithoutAnInstanceManagerIsNotHealthy()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-talos/longhorn-without-instance-manager.json");
        ObservedCastle seen = clusterOf(recorded(path));
        seen.castle.components.backups = Backups();
        const QList<HealthItem> items = storageHealth(seen);
        QVERIFY(std::ranges::contains(items, u"worker-1/instance-manager"_s, &HealthItem::name));
        QVERIFY(std::ranges::contains(items, u"NotRead"_s, &HealthItem::reason));
    }

    void aDrainedMachineIsNamedForBothVolumes()
    {
        CASTELLO_NEED_SHARED(path, "findings/real-longhorn/drained-one-attached-one-detached.json");
        ObservedCastle seen = clusterOf(recorded(path));
        seen.objects[Watched::KubernetesNodes][u"worker-2"_s]
            = {{u"spec"_s, QJsonObject {{u"unschedulable"_s, true}}}};
        QList<HealthItem> volumes = storageHealth(seen);
        volumes.removeIf([](const HealthItem &it) { return it.kind != HealthKind::Volume; });
        QCOMPARE(volumes.size(), 2);
        for (const HealthItem &volume : std::as_const(volumes)) {
            CASTELLO_SAYS(volume.diagnosis.cause, u"The replica on worker-2 has stopped");
        }
    }
};

QTEST_GUILESS_MAIN(TestRecordedCluster)

} // namespace tst_recordedcluster

#include "tst_recordedcluster.moc"
