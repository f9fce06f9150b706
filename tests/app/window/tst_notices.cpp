// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What the messages of the window say and lead to, whatever page is in front.
#include "app/panels/canvas/canvasview.h"
#include "app/widgets/messagearea.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/workbench.h"
#include "backends/run/journal.h"
#include "model/edit/gestures.h"
#include "tests/support/labend.h"
#include "tests/support/panels.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"
#include "tests/support/windowstage.h"

#include <QAccessible>
#include <QClipboard>
#include <QLabel>
#include <QPushButton>
#include <QStatusBar>
#include <QTest>

#include <optional>

namespace tst_notices {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// What has this name for screen readers; null when nothing has.
QAccessibleInterface *below(QAccessibleInterface *parent, const QString &name)
{
    if (parent == nullptr || parent->text(QAccessible::Name) == name) {
        return parent;
    }
    for (int i = 0; i < parent->childCount(); ++i) {
        if (QAccessibleInterface *found = below(parent->child(i), name)) {
            return found;
        }
    }
    return nullptr;
}

} // namespace

class TestNotices : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();
    void aRunThatFailedWithoutAFailedStepSaysWhy();
    void aRunThatFailedInManyStepsSaysItInOneSentence();
    void aRemedyIsAButton();
    void theWelcomePageDoesNotCountProblems();
    void theWelcomePageSaysHowToGoBackToTheCastle();
    void aMessageThatCannotBeFollowedSaysWhy();
    void onlyAnOccupiedLabIsOfferedToBeReset();
    void aRefusedKeySaysWhyUntilTheNextChange();
    void messagesOfACastleLeaveWithIt();
    void aRunThatDidNotEndAtTheProvidersIsResumedThere();
    void theSamplesBannerStaysWithTheSample();
    void aMessageMovesAndCoversNothing_data();
    void aMessageMovesAndCoversNothing();
    void showingTheRunLeadsToTheCastle();
    void tellsWhenACastlesTimeIsOver();

private:
    [[nodiscard]] QString said(const QString &message) const;
    void click(const QString &button);

    std::optional<test::WindowStage> m_stage;
};

void TestNotices::initTestCase()
{
    applyStyle(*qobject_cast<QApplication *>(QCoreApplication::instance()));
}

void TestNotices::init()
{
    m_stage.emplace();
    m_stage->window->openSample();
}

void TestNotices::cleanup()
{
    m_stage->window.reset();
    test::endLab();
    m_stage.reset();
}

QString TestNotices::said(const QString &message) const
{
    QStringList texts;
    const auto *bar = m_stage->window->findChild<QWidget *>(message);
    for (const QLabel *label : bar ? bar->findChildren<QLabel *>() : QList<QLabel *>()) {
        texts.append(label->text());
    }
    return texts.join(u'\n');
}

void TestNotices::click(const QString &name)
{
    const auto find = [&]() -> QPushButton * { // not that of a message which is leaving
        for (QPushButton *button : m_stage->window->findChildren<QPushButton *>(name)) {
            if (button->isVisible() && button->isEnabled()) {
                return button;
            }
        }
        return nullptr;
    };
    QTRY_VERIFY2(find() != nullptr, qPrintable(name));
    QTest::mouseClick(find(), Qt::LeftButton);
}

void TestNotices::aRemedyIsAButton()
{
    const auto failWith = [this](Suggestion kind) {
        const SuggestedCommand command {kind, {u"a.castle.yaml"_s, u"cloud"_s}};
        Q_EMIT m_stage->window->workspace()->run.failed(
            failureWithRemedy(ErrorCode::Conflict, u"etcd is down"_s, {u"Run"_s, command}).error());
        click(u"remedy"_s);
    };
    failWith(Suggestion::Recover);
    QCOMPARE(
        QGuiApplication::clipboard()->text(), u"castello recover a.castle.yaml --provider cloud"_s);
    failWith(Suggestion::Health);
    QTRY_VERIFY(!m_stage->window->findChild<QWidget *>(u"health"_s)->visibleRegion().isEmpty());
}

void TestNotices::aRunThatFailedWithoutAFailedStepSaysWhy()
{
    RunReport report;
    report.plan.castleName = u"tazlab"_s;
    report.summary = u"The world has changed."_s;
    report.remedy = u"Look at the new plan."_s;
    Q_EMIT m_stage->window->workspace()->run.runEnded(report);
    QVERIFY2(said(u"runOutcome"_s).contains("The world has changed. Look at the new plan."_L1),
        qPrintable(said(u"runOutcome"_s)));
}

