// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// The volumes and secrets of the castle's applications, in a deployed cluster.

#include "backends/engine/flux/workloads.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/backends/git/person.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_appdata {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

Castle withSecret()
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(1).castle();
    castle.components = {};
    castle.secrets.cluster = AgeIdentity::create().value().recipient().toString();
    castle.apps[u"wiki"_s]
        = {.image = u"wiki:1"_s, .host = {}, .secrets = {{u"PASSWORD"_s, u"env-wiki"_s}}};
    return castle;
}

QString podChecksum(LivingStage &stage)
{
    const QJsonObject deployment
        = *stage.cluster().objects.find({u"apps/v1"_s, u"Deployment"_s, u"wiki"_s, u"wiki"_s});
    return deployment[u"spec"][u"template"][u"metadata"][u"annotations"][u"checksum/env"]
        .toString();
}

} // namespace

class TestAppData : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aVolumeSurvivesARedeploy_data()
    {
        QTest::addColumn<int>("replicas");
        QTest::newRow("ReadWriteOnce") << 1;
        QTest::newRow("ReadWriteMany") << 2;
    }

    void aVolumeSurvivesARedeploy()
    {
        QFETCH(const int, replicas);
        App app {u"wiki:1"_s, {}, 8080, replicas};
        app.volumes[u"pages"_s] = {Mebibytes::fromGibibytes(1),
            u"/pages"_s,
            replicas > 1 ? AccessMode::ReadWriteMany : AccessMode::ReadWriteOnce};
        Castle castle = DataStage::dataCastle(2);
        castle.apps[u"wiki"_s] = app;
        DataStage stage(1, castle);
        stage.castle.apps[u"wiki"_s].image = u"wiki:2"_s;
        QCOMPARE(deployFailure(stage), QString());

        QCOMPARE(stage.destroy(), QString());
        QVERIFY(std::ranges::contains(stage.list().volumes, u"wiki/pages"_s, &KeptVolume::claim));
        const Plan plan = planOf(stage);
        QVERIFY(std::ranges::contains(
            plan.steps, stepId(StepKind::RestoreVolume, u"wiki/pages"_s), &Step::id));
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(planOf(stage).steps, {});
    }

    void aSecretReachesGitOnlyEncrypted()
    {
        LivingStage stage(withSecret());
        const QString before = podChecksum(stage);
        QVERIFY(stage.wait(stage.open()->keys->write(u"env-wiki"_s, Secret("CANARY"))));
        const QString notes = notesOf(planOf(stage));
        CASTELLO_SAYS(notes, u"“env-wiki” is written to Git");
        QVERIFY(!notes.contains(u"CANARY"));
        QCOMPARE(deployFailure(stage), QString());

        const auto *secret
            = stage.cluster().objects.find({u"v1"_s, u"Secret"_s, u"wiki"_s, u"wiki-env"_s});
        QVERIFY(secret != nullptr);
        const QByteArray encoded = QByteArray("CANARY").toBase64();
        QCOMPARE((*secret)[u"data"][u"PASSWORD"].toString(), QString::fromLatin1(encoded));
        QVERIFY(podChecksum(stage) != before);
        const QByteArray history
            = Person(stage.open()->workloads->remote.url).run({u"log"_s, u"--all"_s, u"-p"_s});
        QVERIFY(history.contains("PASSWORD: ENC[") && !history.contains("CANARY")
            && !history.contains(encoded));
        QCOMPARE(planOf(stage).steps, {});
    }

    void aMissingSecretIsAnObstacle()
    {
        LivingStage stage(withSecret());
        const auto site = std::make_shared<Site>(*stage.open());
        const WorkloadsFiles files = stage.wait(fetchWorkloads(site, {})).value();
        site->keys = stage.keys; // without placeholders

        const AppSecrets kept = stage.wait(encryptAppSecrets(site, files, {})).value();
        QVERIFY(!kept.obstacle);
        CASTELLO_SAYS(kept.notes.join(u'\n'), u"keeps its value in Git");
        const AppSecrets missing = stage.wait(encryptAppSecrets(site, {}, {})).value();
        QVERIFY(missing.obstacle);
        CASTELLO_SAYS(missing.obstacle->message, u"has no “env-wiki”");
    }
};

QTEST_GUILESS_MAIN(TestAppData)

} // namespace tst_appdata

#include "tst_appdata.moc"
