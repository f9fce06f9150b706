// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What is due again and again: etcd snapshots, and the certificates of exported configs.
#include "backends/engine/etcd/etcdbackups.h"
#include "backends/engine/export/generate.h"
#include "backends/engine/secrets/exports.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/engine/upkeep/publishedversions.h"
#include "backends/engine/upkeep/upkeep.h"
#include "backends/secrets/pki/pki.h"
#include "backends/secrets/pki/talosbundle.h"
#include "model/generate/talos/talosconfig.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/platform.h"
#include "tests/support/says.h"

#include <QJsonArray>
#include <QSslCertificate>
#include <QTest>

namespace tst_upkeep {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Castle plainCastle(std::optional<Lifetime> interval = {})
{
    Castle castle = smallCastle();
    castle.gitops = {};
    castle.cluster.etcdSnapshotInterval = interval;
    return castle;
}

QDateTime daysAgo(int days)
{
    return QDateTime::currentDateTimeUtc().addDays(-days).addSecs(60);
}

CertificateAndKey pairIn(const QJsonValue &client, QStringView certificate, QStringView key)
{
    return {QByteArray::fromBase64(client[certificate].toString().toLatin1()),
        Secret(QByteArray::fromBase64(client[key].toString().toLatin1()))};
}

qint64 daysLeft(const CertificateAndKey &pair)
{
    return QDateTime::currentDateTimeUtc().daysTo(QSslCertificate(pair.certificate).expiryDate());
}

/// A living castle with its secrets open, and a folder of its owner's.
struct UpkeepStage : LivingStage
{
    explicit UpkeepStage(const Castle &wanted = plainCastle())
        : LivingStage(wanted)
        , site(open())
    {
        wait(loadAccess(site, {})).value();
    }

    [[nodiscard]] const SecretsBundle &bundle() const { return site->access().bundle; }
    [[nodiscard]] QByteArray kubeconfigOf(int age) const
    {
        const auto admin = issueKubernetesAdmin(bundle(), daysAgo(age), 8760h);
        return generateKubeconfig(
            castle.name, u"https://k.lan"_s, bundle().kubernetes.certificate, *admin)
            .content;
    }
    QList<Chore> keep() { return wait(keepUp(std::make_shared<Cluster>(site), {})).value(); }
    [[nodiscard]] QJsonValue saved() const
    {
        return toJson(readYaml(readIfThere(path).value()).value());
    }

    SitePointer site;
    QTemporaryDir home;
    QString path = home.filePath(u"config"_s);
};

} // namespace

