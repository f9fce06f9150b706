// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/canvasview.h"
#include "app/widgets/codeview.h"
#include "app/widgets/style/appstyle.h"
#include "tests/support/labend.h"
#include "tests/support/panels.h"
#include "tests/support/sample.h"
#include "tests/support/windowstage.h"

#include <QApplication>
#include <QCoreApplication>
#include <QDockWidget>
#include <QMainWindow>
#include <QObject>
#include <QPushButton>
#include <QSplitter>
#include <QTest>
#include <QWidget>

namespace tst_workbench {

using namespace castello;
using namespace Qt::StringLiterals;

using Mode = Workbench::Mode;

/// The modes and their panels: when they are created, where they stand, and what is remembered.
class TestWorkbench : public QObject
{
    Q_OBJECT

    std::optional<test::WindowStage> m_stage;

    template <class T = QWidget>
    [[nodiscard]] T *find(const char *name) const
    {
        return m_stage->window->findChild<T *>(QLatin1StringView(name));
    }
    [[nodiscard]] Workbench *workbench() const { return find<Workbench>("workbench"); }
    void trigger(const char *id) const
    {
        m_stage->window->actionRegistry()->action(QLatin1StringView(id))->trigger();
    }
    [[nodiscard]] QString shownPanels() const
    {
        QStringList ids = Workbench::panelIds();
        ids.removeIf([this](const QString &id) { return !workbench()->isShown(id); });
        return ids.join(u' ');
    }

private Q_SLOTS:
    void initTestCase() { applyStyle(*qApp); }
    void init()
    {
        m_stage.emplace();
        QVERIFY(!m_stage->open(test::sampleCastleText()).isEmpty());
    }
    void cleanup() { m_stage.reset(); }

    void eachModeHasItsPanels()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        QCOMPARE(shownPanels(), u"palette inspector"_s);
        QVERIFY(!find("destroyButton")->isVisible());
        QTest::mouseClick(find("mode.code"), Qt::LeftButton);
        QCOMPARE(shownPanels(), u"preview text"_s);
        QVERIFY(!workbench()->canvas()->isVisible());
        QTest::keyClick(m_stage->window.get(), Qt::Key_4, Qt::ControlModifier);
        QCOMPARE(shownPanels(), u"health logs"_s);
        QVERIFY(
            find<QPushButton>("mode.operate")->isChecked() && find("destroyButton")->isVisible());
        QTest::mouseClick(find("maximiseMonitors"), Qt::LeftButton);
        QTRY_COMPARE(find("monitors")->height(), workbench()->height());
        trigger("go.canvas");
        QVERIFY(workbench()->canvas()->isVisible());
        QCOMPARE(workbench()->mode(), Mode::Operate);
    }

    void theCanvasAndTheCodeHaveRoom()
    {
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        QCOMPARE(m_stage->window->size(), QSize(1440, 900));
        QCOMPARE_GE(
            2 * workbench()->canvas()->width() * workbench()->canvas()->height(), 1440 * 900);
        m_stage->window->workspace()->selection.select(u"groups.worker"_s);
        workbench()->setMode(Mode::Code);
        const auto *code = find<CodeView>("previewText");
        QTRY_VERIFY(code->isVisible() && code->blockCount() > 30);
        QCOMPARE_GE(
            code->viewport()->height() / qobject_cast<const CodeView *>(code)->rowHeight(), 30);
    }

    void aNarrowWindowStartsWithTheRail()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        QVERIFY(!find("rail")->isVisible());
        m_stage->window->resize(1366, 768);
        QTRY_COMPARE(shownPanels(), u"inspector"_s);
        QCOMPARE_GT(workbench()->canvas()->width(), 950);

        QTest::mouseClick(find("rail.note"), Qt::LeftButton);
        QCOMPARE(shownPanels(), u"palette inspector"_s);
        QVERIFY(!find("rail")->isVisible());
        QVERIFY(find("paletteTile.note")->hasFocus());
        QVERIFY(!find("paletteTile.note")->visibleRegion().isEmpty());

