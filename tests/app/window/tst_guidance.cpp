// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The window tells a new user what happens, and contradicts itself nowhere.
#include "app/panels/canvas/canvasview.h"
#include "app/panels/inspector/helpbox.h"
#include "app/panels/runview/runmodel.h"
#include "app/widgets/messagearea.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/commandpalette/commandmodel.h"
#include "app/window/commandpalette/findables.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "model/plan/planner.h"
#include "model/preview/preview.h"
#include "tests/app/window/examplewindow.h"
#include "tests/support/madeupnews.h"
#include "tests/support/places.h"
#include "tests/support/says.h"

#include <QApplication>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTest>
#include <QTextBlock>
#include <QTreeView>

namespace tst_guidance {

using namespace castello;
using namespace Qt::StringLiterals;

class TestGuidance : public QObject, test::ExampleWindow
{
    Q_OBJECT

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
    void init() { openExample(); }
    void cleanup() { m_stage.reset(); }

    void exampleValuesOfASavedCastleAreProblemsOnlyAtARealTarget()
    {
        workspace().access.setPlace(Place::Lab);
        QCOMPARE(find<QPushButton>("problemCount")->text().left(2), u"0 "_s);
        workspace().access.setPlace(Place::Providers);
        QCOMPARE(find<QPushButton>("problemCount")->text().left(2), u"6 "_s);
    }

    void undoDeselectsTheItemThatItRemoves()
    {
        CanvasViewModel *canvas = workbench()->canvas()->viewModel();
        const QString added = u"groups.worker.machines.worker-6"_s;
        set(u"groups.worker.count"_s, u"6"_s);
        QTRY_VERIFY(canvas->scene().find(added));
        workspace().selection.set({u"apps.blog"_s, added});
        workspace().session.undoStack()->undo();
        QTRY_COMPARE(workspace().selection.paths(), QStringList(u"apps.blog"_s));
    }

    void theSearchFindsTheImpactOfADeploy() { QCOMPARE(firstHit(u"impact"_s), u"Plan"_s); }

    void enterOnAProblemFocusesItsField()
    {
        set(u"apps.blog.host"_s, u"not a host"_s);
        workspace().access.setPlace(Place::Lab);
        workbench()->goTo(u"problems"_s);
        auto *list = find("problems")->findChild<QTreeView *>();
        list->setCurrentIndex(list->model()->index(0, 0));
        QTest::keyClick(list, Qt::Key_Return);
        const auto *field = qobject_cast<QLineEdit *>(QApplication::focusWidget());
        QVERIFY(field);
        QCOMPARE(field->selectedText(), u"not a host"_s);
    }

    void nextProblemSkipsNoneAfterAFix()
    {
        workspace().access.setPlace(Place::Providers);
        QAction *next = m_stage->window->actionRegistry()->action(u"castle.nextProblem"_s);
        const auto focusedText = [] {
            const auto *field = qobject_cast<QLineEdit *>(QApplication::focusWidget());
            return field != nullptr ? field->text() : QString();
        };
        QStringList values;
        for (int i = 0; i < 6; ++i) {
            next->trigger();
            values << focusedText();
        }
        QVERIFY2(!values.contains(QString()), qPrintable(values.join(u'|')));
        const qsizetype email = values.indexOf(values.filter(u"@").value(0));
        for (qsizetype i = 0; i <= email; ++i) {
            next->trigger();
        }
        set(u"components.certManager.email"_s, u"me@tazlab.net"_s);
        next->trigger();
        QCOMPARE(focusedText(), values.at((email + 1) % values.size()));
    }

    void anotherItemDoesNotMoveTheFocusToAButton()
    {
        workspace().selection.select(u"components.certManager"_s);
        find("field.email")->setFocus();
        workspace().selection.select(u"components.backups"_s);
        QCOMPARE(QApplication::focusWidget(), find("inspectorPagesTabs"));
    }

