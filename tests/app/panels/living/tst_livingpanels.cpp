// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Health, Events, Logs and Usage with news that are made up; tst_livingwindow has them with a lab.
#include "app/panels/living/eventspanel.h"
#include "app/panels/living/healthpanel.h"
#include "app/panels/living/livingtable.h"
#include "app/panels/living/logspanel.h"
#include "app/panels/living/logview.h"
#include "app/panels/living/rootcauseview.h"
#include "app/panels/living/usagechart.h"
#include "app/panels/living/usagepanel.h"
#include "tests/support/madeupnews.h"
#include "tests/support/platform.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"
#include "tests/support/timeouts.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRandomGenerator>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace tst_livingpanels {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

QStringList columnOf(const QWidget &panel, int column)
{
    const QAbstractItemModel *rows = panel.findChild<LivingTable *>()->model();
    QStringList texts;
    for (int row = 0; row < rows->rowCount(); ++row) {
        texts.append(rows->index(row, column).data().toString());
    }
    return texts;
}

QStringList numberedLines(int from, int count)
{
    QStringList lines;
    for (int number = from; number < from + count; ++number) {
        lines.append(u"line %1"_s.arg(number));
    }
    return lines;
}

} // namespace

class TestLivingPanels : public QObject
{
    Q_OBJECT
    QTemporaryDir m_home;
    std::unique_ptr<Workspace> m_workspace;
    HealthNews m_first = madeUpNews(3);

private Q_SLOTS:
    void init()
    {
        test::useCastelloHome(m_home.path());
        m_workspace = std::make_unique<Workspace>();
        m_workspace->session.start(sampleCastleText());
    }

    void cleanup() { m_workspace.reset(); }

    void healthPutsTheWorstFirstAndExplainsIt()
    {
        const HealthPanel panel(m_workspace.get());
        CASTELLO_SAYS(
            panel.findChild<QLabel *>(u"emptyTitle"_s)->text(), u"This castle is not deployed");
        playNews(m_workspace.get(), m_first);
        QCOMPARE(columnOf(panel, 0).first(), u"worker-1"_s);
        playNews(m_workspace.get(), failureOf(m_first, u"deployment/blog/blog"_s));
        QCOMPARE(columnOf(panel, 0).first(), u"blog/blog"_s);
        QCOMPARE(columnOf(panel, HealthModel::AgeColumn).first(), u"2 h 0 min"_s);
        for (const char *words :
            {"cause: It broke.", "It does not respond.", "Remedy: Mend it.", "<b>bold</b>"}) {
            CASTELLO_SAYS(panel.findChild<RowDetails *>()->toPlainText(), QLatin1StringView(words));
        }
        panel.findChild<QLineEdit *>()->setText(u"FAILED"_s);
        QCOMPARE(columnOf(panel, 0), QStringList {u"blog/blog"_s});
    }

    void aFailedHostOffersOneMenuForItsMachines()
    {
        QAction reschedule;
        reschedule.setObjectName(u"cluster.outOfService"_s);
        QString subject;
        connect(&reschedule, &QAction::triggered, this, [&] {
            subject = m_workspace->monitor.subject().value().name;
        });
        RootCauseView view(&m_workspace->monitor);
        view.setRemedies([&reschedule](const HealthItem &item) {
            return item.kind == HealthKind::Machine ? QList {&reschedule} : QList<QAction *>();
        });
        view.show();
        HealthNews news = m_first;
        news.changes.changed.append({.kind = HealthKind::Host,
            .name = u"home/pve"_s,
            .items = {u"providers.home.hosts.pve"_s},
            .consequence = u"Down: <i>all</i>. Nothing responds."_s});
        for (HealthItem &item : news.changes.changed) {
            item.state = item.kind <= HealthKind::Machine ? HealthState::Failed : item.state;
        }
        playNews(m_workspace.get(), news);

        QMenu *menu = view.findChild<QPushButton *>(u"reschedule.host/home/pve"_s)->menu();
        QCOMPARE(menu->actions().size(), 3);
        const QAction *last = menu->actions().last();
        menu->actions().last()->trigger();
        QCOMPARE(last->text(), u"Reschedule the pods of %1…"_s.arg(subject));
        QVERIFY(std::ranges::contains(view.findChildren<QLabel *>(),
            u"<b>Down:</b> &lt;i&gt;all&lt;/i&gt;."_s,
            &QLabel::text));
    }