        QTest::mouseClick(find("closeSidebar"), Qt::LeftButton);
        m_stage->window->resize(1920, 1080); // the user's choice counts at every width
        QVERIFY(m_stage->restart());
        QCOMPARE(shownPanels(), u"inspector"_s);
    }

    void theRailWorksByKeyboard()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        trigger("view.palette");
        trigger("go.canvas");
        trigger("go.next");
        QVERIFY(find("rail.find")->hasFocus());
        QTest::keyClick(find("rail.find"), Qt::Key_Return);
        QVERIFY(find("paletteSearch")->hasFocus());
    }

    void aFittedDiagramGrowsWithTheWindow()
    {
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        m_stage->window->resize(1000, 700);
        m_stage->window->workspace()->selection.select(u"groups.worker"_s);
        const auto *viewport = workbench()->canvas()->viewModel()->viewport();
        const double zoom = viewport->zoom();
        m_stage->window->resize(1920, 1080);
        QTRY_COMPARE_GT(viewport->zoom(), zoom);
    }

    void tabGoesToNothingThatIsBehind()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        QStringList reached;
        const QObject listener;
        connect(qApp, &QApplication::focusChanged, &listener, [&](QWidget *, const QWidget *now) {
            reached << (now != nullptr && now->isVisible() ? now->objectName() : u"hidden"_s);
        });
        for (const Mode mode : {Mode::Design, Mode::Setup}) {
            workbench()->setMode(mode);
            for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Backtab}) {
                find("problemCount")->setFocus();
                reached.clear();
                for (int pressed = 0; pressed < 300 && !reached.contains(u"problemCount");
                    ++pressed) {
                    QTest::keyClick(m_stage->window->focusWidget(), key);
                }
                QVERIFY(reached.contains(u"problemCount") && !reached.contains(u"hidden"));
                QVERIFY2(reached.contains(mode == Mode::Design ? u"openSetup" : u"setupCheck"),
                    qPrintable(reached.join(u' ')));
            }
        }
    }

    void panelsComeBackWhereTheyWere()
    {
        trigger("view.inspector");
        trigger("go.outline");
        QVERIFY(m_stage->restart());
        QCOMPARE(shownPanels(), u"outline"_s);
    }

    void panelsKeepTheirSizes()
    {
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        QWidget *handle = qobject_cast<QSplitter *>(find("sidebar")->parent())->handle(1);
        const int before = find("sidebar")->width();
        QTest::mousePress(handle, Qt::LeftButton, {}, {2, 50});
        QTest::mouseMove(handle, {42, 50});
        QTest::mouseRelease(handle, Qt::LeftButton, {}, {2, 50});
        const int dragged = find("sidebar")->width();
        QCOMPARE_GT(dragged, before);
        for (int start = 0; start < 2; ++start) { // a start without a drag does not lose it
            QVERIFY(m_stage->restart());
            m_stage->window->resize(1440, 900);
            QTRY_COMPARE(find("sidebar")->width(), dragged);
        }
    }

    void aLayoutOfTheReleaseGetsTheNewPanels()
    {
        QMainWindow old;
        for (const char *name : {"palette", "outline", "inspector", "problems"}) {
            auto *dock = new QDockWidget(&old);
            dock->setObjectName(name);
            old.addDockWidget(Qt::RightDockWidgetArea, dock);
        }
        old.show();
        old.findChild<QWidget *>(u"inspector"_s)->hide();
        for (const int version : {1, 2}) {
            workbench()->setPanelLayout(PanelLayout::restore(old.saveState(version)));
            QCOMPARE(shownPanels(), u"palette"_s);
        }
        workbench()->setPanelLayout(PanelLayout::restore("damaged"));
        QCOMPARE(shownPanels(), u"palette inspector"_s);
    }

    void panelsComeAfterTheDrawing()
    {
        m_stage->window = std::make_unique<MainWindow>();
        m_stage->window->openSample();
        QList<std::pair<bool, bool>> seen; // the castle, its panels
        connect(workbench()->canvas(), &CanvasView::drawn, this, [&] {
            seen.append({workbench()->canvas()->viewModel()->items()->rowCount() > 6,
                find<LazyPanel>("inspector")->isMade()});
        });
        m_stage->window->show();
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        QCOMPARE(seen, (QList<std::pair<bool, bool>> {{true, false}}));
    }

    void aFoldedPanelComesWhenItIsSeen()
    {
        QTRY_VERIFY(find<LazyPanel>("inspector")->isMade());
        QVERIFY(!find<LazyPanel>("problems")->isMade());
        trigger("view.fold");
        QVERIFY(find<LazyPanel>("problems")->isMade());
        QVERIFY(!find<LazyPanel>("history")->isMade() && !find<LazyPanel>("preview")->isMade());
    }

    void aPanelThatIsWantedComesAtOnce()
    {
        trigger("castle.nextProblem");
        QVERIFY(find<LazyPanel>("problems")->isMade());
    }

    void panelsMayBeWantedBeforeTheFirstPicture()
    {
        workbench()->reveal(u"text"_s);
        QVERIFY(find("textEditor")->isVisible());
    }

    void aRunMissesNoPanel()
    {
        QVERIFY(!find<LazyPanel>("run")->isMade());
        m_stage->window->workspace()->run.deploy();
        QVERIFY(find<LazyPanel>("run")->isMade());
        QTRY_VERIFY(!m_stage->window->workspace()->run.isBusy()); // planned: the lab is there
        m_stage->window.reset();
        test::endLab();
    }

    void resetPutsEveryPanelBack()
    {
        trigger("view.inspector");
        trigger("view.palette");
        QCOMPARE(shownPanels(), QString());
        trigger("view.resetLayout");
        QCOMPARE(shownPanels(), u"palette inspector"_s);
    }

    void aSmallScreenHoldsEveryPanel()
    {
        m_stage->window->resize(1024, 700);
        for (const QString &id : Workbench::panelIds()) {
            workbench()->reveal(id);
            QCoreApplication::processEvents();
            QCOMPARE(m_stage->window->size(), QSize(1024, 700));
            for (const QWidget *area : workbench()->areas()) {
                QVERIFY2(workbench()->rect().contains(
                             {area->mapTo(workbench(), QPoint()), area->size()}),
                    qPrintable(id));
            }
        }
    }

    void bottomPanelsAreFoldedUntilTheyAreWanted()
    {
        QTRY_COMPARE(workbench()->canvas()->height(), workbench()->height());
        QTest::mouseClick(find("activityButton"), Qt::LeftButton);
        QCOMPARE(shownPanels(), u"palette inspector problems"_s);
        QTest::mouseClick(find("closeActivity"), Qt::LeftButton);
        QTRY_COMPARE(workbench()->canvas()->height(), workbench()->height());
    }
};

QTEST_MAIN(TestWorkbench)

} // namespace tst_workbench

#include "tst_workbench.moc"
