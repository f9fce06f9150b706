// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a walk through the window stumbles over: things cut off, moved or left unsaid.
#include "app/panels/canvas/canvasview.h"
#include "app/panels/inspector/findingcard.h"
#include "app/panels/inspector/inspectorfacts.h"
#include "app/widgets/codeview.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/findbar.h"
#include "app/widgets/messagearea.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/commandpalette/commandmodel.h"
#include "app/window/commandpalette/commandpalette.h"
#include "app/window/commandpalette/findables.h"
#include "model/plan/planner.h"
#include "qml/canvas/models/examples.h"
#include "tests/support/madeupnews.h"
#include "tests/support/panels.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"
#include "tests/support/timeouts.h"
#include "tests/support/windowstage.h"

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QStyleOptionComboBox>

namespace tst_smallcomforts {

using namespace castello;
using namespace Qt::StringLiterals;

class TestSmallComforts : public QObject
{
    Q_OBJECT
    std::optional<test::WindowStage> m_stage;

    template <class T = QWidget>
    [[nodiscard]] T *find(const QString &name = {}) const
    {
        return m_stage->window->findChild<T *>(name);
    }
    [[nodiscard]] Workspace &workspace() const { return *m_stage->window->workspace(); }
    [[nodiscard]] QAction *command(const QString &id) const
    {
        return m_stage->window->actionRegistry()->action(id);
    }
    [[nodiscard]] QString factsAbout(const QString &path) const
    {
        QStringList texts;
        for (const InspectorFact &fact :
            factsOf(workspace().session.castle(), workspace().live, path)) {
            texts.append(fact.text);
        }
        return texts.join(u'\n');
    }

private Q_SLOTS:
    void initTestCase() { applyStyle(*qApp); }
    void init()
    {
        m_stage.emplace();
        m_stage->window->openSample();
        QVERIFY(test::waitForPanels(m_stage->window.get()));
    }
    void cleanup() { m_stage.reset(); }

    void aSizeOfThreeDigitsIsShownWholeWithItsUnit()
    {
        workspace().selection.select(u"groups.worker"_s);
        const auto dataDisk = [this]() -> const QLineEdit * {
            const auto boxes = m_stage->window->findChildren<QSpinBox *>();
            const auto found = std::ranges::find(boxes, 100, &QSpinBox::value);
            return found == boxes.cend() || !(*found)->isVisible()
                ? nullptr
                : (*found)->findChild<QLineEdit *>();
        };
        QTRY_VERIFY(dataDisk());
        QTRY_VERIFY(dataDisk()->width() > dataDisk()->fontMetrics().horizontalAdvance(u"1000"_s));
        const auto *unit = dataDisk()->parent()->parent()->findChild<QComboBox *>(u"unit"_s);
        QStyleOptionComboBox option;
        option.initFrom(unit);
        const QRect room = unit->style()->subControlRect(
            QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, unit);
        QVERIFY(room.width() > unit->fontMetrics().horizontalAdvance(u"MiB"_s));
    }

    void thePaletteStaysUnderThePointer()
    {
        command(u"file.new"_s)->trigger();
        QTRY_VERIFY(find<CanvasView>()->viewModel()->isEmpty());
        find<CanvasView>()->viewModel()->addSmallCluster();
        m_stage->window->resize(1024, 520);
        m_stage->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        auto *scroll = find(u"palette"_s)->findChild<QScrollArea *>();
        QTRY_VERIFY(scroll->verticalScrollBar()->maximum() > 0);
        for (const QString &id : {u"longhorn"_s, u"flux"_s, u"repository"_s, u"repository"_s}) {
            QWidget *tile = find(u"paletteTile."_s + id);
            scroll->ensureWidgetVisible(tile);
            tile->setFocus();
            const int before = scroll->verticalScrollBar()->value();
            QTest::mouseClick(tile, Qt::LeftButton);
            QCoreApplication::processEvents();
            QCOMPARE(scroll->verticalScrollBar()->value(), before);
        }
        QVERIFY(!find(u"paletteTile.flux"_s)->isEnabled());
    }

