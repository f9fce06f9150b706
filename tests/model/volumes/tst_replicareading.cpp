// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Which replicas count after a VM was lost, while Longhorn's objects do not show the loss yet.

#include "model/volumes/replicas.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QTest>

namespace tst_replicareading {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

const QDateTime kNow = QDateTime::fromString(u"2026-11-22T12:00:00Z"_s, Qt::ISODate);
const QDateTime kDeployed = kNow.addDays(-2);

QJsonObject objectOf(const QString &yaml)
{
    return toJson(readYaml(yaml.toUtf8()).value()).toObject();
}

QJsonObject readyMachine(const QString &name)
{
    return objectOf(uR"(
metadata: {name: %1, creationTimestamp: "2026-11-21T12:00:00Z"}
spec: {disks: {data: {}}}
status:
  conditions: [{type: Ready, status: "True"}]
  diskStatus: {data: {diskUUID: disk-of-%1, conditions: [{type: Ready, status: "True"}]}}
)"_s.arg(name));
}

QJsonObject replicaOn(const QString &machine, const QString &failedAt)
{
    return objectOf(uR"(
spec: {volumeName: v, nodeID: %1, diskID: disk-of-%1, healthyAt: "2026-11-21T13:00:00Z", failedAt: "%2"}
)"_s.arg(machine, failedAt));
}

/// The replica on `new` is healthy, and the one on `old` failed an hour ago.
ReplicatedVolume volumeWith(const QMap<QString, QDateTime> &vms)
{
    const LonghornObjects objects {{objectOf(u"metadata: {name: v}"_s)},
        {replicaOn(u"new"_s, {}), replicaOn(u"old"_s, u"2026-11-22T11:00:00Z"_s)},
        {readyMachine(u"new"_s), readyMachine(u"old"_s)}};
    return readReplicas(objects, vms, kNow).volumes.first();
}

} // namespace

class TestReplicaReading : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theOlderReplicaCounts_data()
    {
        QTest::addColumn<QDateTime>("createdAt");
        QTest::addColumn<bool>("isNewestInDoubt");
        QTest::newRow("same VM") << kDeployed << false;
        QTest::newRow("no VM") << QDateTime() << true;
        QTest::newRow("just recreated") << kNow.addSecs(-20) << true;
        QTest::newRow("adopted, and the disk stayed ready") << kNow.addSecs(-600) << false;
    }

    void theOlderReplicaCounts()
    {
        QFETCH(const QDateTime, createdAt);
        QFETCH(const bool, isNewestInDoubt);
        QMap<QString, QDateTime> vms {{u"old"_s, kDeployed}};
        if (createdAt.isValid()) {
            vms.insert(u"new"_s, createdAt);
        }
        const ReplicatedVolume volume = volumeWith(vms);
        QCOMPARE(volume.holders().contains(u"old"_s), isNewestInDoubt);
        QCOMPARE(volume.availableOutside(u"old"_s), isNewestInDoubt ? 0 : 1);
    }
};

QTEST_GUILESS_MAIN(TestReplicaReading)

} // namespace tst_replicareading

#include "tst_replicareading.moc"
