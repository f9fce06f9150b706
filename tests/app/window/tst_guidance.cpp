// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The window tells a new user what happens, and contradicts itself nowhere.
#include "app/panels/runview/runmodel.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/commandpalette/commandmodel.h"
#include "app/window/commandpalette/findables.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "model/plan/planner.h"
#include "model/preview/preview.h"
#include "qml/canvas/models/examples.h"
#include "tests/support/madeupnews.h"
#include "tests/support/panels.h"
#include "tests/support/says.h"
#include "tests/support/windowstage.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTest>
#include <QTreeView>

namespace tst_guidance {

using namespace castello;
using namespace Qt::StringLiterals;

class TestGuidance : public QObject
{
    Q_OBJECT

    std::optional<test::WindowStage> m_stage;

    template <class T = QWidget>
    [[nodiscard]] T *find(const char *name) const
    {
        return m_stage->window->findChild<T *>(QLatin1StringView(name));
    }
    [[nodiscard]] Workspace &workspace() const { return *m_stage->window->workspace(); }
    [[nodiscard]] Workbench *workbench() const { return find<Workbench>("workbench"); }
    void set(const QString &path, const QString &value)
    {
        QVERIFY(workspace().session.change({path, {{path, value}}}));
    }
    [[nodiscard]] QString firstHit(const QString &typed)
    {
        const ActionRegistry *actions = m_stage->window->actionRegistry();
        CommandModel model(actions);
        model.setFindables(findablesOf(&workspace(), workbench(), *actions, &model));
        model.search(typed);
        return model.rowCount() == 0 ? QString() : model.index(0).data().toString();
    }

private Q_SLOTS:
    void initTestCase() { applyStyle(*qApp); }
    void init()
    {
        m_stage.emplace();
        QVERIFY(!m_stage->open(test::contentOf(exampleFile(kFirstExample))).isEmpty());
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        QVERIFY(test::waitForPanels(m_stage->window.get()));
    }
    void cleanup() { m_stage.reset(); }

    void exampleValuesOfASavedCastleAreProblemsOnlyAtARealTarget()
    {
        workspace().access.setPlace(Place::Lab);
        QCOMPARE(find<QPushButton>("problemCount")->text().left(2), u"0 "_s);
        workspace().access.setPlace(Place::Providers);
        QCOMPARE(find<QPushButton>("problemCount")->text().left(2), u"4 "_s);
    }

    void anOutdatedPlanDoesNotSayThatNothingChanges()
    {
        workbench()->reveal(u"plan"_s);
        workspace().live.setPlan(Plan());
        QVERIFY(find("planSum")->isVisible());
        workspace().live.outdatePlan();
        QVERIFY(!find("planSum")->isVisible());
    }

    void aServiceThatThePlanOnlyWaitsForIsNotMarkedAsChanged()
    {
        WorldView view;
        view.world.gitOps.emplace();
        Plan plan;
        for (const QString &name : {u"infra-traefik"_s, u"app-wiki"_s}) {
            ObservedKustomization &seen = view.world.gitOps->kustomizations.emplace_back();
            seen.name = name;
            seen.isReady = true;
            Step &step = plan.steps.emplace_back();
            step.id = step.subject = name;
            step.kind = StepKind::AwaitFlux;
        }
        plan.files.emplace_back().path = u"apps/homelab/wiki/wiki.yaml"_s;
        LiveState live;
        live.publish({view});
        live.setPlan(plan, workspace().session.castle());
        QCOMPARE(live.stateOfService(u"apps.wiki"_s), ItemState::Changing);
        QCOMPARE(live.stateOfService(u"components.traefik"_s), ItemState::Running);
    }

    void theChangedFilterOpensAChangedFile()
    {
        QVERIFY(writeDeployedSnapshot(workspace().access.journalFolder(),
            previewOf(workspace().session.castle(), workspace().session.text()).files));
        set(u"apps.wiki.port"_s, u"8099"_s);
        workspace().selection.select(u"groups.worker.machines.worker-1"_s);
        workbench()->setMode(Workbench::Mode::Code);
        QTRY_COMPARE(find<QLabel>("previewName")->text(), u"worker-1.yaml"_s);
        find<QPushButton>("changedFiles")->click();
        QVERIFY(find<QTreeView>("previewFiles")
                ->currentIndex()
                .data()
                .toString()
                .endsWith(u".castle.yaml"));
        QVERIFY(find("textEditor")->isVisible());
    }