    void theSubjectIsWhatWasChosenLast()
    {
        const HealthPanel panel(m_workspace.get());
        auto *table = panel.findChild<LivingTable *>();
        const auto subject
            = [this] { return m_workspace->monitor.subject().value_or(HealthItem()).name; };
        playNews(m_workspace.get(), m_first);
        m_workspace->selection.select(u"groups.worker.machines.worker-3"_s);
        QCOMPARE(subject(), u"worker-3"_s);
        QCOMPARE(table->currentIndex().data().toString(), u"worker-3"_s);
        QTest::keyClick(table, Qt::Key_Down);
        QTest::keyClick(table, Qt::Key_Return);
        QCOMPARE(m_workspace->selection.current(), u"groups.worker.machines.worker-1"_s);
        QCOMPARE(subject(), u"worker-1/service0"_s);
        m_workspace->selection.select(u"groups.worker.machines.worker-1"_s); // once more
        QCOMPARE(subject(), u"worker-1"_s);
        m_workspace->monitor.setSubject(u"service/worker-1/service0"_s);
        // Its neighbour must not take its place: the next command would go there.
        playNews(m_workspace.get(), {m_first.report, {}, {{}, {u"service/worker-1/service0"_s}}});
        QCOMPARE(subject(), QString());
        m_workspace->selection.select(u"groups.worker"_s);
        QCOMPARE(subject(), QString());
    }

    void aRefusedPasswordIsNotSentAgain()
    {
        const QSignalSpy looks(&m_workspace->monitor.poller(), &WorldPoller::looked);
        QTRY_VERIFY(!looks.isEmpty() && !m_workspace->run.isBusy()
            && !m_workspace->monitor.poller().isReading());
        playNews(m_workspace.get(), m_first);
        playNews(m_workspace.get(),
            {.report = m_first.report, .haveVmsChanged = true, .isRefused = true});
        QVERIFY(!m_workspace->monitor.poller().isReading());
        const auto before = looks.size();
        for (int change = 0; change < 2; ++change) { // the second one while it looks at the first
            playNews(m_workspace.get(), {.report = m_first.report, .haveVmsChanged = true});
        }
        QTRY_COMPARE_GE(looks.size(), before + 2);
    }

    void aCastleWithErrorsIsNotCalledUndeployed()
    {
        m_workspace->session.start(
            sampleCastleText().replace("name: tazlab", "name: other").replace("v1.36.2", "1.36"));
        QTRY_VERIFY(m_workspace->monitor.summary().contains(u"has errors"));
        const QSignalSpy looks(&m_workspace->monitor.poller(), &WorldPoller::looked);
        m_workspace->session.replaceText(sampleCastleText().replace("name: tazlab", "name: other"));
        QTRY_VERIFY(
            !looks.isEmpty() && m_workspace->monitor.summary().contains(u"is not deployed"));
    }

    void theModelsFollowAnyChanges()
    {
        HealthModel health;
        EventsModel events;
        const QAbstractItemModelTester healthTester(&health);
        const QAbstractItemModelTester eventsTester(&events);
        QMap<QString, HealthState> states;
        QMap<QString, QDateTime> times;
        QRandomGenerator random(1);
        for (int step = 0; step < 300; ++step) {
            HealthItem item {HealthKind::Machine, QString::number(random.bounded(12))};
            item.state = HealthState(random.bounded(6));
            const bool goes = random.bounded(4) == 0;
            health.apply(goes ? HealthChanges {{}, {item.id()}} : HealthChanges {{item}, {}}, {});
            goes ? void(states.remove(item.id())) : void(states.insert(item.id(), item.state));
            QCOMPARE(health.rowCount(), states.size());
            QCOMPARE(health.attentionCount(), std::ranges::count_if(states, [](HealthState it) {
                return it > HealthState::Progressing;
            }));
            for (const auto &[id, state] : states.asKeyValueRange()) {
                QCOMPARE(health.items().at(health.rowOf(id)).id(), id);
                QVERIFY(health.worstState() >= state);
            }
            times[item.name] = QDateTime::fromSecsSinceEpoch(random.bounded(1000));
            events.add({{item.name, times[item.name]}});
            QCOMPARE(events.rowCount(), times.size());
            for (int row = 0; row < events.rowCount(); ++row) {
                QCOMPARE(events.at(row).time, times[events.at(row).id]);
                QVERIFY(events.at(std::max(row - 1, 0)).time >= events.at(row).time);
            }
        }
    }