class TestUpkeep : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aWatchTakesSnapshotsByScheduleAndPrunesThem()
    {
        UpkeepStage stage(plainCastle(Lifetime {10min}));
        stage.pace->keepsUp = true;
        stage.watch();
        stage.universe.scheduler.advance(125min);
        QCOMPARE(std::ranges::count(stage.events, u"Upkeep"_s, &CastleEvent::reason), 13);
        QCOMPARE(etcdBackups(*stage.site).size(), 10);
        QCOMPARE(stage.item(u"schedule/snapshots"_s).state, HealthState::Healthy);
    }

    void aWatchThatOnlyLooksSaysThatSnapshotsAreOverdue()
    {
        UpkeepStage stage(plainCastle(Lifetime {10min}));
        stage.watch();
        QCOMPARE(stage.item(u"schedule/snapshots"_s).state, HealthState::Healthy);
        stage.universe.scheduler.advance(21min);
        QCOMPARE(stage.item(u"schedule/snapshots"_s).reason, u"Overdue"_s);
        QVERIFY(etcdBackups(*stage.site).isEmpty());

        QCOMPARE(stage.keep().size(), 1);
        QVERIFY(stage.keep().isEmpty());
        stage.universe.scheduler.advance(6min);
        QCOMPARE(stage.item(u"schedule/snapshots"_s).state, HealthState::Healthy);
    }

    void noBundleIsCreatedOutsideTheCastlesFolder()
    {
        UpkeepStage stage;
        const auto site = std::make_shared<Site>(*stage.site);
        site->secrets = std::make_shared<OpenedSecrets>();
        site->castle.secrets.bundle = stage.home.filePath(u"new/secrets.sops.yaml"_s);
        const auto created = stage.wait(ensureAccess(site, {}));
        QVERIFY(!created);
        CASTELLO_SAYS(created.error().message, u"points outside");
        QVERIFY(!QFile::exists(stage.home.filePath(u"new"_s)));
    }

    void aSnapshotThatFailsHoldsUpNoRenewal()
    {
        UpkeepStage stage(plainCastle(Lifetime {1h}));
        QVERIFY(saveExport(stage.site->stateFolder, stage.path, stage.kubeconfigOf(340)));
        stage.fate = [](const QString &) { return Fate::NeverSent; };
        const QList<Chore> chores = stage.keep();
        QCOMPARE(chores.size(), 2);
        QVERIFY(chores.first().hasFailed && !chores.last().hasFailed);
    }

    void renewsAKubeconfigAndLeavesTheRestOfTheFile_data()
    {
        QTest::addColumn<int>("age");
        QTest::addColumn<HealthState>("before");
        QTest::newRow("due") << 340 << HealthState::Healthy;
        QTest::newRow("late") << 360 << HealthState::Degraded;
        QTest::newRow("expired") << 400 << HealthState::Failed;
    }

    void renewsAKubeconfigAndLeavesTheRestOfTheFile()
    {
        QFETCH(const int, age);
        QFETCH(const HealthState, before);
        UpkeepStage stage;
        const QByteArray exported = stage.kubeconfigOf(age);
        QVERIFY(saveExport(stage.site->stateFolder, stage.path, exported));
        SecretsBundle other;
        other.kubernetes
            = *createAuthority({.organizations = {u"kubernetes"_s}, .notBefore = daysAgo(500)});
        const auto stranger = issueKubernetesAdmin(other, daysAgo(age), 8760h);
        const QByteArray added = "# mine\nother: {client-certificate-data: "
            + stranger->certificate.toBase64() + ", client-key-data: c2VjcmV0}\n";
        QVERIFY(writeWhole(stage.path, exported + added));
        const QString shown = QDir::toNativeSeparators(stage.path);
        const QString id = u"certificate/"_s + shown;
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.item(id).name, shown);
        QCOMPARE(stage.item(id).state, before);

        CASTELLO_SAYS(stage.keep().value(0).words, u"renewed");
        const CertificateAndKey renewed = pairIn(
            stage.saved()[u"users"][0][u"user"], u"client-certificate-data", u"client-key-data");
        QVERIFY(checkPair(renewed)
            && isSignedBy(renewed.certificate, stage.bundle().kubernetes.certificate));
        QVERIFY(daysLeft(renewed) >= 364);
        QVERIFY(readIfThere(stage.path)->endsWith(added));
        QVERIFY(test::isPrivateFile(stage.path));
        QVERIFY(stage.keep().isEmpty());
        stage.report = stage.lookOnce().report;
        CASTELLO_SAYS(stage.item(id).words, u"364 day");
    }

    void aTalosconfigKeepsItsRoleAndAShortOneEnds()
    {
        UpkeepStage stage;
        for (const auto validity : {8760h, 8400h}) {
            const auto client
                = issueTalosAdmin(stage.bundle(), {u"os:reader"_s}, daysAgo(345), validity);
            const QByteArray config
                = generateTalosconfig(u"c"_s, {}, stage.bundle().os.certificate, *client).content;
            QVERIFY(saveExport(stage.site->stateFolder, stage.path, config));
            QCOMPARE(stage.keep().size(), validity == 8760h ? 1 : 0);
            const CertificateAndKey now = pairIn(stage.saved()[u"contexts"][u"c"], u"crt", u"key");
            QVERIFY(checkPair(now));
            QCOMPARE(daysLeft(now) > 300, validity == 8760h);
            QCOMPARE(QSslCertificate(now.certificate).subjectInfo(QSslCertificate::Organization),
                QStringList {u"os:reader"_s});
        }
    }

    void renewsTheEncryptedKubeconfigOfAnEarlierRelease()
    {
        UpkeepStage stage;
        QVERIFY(stage.wait(keepKubeconfig(stage.site, Secret(stage.kubeconfigOf(350)), {})));
        QVERIFY(QFile::remove(stage.site->stateFolder + u"/exports.json"_s));
        CASTELLO_SAYS(stage.keep().value(0).words,
            QDir::toNativeSeparators(u"kubernetes/kubeconfig.sops.yaml was renewed"_s));
        QVERIFY(exportedConfigs(stage.site->stateFolder).first() > daysAgo(-360));
        QVERIFY(stage.files()
                .value(u"infrastructure/kubernetes/kubeconfig.sops.yaml"_s)
                .contains("client-key-data: ENC["));
    }

    void aFileThatIsNoLongerOursIsLeftAlone()
    {
        UpkeepStage stage;
        QVERIFY(saveExport(stage.site->stateFolder, stage.path, stage.kubeconfigOf(350)));
        QVERIFY(writeWhole(stage.path, "a: [hunter2\n"));
        const Chore refused = stage.keep().value(0);
        QVERIFY(refused.hasFailed && !refused.words.contains(u"hunter2"));
        QVERIFY(writeWhole(stage.path, "a: b\n"));
        QVERIFY(stage.keep().isEmpty());
        QCOMPARE(*readIfThere(stage.path), "a: b\n");
        QVERIFY(!exportedConfigs(stage.site->stateFolder).contains(stage.path));
    }

    void keepsTheListOfVersionsWhileTheFactoryIsAway()
    {
        UpkeepStage stage;
        QVERIFY(stage.wait(renewPublishedVersions(stage.site, {})));
        stage.reaches = [](const QUrl &) { return false; };
        QVERIFY(!stage.wait(renewPublishedVersions(stage.site, {})));
        const QString lines
            = offerLines(*stage.site, publishedVersions(stage.site->stateFolder)).join(u' ');
        CASTELLO_SAYS(lines, u"Talos v1.14.19 is available (versions.");
        CASTELLO_SAYS(lines, u"v1.15.19 is available, but requires a newer version of Castello");
    }
};

QTEST_GUILESS_MAIN(TestUpkeep)

} // namespace tst_upkeep

#include "tst_upkeep.moc"
