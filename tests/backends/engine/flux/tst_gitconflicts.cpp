// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// The user and the castle change the same generated file.

#include "backends/engine/flux/workloads.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/backends/git/person.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_gitconflicts {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

struct EditedApp : LivingStage
{
    static Castle withApp()
    {
        Castle castle = smallCastle();
        castle.components = {};
        castle.apps[u"tv"_s] = {.image = u"tv:1"_s, .host = {}, .env = {{u"A"_s, u"a"_s}}};
        return castle;
    }

    EditedApp(const QByteArray &before, const QByteArray &after)
        : LivingStage(withApp())
    {
        const QString path = u"apps/tazlab/tv/tv.yaml"_s;
        QByteArray text = wait(fetchWorkloads(open(), {})).value().branch.value(path);
        Person(open()->workloads->remote.url).change({{path, text.replace(before, after)}});
    }

    App &app() { return castle.apps[u"tv"_s]; }
    QJsonValue spec()
    {
        return cluster()
            .objects.find({u"apps/v1"_s, u"Deployment"_s, u"tv"_s, u"tv"_s})
            ->value(u"spec");
    }
    QJsonValue container() { return spec()[u"template"][u"spec"][u"containers"][0]; }
};

} // namespace

class TestGitConflicts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void appliesChangesInTheSameLines()
    {
        EditedApp stage("value: a\n", "value: a\n            - {name: MINE, value: m}\n");
        stage.app().env.insert(u"B"_s, u"b"_s);
        stage.app().image = u"tv:2"_s;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.container()[u"image"].toString(), u"tv:2"_s);
        QCOMPARE(stage.container()[u"env"].toArray().size(), 3);
        QCOMPARE(planOf(stage).steps, {});
    }

    void failsEveryDeployAndAppliesTheRest()
    {
        EditedApp stage("replicas: 1", "replicas: 2");
        stage.app().replicas = 3;
        for (const QString &image : {u"tv:2"_s, u"tv:3"_s, u"tv:3"_s}) {
            stage.app().image = image;
            CASTELLO_SAYS(notesOf(planOf(stage)), u"spec.replicas (2 in Git, 3 in the castle)");
            CASTELLO_SAYS(deployFailure(stage), u"--resolve castle");
            QCOMPARE(stage.container()[u"image"].toString(), image);
            QCOMPARE(stage.spec()[u"replicas"].toInt(), 2);
        }
        stage.app().replicas = 2;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(planOf(stage).steps, {});
    }

    void namesAValueThatGitOverrides()
    {
        EditedApp stage("tv:1", "tv:0");
        CASTELLO_SAYS(notesOf(planOf(stage)), u"image (tv:0 in Git, tv:1 in the castle)");
    }

    void letsTheUserChooseASide_data()
    {
        QTest::addColumn<ConflictSide>("winner");
        QTest::addColumn<int>("replicas");
        QTest::newRow("castle") << ConflictSide::Castle << 3;
        QTest::newRow("git") << ConflictSide::Git << 2;
    }

    void letsTheUserChooseASide()
    {
        QFETCH(const ConflictSide, winner);
        QFETCH(const int, replicas);
        EditedApp stage("replicas: 1", "replicas: 2");
        stage.app().replicas = 3;
        CASTELLO_SAYS(deployFailure(stage), u"conflict");
        stage.conflictWinner = winner;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.spec()[u"replicas"].toInt(), replicas);
        stage.conflictWinner.reset();
        QCOMPARE(planOf(stage).steps, {});
    }

    void copiesNoImageWhileTheRepositoryIsUnusable()
    {
        CastleStage stage(smallCastle());
        stage.castle.gitops = smallCastle().gitops;
        const QString folder = stage.open()->workloads->remote.url;
        QFile references(folder + u"/packed-refs"_s);
        QVERIFY(references.open(QIODevice::WriteOnly) && references.write("damaged\n") > 0);
        references.close();
        QStringList calls;
        stage.arrived = [&calls](const QString &call) { calls << call; };
        CASTELLO_SAYS(deployFailure(stage), u"push-workloads");
        QCOMPARE(calls.filter(u"download-url"_s), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestGitConflicts)

} // namespace tst_gitconflicts

#include "tst_gitconflicts.moc"