void TestNotices::aRunThatFailedInManyStepsSaysItInOneSentence()
{
    RunReport report;
    report.plan.castleName = u"tazlab"_s;
    report.outcome.rootFailures.append({u"step"_s, Error {}});
    report.summary = u"One step said this.\nAnother one said that."_s;
    Q_EMIT m_stage->window->workspace()->run.runEnded(report);
    QVERIFY(said(u"runOutcome"_s).contains("Deploying tazlab failed."_L1));
    QVERIFY(!said(u"runOutcome"_s).contains("Another one"_L1));
}

void TestNotices::theWelcomePageDoesNotCountProblems()
{
    auto *problems = m_stage->window->findChild<QWidget *>(u"problemCount"_s);
    QVERIFY(problems->isVisible());
    m_stage->window->showWelcome();
    QVERIFY(!problems->isVisible());
    click(u"backButton"_s);
    QVERIFY(problems->isVisible());
}

void TestNotices::theWelcomePageSaysHowToGoBackToTheCastle()
{
    const QAction *deploy = m_stage->window->actionRegistry()->action(u"run.deploy"_s);
    m_stage->window->showWelcome();
    QCOMPARE(obstacle(deploy), u"Leave the welcome page first"_s);
    click(u"backButton"_s);
    m_stage->window->actionRegistry()->action(u"file.close"_s)->trigger();
    QTRY_COMPARE(obstacle(deploy), u"Open a castle first"_s);
}

void TestNotices::aMessageThatCannotBeFollowedSaysWhy()
{
    DocumentSession &session = m_stage->window->workspace()->session;
    session.replaceText(session.text() + "groups: twice\n");
    click(u"rehearseNow"_s);
    QVERIFY(!m_stage->window->workspace()->run.isBusy());
    QVERIFY(!said(u"refusedCommand"_s).isEmpty());
}

void TestNotices::onlyAnOccupiedLabIsOfferedToBeReset()
{
    RunController &run = m_stage->window->workspace()->run;
    const auto offersReset
        = [this] { return m_stage->window->findChild<QPushButton *>(u"resetTheLab"_s) != nullptr; };
    Q_EMIT run.failed({ErrorCode::Occupied, u"the address is taken"_s, {}, {}});
    QVERIFY(said(u"runOutcome"_s).contains("The lab still holds another rehearsal"_L1));
    QVERIFY(offersReset());
    Q_EMIT run.failed({ErrorCode::Conflict, u"tazlab is protected"_s, {}, {}});
    QVERIFY(said(u"runOutcome"_s).contains("protected"_L1));
    QTRY_VERIFY(!offersReset());
}

void TestNotices::aRefusedKeySaysWhyUntilTheNextChange()
{
    Workspace *workspace = m_stage->window->workspace();
    CanvasKeys *keys = m_stage->window->findChild<Workbench *>()->canvas()->viewModel()->keys();
    const Castle &castle = workspace->session.castle();
    workspace->session.attempt(setGroupCount(castle, u"groups.controlplane"_s, 0));
    workspace->selection.select(u"groups.controlplane"_s);
    keys->stepCurrent(-1);
    QVERIFY(!said(u"refusedChange"_s).isEmpty());
    keys->stepCurrent(1);
    QVERIFY(said(u"refusedChange"_s).isEmpty());
}

void TestNotices::messagesOfACastleLeaveWithIt()
{
    Q_EMIT m_stage->window->workspace()->run.runEnded(RunReport());
    QVERIFY(m_stage->window->findChild<QWidget *>(u"runOutcome"_s));
    m_stage->window->openSample();
    QVERIFY(!m_stage->window->findChild<QWidget *>(u"runOutcome"_s));
}

void TestNotices::aRunThatDidNotEndAtTheProvidersIsResumedThere()
{
    const QByteArray text = test::sampleCastleText().replace(
        "name: tazlab", "name: tazlab\n  id: 0b9de0a8-6f0a-4b5e-9a53-0f6c3b1f7a11");
    const auto castle = CastleDocument::fromText(text).castle();
    const SystemClock clock;
    auto journal = Journal::open(journalFolderAt(*castle, Place::Providers), &clock);
    QVERIFY(journal && (*journal)->beginRun({}));
    const RunController &run = m_stage->window->workspace()->run;
    QVERIFY(run.access().place() == Place::Lab && !m_stage->open(text).isEmpty());
    QVERIFY(said(u"unfinishedRun"_s).contains("Another window or a terminal"_L1));
    journal->reset();
    QTRY_VERIFY(said(u"unfinishedRun"_s).contains("on its real providers"_L1));
    click(u"resumeNow"_s);
    QVERIFY(run.access().place() == Place::Providers);
}

