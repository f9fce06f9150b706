// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A newcomer with a mouse and a lab: from the first start to a castle of their own, and its drills.
#include "app/panels/canvas/canvasview.h"
#include "app/panels/living/livingtable.h"
#include "app/widgets/focus.h"
#include "app/widgets/style/appstyle.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "backends/run/history.h"
#include "tests/support/labend.h"
#include "tests/support/panels.h"
#include "tests/support/says.h"
#include "tests/support/timeouts.h"
#include "tests/support/windowstage.h"

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QQuickItem>
#include <QQuickWidget>

namespace tst_firstminute {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

constexpr int kLong = 120'000;
const QString kHost = u"providers.home.hosts.pve"_s;

} // namespace

class TestFirstMinute : public QObject
{
    Q_OBJECT
    std::optional<test::WindowStage> m_stage;
    int m_clicks = 0;

    template <class T = QWidget>
    [[nodiscard]] T *see(const QString &name) const
    {
        const auto found = m_stage->window->findChildren<T *>(name);
        const auto it = std::ranges::find_if(
            found, [](const T *one) { return one->isVisible() && one->isEnabled(); });
        return it == found.cend() ? nullptr : *it;
    }
    [[nodiscard]] Workspace &workspace() const { return *m_stage->window->workspace(); }
    [[nodiscard]] CanvasViewModel &canvas() const
    {
        return *m_stage->window->findChild<CanvasView *>()->viewModel();
    }
    [[nodiscard]] QQuickWidget *drawing() const
    {
        return m_stage->window->findChild<QQuickWidget *>();
    }

    void click(const QString &name)
    {
        QTRY_VERIFY2_WITH_TIMEOUT(see(name), qPrintable(name), kLong);
        QVERIFY2(see(name)->visibleRegion().contains(see(name)->rect().center()),
            qPrintable(name)); // unscrolled
        QTest::mouseClick(see(name), Qt::LeftButton);
        ++m_clicks;
    }

    void clickLive(const QString &name)
    {
        click(u"mode.design"_s);
        test::clickTab(m_stage->window.get(), "inspectorPagesTabs", "Live");
        QCoreApplication::processEvents();
        click(name);
    }
    void clickOnCanvas(const QString &name)
    {
        QTRY_VERIFY(drawing()->rootObject()->findChild<QQuickItem *>(name)->isVisible());
        (void)drawing()->grabFramebuffer(); // lays it out
        const auto *item = drawing()->rootObject()->findChild<QQuickItem *>(name);
        QTest::mouseClick(drawing(),
            Qt::LeftButton,
            {},
            item->mapToScene(item->boundingRect().center()).toPoint());
        ++m_clicks;
    }

    [[nodiscard]] QPoint pointOn(const QString &path) const
    {
        return canvas()
            .viewport()
            ->toView(canvas().items()->find(path)->area.topLeft() + QPointF(30, 8))
            .toPoint();
    }

    void awaitHealth()
    {
        QTRY_VERIFY2_WITH_TIMEOUT(!workspace().live.isRunning()
                && workspace().monitor.summary().startsWith(u"Everything"),
            qPrintable(workspace().monitor.summary()),
            kLong);
    }

    void awaitReport(const QString &words)
    {
        QTRY_VERIFY_WITH_TIMEOUT(see(u"drillReport"_s), kLong);
        const auto *report = see<RowDetails>(u"drillReport"_s);
        CASTELLO_SAYS(report->toPlainText(), words);
        CASTELLO_SAYS(report->toPlainText(), u"End of the failure drill: everything was up");
        awaitHealth();
    }

private Q_SLOTS:
    void initTestCase()
    {
        applyStyle(*qApp);
        m_stage.emplace();
        m_stage->window->begin({});
        m_stage->window->resize(1440, 900);
        QVERIFY(test::waitForPanels(m_stage->window.get()));
        workspace().access.setSpeed(60);
    }

    void cleanupTestCase()
    {
        m_stage->window.reset();
        test::endLab();
    }