    void eventsFollowTheSelection()
    {
        playNews(m_workspace.get(), m_first);
        const EventsPanel panel(m_workspace.get());
        QCOMPARE(columnOf(panel, EventsModel::SubjectColumn).first(), u"worker-3"_s);
        m_workspace->selection.select(u"groups.worker.machines.worker-2"_s);
        QCOMPARE(columnOf(panel, EventsModel::SubjectColumn), QStringList(10, u"worker-2"_s));
        panel.findChild<QCheckBox *>(u"eventsWarnings"_s)->click();
        QCOMPARE(columnOf(panel, 0).size(), 1);
        panel.findChild<QCheckBox *>(u"onlySelected"_s)->click();
        QCOMPARE(columnOf(panel, 0).size(), 3);
        panel.findChild<QLineEdit *>()->setText(u"worker-1"_s);
        QCOMPARE(columnOf(panel, 0).size(), 1);
    }

    void usageIsSortedAndReadBackInTime()
    {
        playNews(m_workspace.get(), m_first);
        UsagePanel panel(m_workspace.get());
        panel.show();
        panel.findChild<QComboBox *>(u"usageOrder"_s)->setCurrentIndex(1);
        QCOMPARE(columnOf(panel, 1), (QStringList {u"588m"_s, u"488m"_s, u"388m"_s}));
        auto *chart = panel.findChild<UsageChart *>();
        CASTELLO_SAYS(chart->accessibleDescription(), u"CPU 388m");
        QTest::keyClick(chart, Qt::Key_Home);
        QTest::keyClick(chart, Qt::Key_Right);
        playNews(m_workspace.get(), {.report = m_first.report, .usage = m_first.usage});
        CASTELLO_SAYS(chart->accessibleDescription(), u"CPU 101m");
        playNews(m_workspace.get(),
            {.report = {m_first.report.time.addSecs(3600)}, .usage = m_first.usage});
        QCOMPARE(columnOf(panel, 1).first(), u"not measured"_s);
    }

    void logsAreThoseOfTheSelection()
    {
        // The first read finds no cluster, which would clear the health that is played here.
        QVERIFY(QSignalSpy(&m_workspace->monitor.poller(), &WorldPoller::looked).wait());
        QTRY_VERIFY(!m_workspace->monitor.poller().isReading());
        playNews(m_workspace.get(), m_first);
        LogsPanel panel(m_workspace.get());
        panel.show();
        const auto *choice = panel.findChild<QComboBox *>();
        QCOMPARE(choice->count(), 31);
        m_workspace->selection.select(u"groups.worker.machines.worker-2"_s);
        QCOMPARE(choice->count(), 10);
        QCOMPARE(choice->currentText(), u"worker-2 (kernel log)"_s);
        const auto *state = panel.findChild<QLabel *>(u"logState"_s);
        QTRY_VERIFY(state->text().contains(u"the simulated lab is not running"));
        m_workspace->selection.select(u"networks.lan"_s);
        CASTELLO_SAYS(state->text(), u"has no log");
    }

    /// A panel that has just been opened is lower than one line, and its scroll bar moves.
    void anEmptyLogDoesNotPause()
    {
        LogView view;
        view.verticalScrollBar()->setRange(0, 1);
        view.verticalScrollBar()->setValue(0);
        QVERIFY(!view.isPaused());
    }

    void aLogWaitsForItsReader()
    {
        LogView view;
        view.show();
        view.add(numberedLines(0, 500));
        QTRY_COMPARE(view.blockCount(), 500);
        QScrollBar *bar = view.verticalScrollBar();
        view.resize(300, 100);
        QCOMPARE(bar->value(), bar->maximum());
        QVERIFY(!view.isPaused());
        QTest::keyClick(&view, Qt::Key_Home, Qt::ControlModifier);
        view.add(numberedLines(500, 20));
        view.flush();
        QCOMPARE(std::pair(view.blockCount(), view.waitingLines()), std::pair(500, qint64(20)));
        view.setPaused(false);
        QCOMPARE(view.toPlainText(), numberedLines(0, 520).join(u'\n'));
        QCOMPARE(bar->value(), bar->maximum());
        view.setFilter(u"LINE 51"_s);
        view.flush();
        view.add(numberedLines(5099, 2));
        view.flush();
        QCOMPARE(view.blockCount(), 12);
    }

    void aLogKeepsItsEnd()
    {
        LogView view;
        view.add(numberedLines(0, LogView::kMostLines + 5));
        view.flush();
        view.add({u"<b>last</b>"_s});
        view.flush();
        QCOMPARE(view.toPlainText(), view.keptText());
        QVERIFY(
            view.keptText().startsWith(u"line 6\n") && view.keptText().endsWith(u"<b>last</b>"));
        view.add(QStringList(2000, QString(16'000, u'x')));
        QCOMPARE_LE(view.keptText().size(), LogView::kMostCharacters + 2000);
    }
};

QTEST_MAIN(TestLivingPanels)

} // namespace tst_livingpanels

#include "tst_livingpanels.moc"