    void arrowsGoThroughThePaletteAsItIsDrawn()
    {
        command(u"file.new"_s)->trigger();
        QTRY_VERIFY(find<CanvasView>()->viewModel()->isEmpty());
        find<CanvasView>()->viewModel()->addSmallCluster();
        m_stage->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        find<Workbench>()->goTo(u"palette"_s);
        const auto press = [](Qt::Key key) {
            QTest::keyClick(QApplication::focusWidget(), key);
            return QApplication::focusWidget();
        };
        QCOMPARE(press(Qt::Key_Down)->objectName(), u"paletteTile.host"_s);
        QCOMPARE(
            press(Qt::Key_Down)->objectName(), u"paletteTile.workers"_s); // it has control planes
        press(Qt::Key_Up);
        QTest::keyClicks(press(Qt::Key_Up), u"storage"_s);
        QCOMPARE(press(Qt::Key_Down)->objectName(), u"paletteTile.longhorn"_s);
        QCOMPARE(press(Qt::Key_Return)->objectName(), u"paletteTile.backups"_s);
        QVERIFY(workspace().session.castle().components.longhorn);
    }

    void aLongFailureIsReadToItsEnd()
    {
        RunReport report;
        report.plan = planDeploy(workspace().session.castle(), {}).value();
        report.summary = u"It failed."_s;
        report.remedy = u"Do this. "_s.repeated(200);
        workspace().live.setPlan(report.plan);
        workspace().live.beginRun();
        Q_EMIT workspace().run.runStarted(report.plan);
        Q_EMIT workspace().run.runEnded(report);
        find<Workbench>()->reveal(u"run"_s);
        const QLabel *text = find(u"runReport"_s)->findChildren<QLabel *>().last();
        CASTELLO_SAYS(text->text(), u"Do this.");
        QTRY_VERIFY(text->isVisible());
        QTRY_COMPARE_GE(text->height(), text->heightForWidth(text->width()));
    }

    void factsFitALine()
    {
        WorldView view;
        HostCapacity &host = view.world.hosts[{u"home"_s, u"pve"_s}];
        host.usedDisk = Mebibytes {385064};
        host.disk = Mebibytes {16 << 20};
        view.world.gitOps.emplace().kustomizations
            = {{u"app-blog"_s, true, u"Applied revision: main@sha1:"_s + QString(40, u'a')}};
        workspace().live.publish({view});
        CASTELLO_SAYS(factsAbout(u"providers.home.hosts.pve"_s), u"376.0 GiB of 16.0 TiB");
        QVERIFY(factsAbout(u"apps.blog"_s).endsWith(u"sha1:aaaaaaa"));
    }

    void anotherFormIsLaidOutBeforeItIsDrawn()
    {
        workspace().selection.select(u"providers.home.hosts.pve"_s);
        QCoreApplication::processEvents();
        workspace().selection.select(u"groups.worker.machines.worker-1"_s);
        int rows = 0;
        for (const QWidget *row : find(u"inspector"_s)->findChildren<QWidget *>()) {
            if (row->inherits("castello::FieldRow") && row->isVisible()) {
                QCOMPARE_GE(row->height(), row->minimumSizeHint().height());
                ++rows;
            }
        }
        QCOMPARE_GT(rows, 3);
    }

    void searchingGoesToTheFirstHitWhileItIsTyped()
    {
        CodeView view;
        view.setPlainText(u"one\ntwo\nthree\n"_s);
        FindBar bar(&view, &view);
        bar.open();
        QTest::keyClicks(bar.findChild<QLineEdit *>(), u"thr"_s);
        QCOMPARE(view.textCursor().blockNumber(), 2);
    }

    void onlyCastlesAreRecent()
    {
        for (const char *content : {"apiVersion: apps/v1\nkind: Deployment\n", "a: [\n"}) {
            (void)m_stage->open(content);
            QCOMPARE(Settings().recentFiles(), QStringList());
        }
        const QString path = m_stage->open(test::sampleCastleText());
        QCOMPARE(Settings().recentFiles(), QStringList {path});
    }

    void adviceOnTheKeyStoreLeadsToTheSettings()
    {
        Q_EMIT workspace().run.failed(
            {ErrorCode::InvalidInput, u"No keychain; use --keys file:PATH"_s, {}, {}});
        QTRY_VERIFY(find<QPushButton>(u"openSettings"_s));
        find<QPushButton>(u"openSettings"_s)->click();
        QTRY_VERIFY(find<SettingsDialog>());
    }

    void theWayToAllCommandsIsInSight()
    {
        CASTELLO_SAYS(find<QPushButton>(u"commandsLink"_s)->text(), u"Ctrl+K");
        CASTELLO_SAYS(find<QAbstractButton>(u"deployButton"_s)->toolTip(), u"F9");
        find<QPushButton>(u"commandsLink"_s)->click();
        QVERIFY(find<CommandPalette>());
    }