    void anEditedFieldOffersToApplyItsValue()
    {
        workspace().selection.select(u"apps.blog"_s);
        auto *host = find<QLineEdit>("field.host");
        host->selectAll();
        QTest::keyClicks(host, u"blog.tazlab.net"_s);
        auto *apply = find<QPushButton>("applyField");
        QVERIFY(apply && apply->isVisible());
        QTest::mouseClick(apply, Qt::LeftButton);
        QCOMPARE(workspace().session.castle().apps.value(u"blog"_s).host, u"blog.tazlab.net"_s);
        QVERIFY(!apply->isVisible());
    }

    void theProblemsShowTheKeyForTheNextOne()
    {
        workbench()->reveal(u"problems"_s);
        const auto *next = find<QPushButton>("problemsNext");
        QAction *action = m_stage->window->actionRegistry()->action(u"castle.nextProblem"_s);
        CASTELLO_SAYS(next->text(), action->shortcut().toString(QKeySequence::NativeText));
        action->setShortcut(Qt::Key_F8);
        QCOMPARE(next->text(), u"Next problem (F8)"_s);
        action->setShortcut({});
        QCOMPARE(next->text(), u"Next problem"_s);
    }

    void enterDismissesAMessage()
    {
        auto *messages = m_stage->window->findChild<MessageArea *>();
        messages->post({u"note"_s, Message::Kind::Information, u"Saved."_s, {}});
        auto *close = find("note")->findChild<QWidget *>(u"closeMessage"_s);
        QTRY_VERIFY(close->isVisible());
        QTest::keyClick(close, Qt::Key_Return);
        QCOMPARE(messages->findChild<QWidget *>(u"note"_s), nullptr);
    }

    void aShortMessageCoversNeitherTheCanvasNorThePanelBelowIt()
    {
        m_stage->window->resize(1366, 768);
        workbench()->reveal(u"drills"_s);
        QTRY_COMPARE(areaOf(workbench()->canvas()).left(), 0); // the sidebar's divider is gone
        const QRect canvas = areaOf(workbench()->canvas());
        auto *messages = m_stage->window->findChild<MessageArea *>();
        messages->post({u"note"_s, Message::Kind::Success, u"Saved."_s, {}});
        QTRY_VERIFY(messages->height() > 0 && !areaOf(find("drills")).intersects(areaOf(messages)));
        QVERIFY(!canvas.intersects(areaOf(messages)));
        QCOMPARE(areaOf(workbench()->canvas()), canvas);

        messages->post({u"note"_s, Message::Kind::Error, u"It failed.\n"_s.repeated(8), {}});
        QTRY_VERIFY(canvas.contains(areaOf(messages))); // the panel would have no room left
        QCOMPARE(workbench()->bottomPanel()->contentsMargins(), QMargins());
    }

    void theFocusStaysInTheInspectorWhenUndoHidesTheOutlook()
    {
        set(u"apps.blog.replicas"_s, u"3"_s);
        find("inspector")->findChild<QWidget *>(u"deployOutlook"_s)->show(); // as if deployed
        auto *plan = find("inspector")->findChild<QWidget *>(u"planButton"_s);
        QVERIFY(plan->isVisible());
        plan->setFocus();
        workspace().session.undoStack()->undo();
        QCOMPARE(m_stage->window->focusWidget(), find("inspectorPagesTabs"));
    }

    void theCursorFollowsTheItemThatTheCastleFileScrollsTo()
    {
        workbench()->reveal(u"text"_s);
        auto *editor = find<QPlainTextEdit>("textEditor");
        editor->clearFocus();
        workspace().selection.select(u"apps.wiki"_s);
        CASTELLO_SAYS(editor->textCursor().block().text(), u"wiki:");
        CASTELLO_SAYS(find<QLabel>("textPlace")->text(),
            u"Line %1,"_s.arg(editor->textCursor().blockNumber() + 1));
    }

