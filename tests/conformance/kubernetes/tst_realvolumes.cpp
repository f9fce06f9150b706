// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Restored volumes come to their claims by Kubernetes' own controllers, and the taint frees the
// pods of a dead machine.
#include "backends/engine/core/site.h"
#include "backends/engine/volumes/claims.h"
#include "backends/kubernetes/outofservice.h"
#include "tests/conformance/kubernetes/realcontrolplane.h"
#include "tests/support/says.h"

#include <QJsonArray>

namespace tst_realvolumes {

using namespace castello;
using namespace castello::test;

namespace {

const QByteArray kRequest = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";

KeptVolume kept(const QString &claim, const QString &name)
{
    const QByteArray spec
        = "{accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, storageClassName: longhorn, "
          "persistentVolumeReclaimPolicy: Delete, csi: {driver: driver.longhorn.io, fsType: ext4}}";
    return {.claim = claim,
        .volume = name,
        .backup = u"backup-1"_s,
        .persistentVolume = name,
        .persistentVolumeSpec = toJson(readYaml(spec).value()).toObject()};
}

} // namespace

class TestRealVolumes : public QObject, RealControlPlane
{
    Q_OBJECT

    std::optional<VolumeAccess> m_access;

    QJsonValue read(const KubernetesRef &object) { return await(m_access->read(object)).value(); }

    QString boundTo(const QString &claim)
    {
        const QJsonValue object = read(claimRef(claim));
        return object[u"status"][u"phase"] == "Bound"_L1 ? object[u"spec"][u"volumeName"].toString()
                                                         : QString();
    }

    LivingVolume living(const QString &name)
    {
        return livingVolumes({read(persistentVolumeRef(name)).toObject()}, {}).value(0);
    }

    QString policyOf(const QString &name)
    {
        return read(persistentVolumeRef(name))[u"spec"][u"persistentVolumeReclaimPolicy"]
            .toString();
    }

    /// Once Kubernetes has found no volume for it, and asks Longhorn for a new one.
    bool isToBeProvisioned(const QString &claim)
    {
        return read(claimRef(
            claim))[u"metadata"][u"annotations"][u"volume.kubernetes.io/storage-provisioner"]
            .isString();
    }

    bool claim(const QByteArray &name, const QByteArray &request = kRequest)
    {
        return apply(
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: shop, name: "
            + name + ", labels: {app: shop}}, spec: {" + request + "}}");
    }

    bool haveClass()
    {
        return apply("{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: "
                     "driver.longhorn.io, metadata: {name: longhorn, "
                     "annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}");
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!isInstalled()) {
            QSKIP("needs etcd and Kubernetes' servers, which ./dev conformance brings");
        }
        startControlPlane();
        const auto site = std::make_shared<Site>();
        site->clock = std::make_shared<SystemClock>(4);
        m_access = VolumeAccess {
            std::make_shared<Cluster>(site), m_client->objects(), [](const QString &) { }, {}};
    }

    void aVolumeWaitsForNamespaceClassAndClaim()
    {
        const KeptVolume volume = kept(u"shop/early"_s, u"pvc-early"_s);
        QVERIFY(await(reserveVolume(*m_access, volume)));
        QVERIFY(await(reserveVolume(*m_access, volume)));
        QVERIFY(apply("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}") && claim("early")
            && haveClass());
        QTRY_COMPARE_WITH_TIMEOUT(boundTo(volume.claim), volume.volume, kPatience);
        QVERIFY(living(volume.volume).isRestoring);
        QCOMPARE(policyOf(volume.volume), u"Retain"_s);

        QVERIFY(await(handOverVolume(*m_access, volume)));
        QCOMPARE(policyOf(volume.volume), u"Delete"_s);
        const LivingVolume back = living(volume.volume);
        QVERIFY(back.backup == volume.backup && !back.isRestoring && back.claim == volume.claim);

        KeptVolume again = back; // as the next list has it
        again.claim = u"shop/again"_s;
        again.volume = again.persistentVolume = u"pvc-again"_s;
        QVERIFY(await(reserveVolume(*m_access, again)) && claim("again"));
        QTRY_COMPARE_WITH_TIMEOUT(boundTo(again.claim), again.volume, kPatience);
    }

    void twentyClaimsOfAStatefulSetGetTheirOwn()
    {
        const auto volumeOf
            = [](int i) { return kept(u"shop/data-db-%1"_s.arg(i), u"pvc-%1"_s.arg(19 - i)); };
        for (int i = 0; i < 20; ++i) {
            QVERIFY(await(reserveVolume(*m_access, volumeOf(i))));
        }
        QVERIFY(claim("stranger"));
        QTRY_VERIFY_WITH_TIMEOUT(isToBeProvisioned(u"shop/stranger"_s), kPatience);
        QVERIFY(apply("{apiVersion: apps/v1, kind: StatefulSet, metadata: {namespace: shop, name: "
                      "db}, spec: {replicas: 20, "
                      "podManagementPolicy: Parallel, selector: {matchLabels: {a: db}}, template: "
                      "{metadata: {labels: {a: db}}, "
                      "spec: {containers: [{name: c, image: i}]}}, volumeClaimTemplates: "
                      "[{metadata: {name: data}, spec: {"
            + kRequest + "}}]}}"));
        for (int i = 0; i < 20; ++i) {
            QTRY_COMPARE_WITH_TIMEOUT(boundTo(volumeOf(i).claim), volumeOf(i).volume, kPatience);
            QVERIFY(!isToBeProvisioned(volumeOf(i).claim));
        }
        QCOMPARE(boundTo(u"shop/stranger"_s), QString());
    }