    void theSearchTakesWordsInAnyOrder()
    {
        test::playNews(&workspace(), test::madeUpNews(1));
        find<QAbstractButton>("paletteTile.headlamp")->click();
        QCOMPARE(firstHit(u"blog logs"_s), u"Log of blog/blog"_s);
        QCOMPARE(firstHit(u"helm values"_s), u"Helm values of headlamp"_s);
        QCOMPARE(firstHit(u"power"_s), u"Go to Failure drills"_s);
        QCOMPARE(firstHit(u"changed"_s), u"Code"_s);
        QCOMPARE(firstHit(u"add worker"_s), u"Add a machine to worker"_s);
        QVERIFY(firstHit(u"de"_s).startsWith(u"De"));
    }

    void tabLeavesTheValuesEditorForTheFirstButton()
    {
        find<QAbstractButton>("paletteTile.headlamp")->click();
        find<QPushButton>("editYamlBlock")->click();
        QWidget *editor = find("yamlBlockText");
        QVERIFY(QTest::qWaitForWindowActive(editor->window()));
        QTest::keyClicks(editor, u"replicaCount: 2"_s);
        QTest::keyClick(editor, Qt::Key_Escape);
        QTest::keyClick(editor, Qt::Key_Tab);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        const QList<QPushButton *> buttons = editor->window()->findChildren<QPushButton *>();
        QCOMPARE(editor->window()->focusWidget(), std::ranges::min(buttons, {}, &QWidget::x));
        find<QPushButton>("formAccept")->click();
        CASTELLO_SAYS(find<QLabel>("chartValues")->text(), u"replicaCount");
    }

    void f6DoesNotLandOnAButtonOfTheCanvas()
    {
        find("paletteSearch")->setFocus();
        m_stage->window->actionRegistry()->action(u"go.previous"_s)->trigger();
        QCOMPARE(QApplication::focusWidget(), find("canvasQuick"));
        const QByteArray before = workspace().session.text();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
        QCOMPARE(workspace().session.text(), before);
    }

    void anotherItemStartsAtTheTopOfTheInspector()
    {
        m_stage->window->resize(1440, 600);
        workspace().selection.select(u"apps.wiki"_s);
        QScrollBar *bar = find<QScrollArea>("inspectorForm")->verticalScrollBar();
        QTRY_COMPARE_GT(bar->maximum(), 50);
        bar->setValue(50);
        workspace().selection.select(u"groups.worker"_s);
        QCOMPARE(bar->value(), 0);
    }

    void aDestroyRaisesNoAlarm()
    {
        workspace().access.setPlace(Place::Lab);
        const HealthNews news = test::madeUpNews(1);
        workbench()->reveal(u"health"_s);
        Plan destroy;
        destroy.purpose = Plan::Purpose::Destroy;
        Q_EMIT workspace().run.runStarted(destroy);
        test::playNews(&workspace(), news);
        test::playNews(&workspace(), test::failureOf(news, u"machine/worker-1"_s));
        QCOMPARE(workspace().monitor.health()->attentionCount(), 1);
        QCOMPARE(find("cause.machine/worker-1"), nullptr);
        QVERIFY(!find("healthState")->isVisible());
        CASTELLO_SAYS(find<QLabel>("healthSummary")->text(), u"being destroyed");
        CASTELLO_SAYS(find<QLabel>("backupNote")->text(), u"volumes of Helm charts: Monitoring");
    }

    void theTitlesOfStepsHaveRoomBesideTheLog()
    {
        workbench()->reveal(u"run"_s);
        const Plan plan = planDeploy(workspace().session.castle(), {}).value();
        workspace().live.setPlan(plan);
        workspace().live.beginRun();
        Q_EMIT workspace().run.runStarted(plan);
        auto *tree = find<QTreeView>("runSteps");
        tree->setCurrentIndex(tree->model()->index(1, 0));
        QTRY_VERIFY(find("runLog")->isVisible() && tree->width() < 700);
        QCOMPARE_GE(
            tree->columnWidth(RunModel::NameColumn) + tree->columnWidth(RunModel::StepsColumn),
            30 * tree->fontMetrics().averageCharWidth());
    }
};

QTEST_MAIN(TestGuidance)

} // namespace tst_guidance

#include "tst_guidance.moc"