    void qtsFileDialogShowsWholeSizesTypesAndDates()
    {
        QFileDialog dialog(nullptr, {}, test::sourcePath(u"resources/samples"_s));
        dialog.setOption(QFileDialog::DontUseNativeDialog);
        dialog.setViewMode(QFileDialog::Detail);
        dialog.show();
        const auto *files = dialog.findChild<QTreeView *>(u"treeView"_s);
        QTRY_VERIFY(files->model()->rowCount(files->rootIndex()) > 0);
        for (const int column : {1, 2, 3}) {
            const QModelIndex cell = files->model()->index(0, column, files->rootIndex());
            QTRY_VERIFY(files->columnWidth(column) >= files->sizeHintForIndex(cell).width());
        }
    }

    void theInspectorLeadsBackToTheCastle()
    {
        QVERIFY(!find("inspectCastle")->isVisible());
        workspace().selection.select(u"apps.wiki"_s);
        find<QPushButton>("inspectCastle")->click();
        QTRY_VERIFY(find("field.talos")->isVisible());
    }

    void anEmptyKeyFileSettingMeansTheSuggestedFile()
    {
        m_stage->window->actionRegistry()->action(u"file.settings"_s)->trigger();
        auto *store = find<QComboBox>("keyStoreChoice");
        store->setCurrentIndex(store->findData(u"file:"_s));
        qobject_cast<QDialog *>(store->window())->accept();
        CASTELLO_SAYS(workspace().access.keyStore().value()->description(), u"castello-keys.age");
    }

