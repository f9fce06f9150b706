// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/inspectorfacts.h"
#include "app/panels/living/drillpanel.h"
#include "app/panels/plan/planrows.h"
#include "backends/run/journal.h"
#include "model/providers/porting.h"
#include "tests/support/labend.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"
#include "tests/support/timeouts.h"
#include "tests/support/windowstage.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextBrowser>
#include <QTextDocument>

namespace tst_cloudwindow {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr auto kLong = 240'000;

QByteArray sampleWith(const QByteArray &cloud)
{
    return sampleCastleText().replace("\nproviders:\n", "\nproviders:\n  cloud: " + cloud + '\n');
}

void choose(const WindowStage &stage, const QString &place)
{
    QMenu *menu = stage.window->findChild<QPushButton *>(u"targetMenu"_s)->menu();
    Q_EMIT menu->aboutToShow();
    const QList<QAction *> entries = menu->actions();
    const auto entry = std::ranges::find(entries, place, &QAction::text);
    QVERIFY(entry != entries.cend());
    (*entry)->trigger();
}

} // namespace

class TestCloudWindow : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reportsAndThenDeploysAReplica()
    {
        const WindowStage stage;
        const auto end = qScopeGuard(endLab);
        QVERIFY(!stage.open(sampleWith("{type: aws, region: eu-central-1}")).isEmpty());
        Workspace &workspace = *stage.window->workspace();
        workspace.access.setSpeed(200);
        choose(stage, u"AWS (simulated)"_s);
        stage.window->actionRegistry()->action(u"run.deploy"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(stage.window->findChild<QPushButton *>(u"portContinue"_s), kLong);
        CASTELLO_SAYS(stage.window->findChild<QTextBrowser *>(u"portRows"_s)->toPlainText(),
            u"3 × t3.xlarge");
        CASTELLO_SAYS(stage.window->findChild<QLabel *>(u"portCost"_s)->text(), u"an hour");
        stage.window->findChild<QPushButton *>(u"portContinue"_s)->click();
        QVERIFY(planRows(*workspace.live.plan())
                .first()
                .detail.startsWith(u"eu-central-1a, t3.medium, "));
        QSignalSpy ended(&workspace.run, &RunController::runEnded);
        stage.window->findChild<QPushButton *>(u"consentGo"_s)->click();
        QVERIFY(ended.wait(kLong));
        QVERIFY(workspace.live.isPlanCurrent() && workspace.live.plan()->isEmpty());
        QCOMPARE(workspace.live.world()->ownership.ours.size(), 6);
        QCOMPARE(workspace.live.world()->ownership.ours.first().host.provider, u"cloud"_s);
        const auto factsAbout = [&workspace](const QString &path) {
            QStringList texts;
            for (const InspectorFact &fact :
                factsOf(workspace.session.castle(), workspace.live, path)) {
                texts.append(fact.text);
            }
            return texts.join(u'\n');
        };
        CASTELLO_SAYS(factsAbout(u"groups.worker.machines.worker-1"_s), u"198.18.0.");
        CASTELLO_SAYS(factsAbout(u"providers.cloud.hosts.a"_s), u"6 in this castle");
        CASTELLO_SAYS(factsAbout({}), u".elb.eu-central-1.");
        CASTELLO_SAYS(drillObstacle(workspace), u"not available in a simulated cloud");

        choose(stage, u"Lab (simulated)"_s);
        QTRY_VERIFY_WITH_TIMEOUT(workspace.live.world(), kLong);
        QVERIFY(workspace.live.world()->ownership.ours.isEmpty());
        const auto *elsewhere = stage.window->findChild<QLabel *>(u"deployedElsewhere"_s);
        QTRY_VERIFY(elsewhere->isVisible());
        CASTELLO_SAYS(elsewhere->text(), u"Deployed on cloud: about $");
        QVERIFY(!Qt::mightBeRichText(elsewhere->toolTip())); // tooltips show markup as text
    }

    void aFailureSuggestsCommandsForItsPlace()
    {
        const WindowStage stage;
        const auto end = qScopeGuard(endLab);
        QVERIFY(!stage
                .open(sampleWith("{type: aws, region: eu-central-1}")
                        .replace("cni: flannel", "cni: none"))
                .isEmpty());
        RunController &run = stage.window->workspace()->run;
        run.access().setSpeed(200);
        choose(stage, u"AWS (simulated)"_s);
        QSignalSpy planned(&run, &RunController::planReady);
        run.makePlan(Plan::Purpose::Deploy);
        QVERIFY(planned.wait(kLong));
        QSignalSpy ended(&run, &RunController::runEnded);
        run.carryOut();
        QVERIFY(ended.wait(kLong));
        const auto report = ended.first().first().value<RunReport>();
        CASTELLO_SAYS(report.summary,
            u"castello kubeconfig %1 --provider lab/cloud"_s.arg(
                stage.window->workspace()->session.path()));
        QCOMPARE(report.command.value().kind, Suggestion::Kubeconfig);
    }

    void aRehearsalInTheCloudIsResumedThere()
    {
        const WindowStage stage;
        const auto end = qScopeGuard(endLab);
        QVERIFY(!stage.open(sampleWith("{type: aws, region: eu-central-1}")).isEmpty());
        const RunController &run = stage.window->workspace()->run;
        const SystemClock clock;
        const Castle replica = castleAt(stage.window->workspace()->session.castle(), u"cloud"_s);
        QVERIFY(Journal::open(journalFolderAt(replica, Place::Lab), &clock).value()->beginRun({}));
        choose(stage, u"AWS (simulated)"_s);
        QTRY_VERIFY(stage.window->findChild<QAbstractButton *>(u"resumeNow"_s));
        QSignalSpy planned(&run, &RunController::planReady);
        stage.window->findChild<QAbstractButton *>(u"resumeNow"_s)->click();
        QVERIFY(planned.wait(kLong));
        QCOMPARE(run.access().target().toString(), u"lab/cloud"_s);
    }

    void theMachinesAtHomeDoNotStandInForACloudThatIsGone()
    {
        const WindowStage stage;
        QVERIFY(!stage.open(sampleWith("{type: aws, region: eu-central-1}")).isEmpty());
        stage.window->workspace()->access.setPlace(Place::Providers, u"cloud"_s);
        const RunController &run = stage.window->workspace()->run;
        QCOMPARE(run.access().place(), Place::Providers);
        QCOMPARE(run.access().castle().name, u"tazlab-cloud"_s);
        QVERIFY(stage.window->workspace()->session.open(
            sourcePath(u"resources/samples/tazlab.castle.yaml"_s)));
        QCOMPARE(run.access().place(), Place::Lab);
        QVERIFY(!stage.window->actionRegistry()->action(u"castle.port"_s)->isEnabled());
    }
};

QTEST_MAIN(TestCloudWindow)

} // namespace tst_cloudwindow

#include "tst_cloudwindow.moc"