void TestNotices::aMessageMovesAndCoversNothing_data()
{
    QTest::addColumn<QSize>("size");
    QTest::newRow("a usual window") << QSize(1440, 900);
    QTest::newRow("a small window") << QSize(1024, 700);
}

void TestNotices::aMessageMovesAndCoversNothing()
{
    QFETCH(QSize, size);
    MainWindow *window = m_stage->window.get();
    window->resize(size);
    QVERIFY(test::waitForPanels(window));
    auto *messages = window->findChild<MessageArea *>();
    messages->dismiss(u"sampleBanner"_s);
    CanvasView *canvas = window->findChild<Workbench *>()->canvas();
    canvas->viewModel()->zoomToFit();
    QTRY_COMPARE(messages->height(), 0);
    const QRect before = canvas->geometry();
    const QPointF pan = canvas->viewModel()->viewport()->pan();

    messages->post({u"test"_s,
        Message::Kind::Success,
        u"tazlab is deployed: 6 machines and their cluster are ready."_s,
        {{u"testAction"_s, u"Show the run"_s, [] { }}}});
    const auto *bar = window->findChild<QWidget *>(u"test"_s);
    QTRY_VERIFY(!bar->visibleRegion().isEmpty());
    QCOMPARE(canvas->geometry(), before);
    QCOMPARE(canvas->viewModel()->viewport()->pan(), pan);
    const QRect taken(canvas->mapFromGlobal(bar->mapToGlobal(QPoint())), bar->size());
    QVERIFY(canvas->rect().contains(taken));
    const QAccessibleInterface *zoomBar
        = below(QAccessible::queryAccessibleInterface(canvas), u"Zoom"_s);
    QVERIFY(zoomBar != nullptr);
    QVERIFY(!zoomBar->rect().isEmpty());
    QVERIFY(!zoomBar->rect().intersects({bar->mapToGlobal(QPoint()), bar->size()}));
    if (const QString folder = qEnvironmentVariable("CASTELLO_PICTURES"); !folder.isEmpty()) {
        QVERIFY(window->grab().save(folder + u"/message-%1.png"_s.arg(size.width())));
    }
    const QPointF lowest
        = canvas->viewModel()->viewport()->toView(canvas->viewModel()->bounds().bottomRight());
    QVERIFY2(
        lowest.y() <= taken.top(), qPrintable(u"%1 below %2"_s.arg(lowest.y()).arg(taken.top())));
}

void TestNotices::theSamplesBannerStaysWithTheSample()
{
    QVERIFY(!said(u"sampleBanner"_s).isEmpty());
    m_stage->window->showWelcome();
    QVERIFY(said(u"sampleBanner"_s).isEmpty());
}

void TestNotices::showingTheRunLeadsToTheCastle()
{
    RunReport report;
    report.kind = RunReport::Kind::Cancelled;
    Q_EMIT m_stage->window->workspace()->run.runEnded(report);
    m_stage->window->showWelcome();
    click(u"showRun"_s);
    QVERIFY(m_stage->window->findChild<Workbench *>()->isVisible());
    QVERIFY(!m_stage->window->findChild<QWidget *>(u"run"_s)->visibleRegion().isEmpty());
}

void TestNotices::tellsWhenACastlesTimeIsOver()
{
    Workspace &workspace = *m_stage->window->workspace();
    workspace.monitor.poller().refresh(); // the first look finds nothing, and comes when it likes
    QTRY_VERIFY(!workspace.run.isBusy() && !workspace.monitor.poller().isReading());
    const auto bornBefore = [&](std::chrono::minutes age) {
        WorldView view;
        view.bornAt = QDateTime::currentDateTimeUtc().addDuration(-age);
        workspace.live.publish({view});
    };
    QVERIFY(workspace.session.change({u"lifetime"_s, {{u"metadata.lifetime"_s, u"12h"_s}}}));
    bornBefore(60min);
    QVERIFY(said(u"lifetime"_s).isEmpty());
    bornBefore(11h + 45min);
    QVERIFY2(said(u"lifetime"_s).contains("tazlab expires on"_L1), qPrintable(said(u"lifetime"_s)));
    bornBefore(13h);
    QVERIFY(said(u"lifetime"_s).contains("expired on"_L1));
    click(u"prolongLife"_s);
    QCOMPARE(workspace.session.castle().lifetime->toString(), u"1d"_s);
    QTRY_VERIFY(said(u"lifetime"_s).isEmpty());
    workspace.session.undoStack()->undo();
    QVERIFY(said(u"lifetime"_s).contains("expired on"_L1));
    workspace.live.publish({}); // destroyed
    QTRY_VERIFY(said(u"lifetime"_s).isEmpty());
}

QTEST_MAIN(TestNotices)

} // namespace tst_notices

#include "tst_notices.moc"