    void enterEditsTheItemThatTheSearchFound()
    {
        workbench()->goTo(u"canvas"_s);
        m_stage->window->actionRegistry()->action(u"view.commandPalette"_s)->trigger();
        QTest::keyClicks(find("commandSearch"), u"wiki"_s);
        QTest::keyClick(find("commandSearch"), Qt::Key_Return);
        QTRY_COMPARE(QApplication::focusWidget(), find("canvasQuick"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(find("inspectorForm")->isAncestorOf(QApplication::focusWidget()));
    }

    void theFirstSaveOffersAFolderAndLeavesNoEmptyOne()
    {
        m_stage->window->openSample();
        m_stage->window->actionRegistry()->action(u"file.saveAs"_s)->trigger();
        auto *dialog = find<QFileDialog>("saveDialog");
        const QDir folder = dialog->directory();
        QCOMPARE(folder.dirName(), workspace().session.title());
        delete dialog;
        QVERIFY(!folder.exists());
    }

    void enterPressesTheFocusedButtonAndNoOther()
    {
        QDialog dialog;
        auto *other = new QPushButton;
        other->setAutoDefault(false);
        other->ensurePolished(); // before it is in the dialog, as a layout can do
        auto *focused = new QPushButton;
        focused->setAutoDefault(false);
        dialog.setLayout(newColumn({other, focused}));
        dialog.show();
        const QSignalSpy otherClicks(other, &QPushButton::clicked);
        const QSignalSpy clicks(focused, &QPushButton::clicked);
        QTest::keyClick(focused, Qt::Key_Return);
        QCOMPARE(clicks.size(), 1);
        QCOMPARE(otherClicks.size(), 0);
    }

    void aNewMessageReplacesReportsOfSuccess()
    {
        MessageArea messages;
        messages.post({u"failed"_s, Message::Kind::Error, u"It failed."_s, {}});
        messages.post({u"done"_s, Message::Kind::Success, u"It is done."_s, {}});
        messages.post({u"next"_s, Message::Kind::Information, u"There is more."_s, {}});
        QVERIFY(messages.findChild<QWidget *>(u"failed"_s));
        QVERIFY(!messages.findChild<QWidget *>(u"done"_s));
    }

    void theFocusedFieldStaysInViewAndItsHelpLeavesWithIt()
    {
        workspace().selection.select(u"apps.blog"_s);
        QWidget *field = find("field.replicas");
        field->setFocus();
        QTRY_VERIFY(m_stage->window->findChild<HelpBox *>()->isVisible());
        workbench()->goTo(u"canvas"_s);
        QVERIFY(!m_stage->window->findChild<HelpBox *>()->isVisible());
        field->setFocus();
        m_stage->window->resize(m_stage->window->width(), 540);
        QTRY_COMPARE(m_stage->window->height(), 540);
        QTRY_COMPARE(field->visibleRegion().boundingRect().height(), field->height());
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
        QCOMPARE(firstHit(u"power failure"_s), u"Go to Failure drills"_s);
        QCOMPARE(
            firstHit(u"upgrade talos"_s), u"Edit the versions, to upgrade Talos or Kubernetes"_s);
        QCOMPARE(firstHit(u"set up"_s), u"Set-up checklist"_s);
        QCOMPARE(firstHit(u"changed"_s), u"Code"_s);
        QCOMPARE(firstHit(u"add worker"_s), u"Add a machine to worker"_s);
        QCOMPARE(firstHit(u"add a new group: w"_s), u"Add a new group: Workers"_s);
        QVERIFY(firstHit(u"de"_s).startsWith(u"De"));
    }

    void theSearchLeadsToTheTalosConfigOfAMachine()
    {
        QCOMPARE(firstHit(u"talos config worker-2"_s), u"Talos config of worker-2"_s);
        QCOMPARE(firstHit(u"blog replicas"_s), u"blog (Application)"_s);
    }

    void theSettingsOfAMachineLeadToItsTalosConfig()
    {
        workspace().selection.select(u"groups.worker.machines.worker-2"_s);
        QVERIFY(find("showTalosConfig")->isVisible());
        find<QPushButton>("showTalosConfig")->click();
        QTRY_VERIFY(find("inspectorYaml") && find("inspectorYaml")->isVisible());
    }

    void editingTheVersionsLeavesTheYamlTab()
    {
        find<QTabBar>("inspectorPagesTabs")->setCurrentIndex(1);
        workbench()->editSetting(u"versions.talos"_s);
        QCOMPARE(QApplication::focusWidget()->objectName(), u"field.talos"_s);
    }

    void shiftTabLeadsFromTheFirstFieldToTheTabs()
    {
        find("inspector")->findChild<QWidget *>(u"deployOutlook"_s)->show();
        find("field.name")->setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backtab);
        QCOMPARE(QApplication::focusWidget()->objectName(), u"inspectorPagesTabs"_s);
    }

    void onlyAProblemOfTheProviderOffersToConnect()
    {
        workspace().access.setPlace(Place::Providers);
        workbench()->goTo(u"problems"_s); // the list has had a current row
        workbench()->goTo(u"canvas"_s);
        workspace().access.setPlace(Place::Lab);
        workspace().live.setPlanFailure(PlanFailure {{},
            {{Severity::Error, u"preflight-image"_s, u"versions.talos"_s, {}, u"no"_s, {}, {}}}});
        workbench()->goTo(u"problems"_s);
        QVERIFY(find("problemImages")->isVisible());
        QVERIFY(!find("problemConnect")->isVisible());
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

    void theRunPanelClosesOnlyAfterASuccessWithoutWarnings()
    {
        const auto isOpenAfter = [this](RunReport::Kind kind, const QString &remains) {
            workbench()->reveal(u"run"_s);
            RunReport report;
            report.kind = kind;
            report.remains = remains;
            Q_EMIT workspace().run.runEnded(report);
            QCoreApplication::sendPostedEvents(workbench(), QEvent::MetaCall);
            return workbench()->isShown(u"run"_s);
        };
        QVERIFY(isOpenAfter(RunReport::Kind::Failed, {}));
        QVERIFY(isOpenAfter(RunReport::Kind::Deployed, u"One volume was not restored."_s));
        QVERIFY(!isOpenAfter(RunReport::Kind::Deployed, {}));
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