    void aClaimThatHasGrownPassesItsVolumeBy()
    {
        QVERIFY(await(reserveVolume(*m_access, kept(u"shop/grown"_s, u"pvc-small"_s))));
        QVERIFY(claim("grown", QByteArray(kRequest).replace("1Gi", "2Gi")));
        QTRY_VERIFY_WITH_TIMEOUT(isToBeProvisioned(u"shop/grown"_s), kPatience);
        QCOMPARE(boundTo(u"shop/grown"_s), QString());
    }

    void aVolumeWhoseClaimWasDeletedIsReservedAgain()
    {
        const KeptVolume volume = kept(u"shop/fickle"_s, u"pvc-fickle"_s);
        QVERIFY(await(reserveVolume(*m_access, volume)) && claim("fickle"));
        QTRY_COMPARE_WITH_TIMEOUT(boundTo(volume.claim), volume.volume, kPatience);
        QVERIFY(await(m_access->remove(claimRef(volume.claim))));
        QTRY_COMPARE_WITH_TIMEOUT(living(volume.volume).claim, QString(), kPatience);
        QVERIFY(await(reserveVolume(*m_access, volume)) && claim("fickle"));
        QTRY_COMPARE_WITH_TIMEOUT(boundTo(volume.claim), volume.volume, kPatience);

        KeptVolume other = volume;
        other.volume = u"another"_s;
        CASTELLO_SAYS(await(reserveVolume(*m_access, other)).error().message,
            u"refers to a different volume");
    }

    void aClaimIsMovedAndItsOldVolumeStays()
    {
        for (const QString &name : {u"shop/early"_s, u"shop/data-db-3"_s}) {
            const QString had = boundTo(name);
            const QJsonValue labels = read(claimRef(name))[u"metadata"][u"labels"];
            const KeptVolume volume = kept(name, had + u"-back"_s);
            QVERIFY(await(reserveInstead(*m_access, volume)));
            const auto moved = await(handOverVolume(*m_access, volume));
            QVERIFY2(moved, qPrintable(moved ? QString() : moved.error().toString()));
            QTRY_COMPARE_WITH_TIMEOUT(boundTo(name), volume.volume, kPatience);
            QCOMPARE(read(claimRef(name))[u"metadata"][u"labels"], labels);
            QTRY_COMPARE_WITH_TIMEOUT(living(had).claim, QString(), kPatience);
            QCOMPARE(policyOf(had), u"Retain"_s);
        }
        QVERIFY(claim("early")); // Flux goes on applying it
    }

    void theTaintEndsThePodsOfADeadMachine()
    {
        HttpRequest machine {"POST",
            "/api/v1/nodes",
            {{"Content-Type", "application/yaml"}},
            {},
            "{metadata: {name: dead}, spec: {taints: [{key: mine, effect: NoSchedule}]}, status: "
            "{conditions: [{type: Ready, status: Unknown}]}}"};
        QVERIFY(await(askKubernetes(m_client->route(), machine, {})));
        QTRY_VERIFY_WITH_TIMEOUT(apply("{apiVersion: v1, kind: Pod, metadata: {namespace: shop, "
                                       "name: p}, spec: {nodeName: dead, "
                                       "containers: [{name: c, image: i}], volumes: [{name: v, "
                                       "persistentVolumeClaim: {claimName: again}}]}}"),
            kPatience);
        QCOMPARE(await(podsUsing(*m_access, {u"shop/again"_s})).value().size(), 1);

        const auto mark = [this](bool isOut) {
            return await(setOutOfService(m_access->objects, u"dead"_s, isOut, {})).has_value();
        };
        QTRY_VERIFY_WITH_TIMEOUT(mark(true), kPatience);
        QTRY_VERIFY_WITH_TIMEOUT(
            read({u"v1"_s, u"Pod"_s, u"shop"_s, u"p"_s}).toObject().isEmpty(), kPatience);
        QTRY_VERIFY_WITH_TIMEOUT(mark(false), kPatience);
        QStringList keys;
        for (const QJsonValue taint :
            read({u"v1"_s, u"Node"_s, {}, u"dead"_s})[u"spec"][u"taints"].toArray()) {
            keys << taint[u"key"].toString();
        }
        QVERIFY(keys.contains(u"mine") && keys.filter(u"out-of-service").isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestRealVolumes)

} // namespace tst_realvolumes

#include "tst_realvolumes.moc"