    void rehearsesTheSample()
    {
        click(u"deployButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(see(u"consentGo"_s), kLong);
        CASTELLO_SAYS(see<QLabel>(u"consentSum"_s)->text(), u"8 to create.");
        CASTELLO_SAYS(test::labelsIn(see(u"consentDialog"_s)), u"Services\nFlux is installed");
        for (const QLabel *label : see(u"consentDialog"_s)->findChildren<QLabel *>()) {
            QVERIFY2(
                !label->text().contains(u"github.com") || label->text().contains(u"simulation of"),
                qPrintable(label->text()));
        }
        click(u"consentGo"_s);
        QTRY_VERIFY_WITH_TIMEOUT(see(u"runProgress"_s), kLong);
        QVERIFY(workspace().session.attempt(
            setGroupCount(workspace().session.castle(), u"groups.worker"_s, 6)));
        awaitHealth();
        QVERIFY(m_clicks <= 3);
    }

    void remembersWhatWasDeployedAndWhen()
    {
        const QString folder = workspace().access.journalFolder();
        QTRY_VERIFY_WITH_TIMEOUT(readDeployedSnapshot(folder), kLong);
        workspace().session.undoStack()->undo(); // what was edited during the run
        QVERIFY(std::ranges::contains(
            *readDeployedSnapshot(folder), workspace().session.text(), &GeneratedFile::content));
        QVERIFY(readHistory(folder).first().wallTime < QDateTime::currentDateTimeUtc());
    }

    void showsNothingOfItInANewCastle()
    {
        workspace().selection.select(u"groups.worker"_s);
        m_stage->window->actionRegistry()->action(u"file.new"_s)->trigger();
        QTRY_VERIFY(canvas().isEmpty() && canvas().viewport()->size().height() > 700);
        QVERIFY(workspace().selection.paths().isEmpty());
        QVERIFY(!see(u"runProgress"_s));
    }

    void deploysAnOwnCastleInItsPlace()
    {
        m_clicks = 2; // File, New castle
        clickOnCanvas(u"smallCluster"_s);
        for (const char *tile : {"longhorn", "flux", "repository", "ingress", "app"}) {
            click(u"paletteTile."_s + QLatin1StringView(tile));
        }
        QCOMPARE(machinesOf(workspace().session.castle()).size(), 5);
        QVERIFY(!hasErrors(workspace().session.diagnostics()));
        click(u"deployButton"_s);
        click(u"replaceRehearsal"_s);
        QTRY_VERIFY_WITH_TIMEOUT(workspace().live.isRunning(), kLong);
        awaitHealth();
        QVERIFY(m_clicks <= 12);
    }

    void offersWhatLivesBeforeWhatEdits()
    {
        workspace().selection.reveal(u"groups.worker.machines.worker-1"_s);
        const QPoint at = pointOn(u"groups.worker.machines.worker-1"_s);
        QContextMenuEvent rightClick(QContextMenuEvent::Mouse, at, drawing()->mapToGlobal(at));
        QApplication::sendEvent(m_stage->window->findChild<CanvasView *>(), &rightClick);
        QTRY_VERIFY(QApplication::activePopupWidget());
        QCOMPARE(
            QApplication::activePopupWidget()->actions().first()->objectName(), u"cluster.log"_s);
        QApplication::activePopupWidget()->close();
    }

    void survivesACrash()
    {
        workspace().monitor.poller().setActive(
            false); // as behind another window, where only the watch looks
        clickLive(u"now.drill.crash"_s);
        QTRY_VERIFY_WITH_TIMEOUT(canvas().attentionCount() > 0, kLong);
        awaitReport(
            u"etcd members: the simulated failure caused no downtime.\nMachines ready: 4 of 5 were up at the worst point"_s);
        const CanvasItemsModel *items = canvas().items();
        QTRY_COMPARE_WITH_TIMEOUT(
            items->find(workspace().selection.current())->state, ItemState::Running, kLong);
    }

    void endsADrillEarly()
    {
        const QAction *end = m_stage->window->actionRegistry()->action(u"drill.end"_s);
        QTRY_VERIFY_WITH_TIMEOUT(see(u"statusDrills"_s), kLong);
        QVERIFY(!end->isEnabled());
        clickLive(u"now.drill.crash"_s);
        QTest::mouseClick(see(u"drillEnd"_s), Qt::LeftButton);
        QVERIFY(!end->isEnabled());
        awaitReport(u"for 0 s of lab time"_s);
    }

    void survivesAFullDisk()
    {
        clickLive(u"now.drill.full-disk"_s);
        awaitReport(u"Health check: reported the simulated failure after"_s);
        workspace().selection.select(u"groups.worker.machines.worker-2"_s);
        QCOMPARE(m_stage->window->findChild<QComboBox *>(u"drillTarget"_s)->currentText(),
            u"worker-2"_s);
    }

    void showsAPowerCutAndLeadsToItsCause()
    {
        workspace().selection.reveal(kHost);
        clickLive(u"now.drill.power-cut"_s);
        QCOMPARE(canvas().property("drillText").toString(), u"Drill running: pve has no power"_s);
        QTRY_COMPARE_WITH_TIMEOUT(canvas().items()->find(kHost)->state, ItemState::Failed, kLong);
        QVERIFY(!canvas().items()->find(kHost)->capacity.first().isKnown);
        QTRY_VERIFY_WITH_TIMEOUT(
            isTrouble(canvas().items()->find(u"components.longhorn"_s)->state), kLong);
        workspace().selection.reveal(kHost);
        workspace().selection.clear();
        QTest::mouseClick(drawing(), Qt::LeftButton, {}, pointOn(kHost));
        QTRY_VERIFY(see(u"cause.host/home/pve"_s) || see(u"cause.provider/home"_s));
        CASTELLO_SAYS(test::labelsIn(see(u"health"_s)), u"other item");
        Q_EMIT canvas().drillWanted();
        awaitReport(u"etcd members: no quorum for"_s);
        awaitReport(u"Flux sync: the application was unavailable"_s);
        QCOMPARE(canvas().property("drillText").toString(), QString());
        QTRY_COMPARE(canvas().attentionCount(), 0);
        const auto *events = m_stage->window->findChild<LivingTable *>(u"drillEvents"_s);
        QVERIFY(events->model()->rowCount() > 0);
        for (int row = 0; row < events->model()->rowCount(); ++row) { // no message is cut
            const QRect needed = events->fontMetrics().boundingRect(
                {0, 0, events->columnWidth(EventsModel::MessageColumn), 0},
                Qt::TextWordWrap,
                events->model()->index(row, EventsModel::MessageColumn).data().toString());
            QCOMPARE_GE(events->rowHeight(row), needed.height());
        }
    }

    void keepsItsAddresses()
    {
        clickLive(u"now.drill.dhcp"_s);
        awaitReport(u"kept their static addresses"_s);
    }

    void recoversItsEtcd()
    {
        m_stage->window->actionRegistry()->action(u"drill.lost-etcd"_s)->trigger();
        awaitReport(u"etcd members: no quorum for"_s);
    }

    void checksForNewerVersions()
    {
        workspace().selection.select(QString());
        m_stage->window->actionRegistry()->action(u"castle.versions"_s)->trigger();
        const auto isOffered = [this] {
            return std::ranges::contains(m_stage->window->findChildren<QLabel *>(),
                u"version v1.14.19 is available"_s,
                &QLabel::text);
        };
        QTRY_VERIFY_WITH_TIMEOUT(isOffered(), kLong);
    }

    void aCancelledDestroyLeavesNoMarks()
    {
        const auto longhorn
            = [this] { return workspace().live.stateOfService(u"components.longhorn"_s); };
        click(u"destroyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(longhorn(), ItemState::Leaving, kLong);
        click(u"consentCancel"_s);
        QCOMPARE_NE(longhorn(), ItemState::Leaving);
    }

    void destroysWithoutTyping()
    {
        click(u"destroyButton"_s);
        click(u"consentGo"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            workspace().monitor.phase(), CastleMonitor::Phase::NotDeployed, kLong);
    }
};

QTEST_MAIN(TestFirstMinute)

} // namespace tst_firstminute

#include "tst_firstminute.moc"