    void commandsThatCanBeUsedComeFirst()
    {
        command(u"file.new"_s)->trigger();
        QTRY_VERIFY(find<CanvasView>()->viewModel()->isEmpty());
        const ActionRegistry *actions = m_stage->window->actionRegistry();
        CommandModel model(actions);
        QVERIFY(model.actionAt(model.index(0))->isEnabled());
        model.setFindables(findablesOf(&workspace(), find<Workbench>(), *actions, &model));
        model.search(u"small"_s);
        model.actionAt(model.index(0))->trigger();
        QCOMPARE(machinesOf(workspace().session.castle()).size(), 5);
        model.setFindables(findablesOf(&workspace(), find<Workbench>(), *actions, &model));
        model.search(u"longhorn"_s);
        QCOMPARE(model.index(0).data(), u"Add: Longhorn"_s);
    }

    void longhornIsDegradedWithAMachineOfItsReplicas()
    {
        WorldView view;
        view.world.gitOps.emplace().kustomizations = {{u"infra-longhorn"_s, true, {}}};
        view.ownership.ours.insert(machinesOf(workspace().session.castle()).first().id, {});
        workspace().live.publish({view}); // the watch begins, of this castle
        const HealthNews first = test::madeUpNews(1);
        test::playNews(&workspace(), first);
        test::playNews(&workspace(), test::failureOf(first, u"machine/worker-1"_s));
        QCOMPARE(workspace().live.stateOfService(u"components.longhorn"_s), ItemState::Degraded);
    }

    void theLabsTimesAreMarked()
    {
        test::playNews(&workspace(), test::madeUpNews(1));
        CASTELLO_SAYS(workspace().monitor.timeText(QDateTime::currentDateTime()), u"(lab time)");
        QCOMPARE(workspace().monitor.events()->headerData(0, Qt::Horizontal, Qt::DisplayRole),
            u"Lab time"_s);
    }

    void theKeyboardBeginsADrillAtItsKind()
    {
        m_stage->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        test::playNews(&workspace(), test::madeUpNews(1));
        find<Workbench>()->goTo(u"drills"_s);
        for (const QString &name :
            {u"drillKind"_s, u"drillTarget"_s, u"drillStart"_s, u"drillReport"_s}) {
            QCOMPARE(QApplication::focusWidget()->objectName(), name);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        }
    }

    void theKeyboardReachesWhatActsAndWhatIsAdvanced()
    {
        m_stage->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        test::playNews(&workspace(), test::madeUpNews(1));
        workspace().selection.select(u"groups.worker.machines.worker-1"_s);
        find<Workbench>()->goTo(u"inspector"_s);
        QStringList reached;
        for (const char *tab : {"Settings", "Live"}) {
            test::clickTab(m_stage->window.get(), "inspectorPagesTabs", tab);
            find(u"inspectorPagesTabs"_s)->setFocus();
            while (find(u"inspector"_s)->isAncestorOf(QApplication::focusWidget())
                && reached.size() < 100) {
                reached.append(QApplication::focusWidget()->objectName());
                QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            }
        }
        for (const QString &name :
            {u"now.cluster.log"_s, u"now.drill.crash"_s, u"inspectorAdvanced"_s}) {
            QVERIFY2(reached.contains(name), qPrintable(reached.join(u' ')));
        }
    }

    void aLongQuestionIsShownWhole()
    {
        const QString text
            = u"Restore wiki/data to the backup of 31 Dec 2026 14:51:10, in the simulated lab?"_s;
        for (qsizetype size = 40; size <= text.size(); size += 2) {
            QMessageBox *box = makeQuestion(m_stage->window.get(), {}, text.first(size), u"Why."_s);
            box->show();
            const auto *label = box->findChild<QLabel *>(u"qt_msgbox_label"_s);
            QVERIFY(label->wordWrap() || label->width() >= label->sizeHint().width());
            box->close();
        }
    }

    void aLongFixWrapsInItsButton()
    {
        Diagnostic finding;
        finding.fix = DocumentChange {u"Set the machine count of control planes to three"_s, {}};
        const FindingCard card(finding, nullptr);
        const auto *button = card.findChild<QPushButton *>();
        QCOMPARE_GT(button->heightForWidth(150), button->heightForWidth(1000));
    }

    void theSampleCommandOpensTheFirstExample()
    {
        command(u"file.newFromSample"_s)->trigger();
        QCOMPARE(workspace().session.castle().name, kFirstExample);
    }
};

QTEST_MAIN(TestSmallComforts)

} // namespace tst_smallcomforts

#include "tst_smallcomforts.moc"
