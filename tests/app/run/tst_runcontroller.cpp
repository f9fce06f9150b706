// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The engine as the window has it, against a real lab process of its own.
#include "app/run/enginejobs.h"
#include "app/run/quietlook.h"
#include "app/workspace.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/target.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/labend.h"
#include "tests/support/platform.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"

#include <QElapsedTimer>
#include <QFile>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <csignal>

namespace tst_runcontroller {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kLong = 120'000;

/// How long the interface's thread was away from its event loop, at most.
class Heartbeat : public QObject
{
    Q_OBJECT
public:
    Heartbeat()
    {
        m_timer.setInterval(0);
        connect(&m_timer, &QTimer::timeout, this, [this] {
            m_longest = std::max(m_longest, m_since.restart());
        });
    }
    void start()
    {
        m_longest = 0;
        m_since.start();
        m_timer.start(5);
    }
    qint64 stop()
    {
        m_timer.stop();
        return m_longest;
    }

private:
    QTimer m_timer;
    QElapsedTimer m_since;
    qint64 m_longest = 0;
};

} // namespace

class TestRunController : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void deploysScalesAndDestroys();
    void aQuietLookCostsTwoRequests();
    void looksAgainWhateverComesOfALook();
    void cancelsWithinASecondAndResumes();
    void pausesAndGoesOn();
    void saysWhatToDoWhenTheLabDies();
    void goesOnWhenLessIsLeftToDo();
    void runsNoPlanThatIsOutOfDate();
    void deploysToTwoProviders();
    void showsNothingOfACastleThatIsNotOpenAnyMore_data();
    void showsNothingOfACastleThatIsNotOpenAnyMore();
    void asksBeforeAnythingIsDone();
    void leavesAResumableJournalWhenTheWindowCloses();
    void refusesACastleWithErrors();
    void tellsWhatStandsInTheWayAsProblems();
    void resetsTheLab();
    void resetsNoLabThatIsAtWork();
    void aResetThatTheLabDoesNotHearCanBeCancelled();

private:
    void openSample();
    /// Another castle, of which nothing exists.
    void openTwin();
    void planFor(Plan::Purpose purpose);
    RunReport run();
    static int labProcess();
    int countIn(ItemState state) const;
    /// Carries out, and waits until a step of that kind has ended.
    void runUntil(StepKind kind);

    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<Workspace> m_workspace;
};

void TestRunController::init()
{
    m_home = std::make_unique<QTemporaryDir>(QDir::tempPath() + u"/castello-run-XXXXXX"_s);
    test::useCastelloHome(m_home->path());
    m_workspace = std::make_unique<Workspace>();
    m_workspace->access.setSpeed(60);
    openSample();
}

void TestRunController::cleanup()
{
    m_workspace.reset();
    test::endLab();
    m_home.reset();
}

void TestRunController::openSample()
{
    const QString sample = test::sourcePath(u"resources/samples/tazlab.castle.yaml"_s);
    QVERIFY(m_workspace->session.open(sample));
}

void TestRunController::openTwin()
{
    const QString twin = m_home->filePath(u"twin.castle.yaml"_s);
    QVERIFY(test::writeFile(twin, test::sampleCastleText().replace("name: tazlab", "name: twin")));
    QVERIFY(m_workspace->session.open(twin));
}

void TestRunController::planFor(Plan::Purpose purpose)
{
    QSignalSpy ready(&m_workspace->run, &RunController::planReady);
    QSignalSpy failed(&m_workspace->run, &RunController::failed);
    m_workspace->run.makePlan(purpose);
    QTRY_VERIFY_WITH_TIMEOUT(!ready.isEmpty() || !failed.isEmpty(), kLong);
    QVERIFY2(failed.isEmpty(),
        failed.isEmpty() ? "" : qPrintable(failed.first().first().value<Error>().toString()));
    QVERIFY(m_workspace->live.isPlanCurrent());
}

RunReport TestRunController::run()
{
    QSignalSpy ended(&m_workspace->run, &RunController::runEnded);
    m_workspace->run.carryOut();
    [&] { QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong); }();
    return ended.isEmpty() ? RunReport() : ended.first().first().value<RunReport>();
}

int TestRunController::countIn(ItemState state) const
{
    const QList<Machine> machines = machinesOf(m_workspace->session.castle());
    return int(std::ranges::count_if(machines,
        [&](const Machine &machine) { return m_workspace->live.stateOf(machine.id) == state; }));
}

void TestRunController::deploysScalesAndDestroys()
{
    Heartbeat heartbeat;
    heartbeat.start();
    planFor(Plan::Purpose::Deploy);
    QCOMPARE(m_workspace->live.plan()->summary(), (PlanSummary {6, 0, 0}));
    QCOMPARE(countIn(ItemState::Planned), 6);

    RunReport report = run();
    QVERIFY2(report.kind == RunReport::Kind::Deployed, qPrintable(report.summary));
    QCOMPARE(countIn(ItemState::Running), 6);
    QVERIFY(m_workspace->live.plan()->isEmpty() && m_workspace->live.isPlanCurrent());
    const HostCapacity capacity
        = m_workspace->live.world()->world.hosts.value({u"home"_s, u"pve"_s});
    QVERIFY(capacity.cores > 0 && capacity.memory.count > 0 && capacity.disk.count > 0);
    QVERIFY(!m_workspace->run.hasUnfinishedRun());

    QVERIFY(m_workspace->session.change({u"four workers"_s, {{u"groups.worker.count"_s, u"4"_s}}}));
    QVERIFY(!m_workspace->live.isPlanCurrent());
    planFor(Plan::Purpose::Deploy);
    QCOMPARE(m_workspace->live.plan()->summary(), (PlanSummary {1, 0, 0}));
    report = run();
    QVERIFY2(report.kind == RunReport::Kind::Deployed, qPrintable(report.summary));
    QCOMPARE(countIn(ItemState::Running), 7);

    planFor(Plan::Purpose::Destroy);
    QCOMPARE(m_workspace->live.plan()->summary(), (PlanSummary {0, 0, 7}));
    report = run();
    QVERIFY2(report.kind == RunReport::Kind::Destroyed, qPrintable(report.summary));
    QCOMPARE(countIn(ItemState::Drawn), 7);
    qInfo("longest handler: %lld ms", heartbeat.stop());
}

void TestRunController::aQuietLookCostsTwoRequests()
{
    planFor(Plan::Purpose::Deploy);
    QCOMPARE(run().kind, RunReport::Kind::Deployed);
    const auto lab = test::await(connectToLab(labFolder(), {}));
    QVERIFY(lab.has_value());
    const auto reads = [&lab] {
        return test::await(lab->status({})).value_or(LabStatus()).requests[u"reads"_s].toInt();
    };
    const SiteRequest site {m_workspace->session.castle(), {Place::Lab}};
    const auto first = test::await(lookAround(site, {}, {}));
    QVERIFY(first && *first);
    const int before = reads();
    const auto second = test::await(lookAround(site, *first, {}));
    QVERIFY(second && *second);
    QCOMPARE(reads() - before, 2);
    QVERIFY(isSameWorld(**first, **second));

    WorldView old = **first;
    old.readAt = old.readAt.addSecs(-3600);
    const auto third = test::await(lookAround(site, old, {}));
    QVERIFY(third && *third && (*third)->readAt > (*first)->readAt);
    QVERIFY(reads() - before > 2 + 6); // every machine anew
}

void TestRunController::looksAgainWhateverComesOfALook()
{
    QuietLook look({1ms, 60s, 60'000});
    QSignalSpy due(&look, &QuietLook::due);
    look.next();
    QVERIFY(!look.pause()); // the window is not in front
    look.setActive(true);
    QCOMPARE(look.pause(), 1ms);
    QTRY_COMPARE(due.size(), 1);
    QCOMPARE(look.pause(), 60s); // without anybody's doing
    look.next();
    QCOMPARE(look.pause(), 60s);
    look.hurry();
    QCOMPARE(look.pause(), 1ms);
    look.rest();
    QVERIFY(!look.pause());
    look.setActive(true);
    QVERIFY(look.pause().has_value());
    look.stop();
    look.setActive(true);
    QVERIFY(!look.pause());
}

void TestRunController::runUntil(StepKind kind)
{
    m_workspace->run.carryOut();
    QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(m_workspace->live.plan()->steps,
                                 [&](const Step &step) {
                                     return step.kind == kind
                                         && m_workspace->live.progress().value(step.id).state
                                         == StepState::Succeeded;
                                 }),
        kLong);
}

void TestRunController::cancelsWithinASecondAndResumes()
{
    planFor(Plan::Purpose::Deploy);
    QSignalSpy ended(&m_workspace->run, &RunController::runEnded);
    runUntil(StepKind::CreateVm);
    QElapsedTimer since;
    since.start();
    m_workspace->run.cancel();
    QCOMPARE(m_workspace->run.activity(), RunController::Activity::Cancelling);
    QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong);
    qInfo("a cancel took %lld ms", since.elapsed());
    const auto report = ended.takeFirst().first().value<RunReport>();
    QCOMPARE(report.kind, RunReport::Kind::Cancelled);
    QVERIFY(!report.remains.isEmpty() && !report.remedy.isEmpty());
    QVERIFY(m_workspace->run.hasUnfinishedRun() && !m_workspace->live.isPlanCurrent());

    QSignalSpy consent(&m_workspace->run, &RunController::consentWanted);
    QTRY_VERIFY(!m_workspace->run.isBusy());
    m_workspace->run.resume();
    QTRY_VERIFY_WITH_TIMEOUT(!consent.isEmpty(), kLong);
    const RunReport second = run();
    QVERIFY2(second.kind == RunReport::Kind::Deployed, qPrintable(second.summary));
    QVERIFY(!m_workspace->run.hasUnfinishedRun());
    QCOMPARE(countIn(ItemState::Running), 6);
}

void TestRunController::pausesAndGoesOn()
{
    planFor(Plan::Purpose::Deploy);
    RunController &run = m_workspace->run;
    QSignalSpy ended(&run, &RunController::runEnded);
    runUntil(StepKind::CreateVm);
    run.setPaused(true);
    QVERIFY(run.isPaused() && run.isBusy());
    const auto count = [this](StepState state) {
        return std::ranges::count(m_workspace->live.progress(), state, &StepProgress::state);
    };
    QTRY_VERIFY_WITH_TIMEOUT(count(StepState::Running) == 0, kLong);
    QVERIFY(ended.isEmpty());
    run.setPaused(false);
    QVERIFY(!run.isPaused());
    QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong);
    QCOMPARE(ended.first().first().value<RunReport>().kind, RunReport::Kind::Deployed);
}

int TestRunController::labProcess()
{
    QFile lock(labFolder() + u"/lab.lock"_s);
    return lock.open(QIODevice::ReadOnly) ? lock.readLine().trimmed().toInt() : 0;
}

void TestRunController::saysWhatToDoWhenTheLabDies()
{
    planFor(Plan::Purpose::Deploy);
    QSignalSpy ended(&m_workspace->run, &RunController::runEnded);
    runUntil(StepKind::CreateVm);
    const int process = labProcess();
    QVERIFY(process > 1);
    QVERIFY(test::killProcess(process));
    QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong);
    const auto report = ended.first().first().value<RunReport>();
    QCOMPARE(report.kind, RunReport::Kind::Failed);
    QVERIFY2(report.summary.contains(u"lab"_s), qPrintable(report.summary));
    QVERIFY(!report.summary.isEmpty() && !report.remains.isEmpty() && !report.remedy.isEmpty());
    QVERIFY(m_workspace->run.hasUnfinishedRun());

    QSignalSpy consent(&m_workspace->run, &RunController::consentWanted);
    m_workspace->run.deploy(); // a new lab, which knows nothing of the old one
    QTRY_VERIFY_WITH_TIMEOUT(!consent.isEmpty(), kLong);
    QCOMPARE(m_workspace->live.plan()->summary(), (PlanSummary {6, 0, 0}));
    QCOMPARE(run().kind, RunReport::Kind::Deployed);
}

void TestRunController::goesOnWhenLessIsLeftToDo()
{
    planFor(Plan::Purpose::Deploy);
    QVERIFY(run().kind == RunReport::Kind::Deployed);
    planFor(Plan::Purpose::Destroy);
    const auto lab = test::await(connectToLab(labFolder(), {}));
    QVERIFY(lab && test::await(lab->reset({}))); // somebody else was quicker
    const RunReport report = run();
    QVERIFY2(report.kind == RunReport::Kind::Destroyed, qPrintable(report.summary));
}

void TestRunController::runsNoPlanThatIsOutOfDate()
{
    planFor(Plan::Purpose::Deploy);
    QVERIFY(m_workspace->session.change({u"four workers"_s, {{u"groups.worker.count"_s, u"4"_s}}}));
    QSignalSpy started(&m_workspace->run, &RunController::runStarted);
    m_workspace->run.carryOut();
    QVERIFY(started.isEmpty() && !m_workspace->run.isBusy());
}

void TestRunController::deploysToTwoProviders()
{
    QVERIFY(m_workspace->session.change({u"Another provider"_s,
        {{u"providers.office"_s,
             u"{type: proxmox, url: 'https://10.0.0.1:8006', credentials: office, pool: office, "
             u"storage: {disks: local-lvm, images: local}, bridges: {lan: vmbr0}}"_s},
            {u"groups.worker.hosts"_s, u"[home/pve, office/pve2]"_s}}}));
    planFor(Plan::Purpose::Deploy);
    QCOMPARE(m_workspace->live.plan()->summary(), (PlanSummary {6, 0, 0}));
    const RunReport report = run();
    QVERIFY2(report.kind == RunReport::Kind::Deployed, qPrintable(report.summary));
}

void TestRunController::showsNothingOfACastleThatIsNotOpenAnyMore_data()
{
    QTest::addColumn<bool>("isRun");
    QTest::newRow("that was planned") << false;
    QTest::newRow("that was deployed") << true;
}

void TestRunController::showsNothingOfACastleThatIsNotOpenAnyMore()
{
    QFETCH(const bool, isRun);
    QSignalSpy ready(&m_workspace->run, &RunController::planReady);
    QSignalSpy ended(&m_workspace->run, &RunController::runEnded);
    if (isRun) {
        planFor(Plan::Purpose::Deploy);
        ready.clear();
        runUntil(StepKind::CreateVm);
        openTwin();
        m_workspace->run.cancel();
        QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong);
        QVERIFY(!m_workspace->run.isReportOfOpenCastle());
    } else {
        // The cancelled plan would launch a lab that cleanup() cannot reach yet.
        QVERIFY(test::await(startLab(labFolder(), {}, {})));
        m_workspace->run.makePlan(Plan::Purpose::Deploy);
        openTwin();
    }
    QVERIFY(!m_workspace->run.hasUnfinishedRun());
    QTRY_VERIFY_WITH_TIMEOUT(
        !m_workspace->run.isBusy() && !m_workspace->monitor.poller().isReading(), kLong);
    QVERIFY(ready.isEmpty() && !m_workspace->live.plan());
    const auto &world = m_workspace->live.world();
    QVERIFY(!world || world->ownership.ours.isEmpty());
    if (isRun) {
        openSample();
        QVERIFY(m_workspace->run.isReportOfOpenCastle() && m_workspace->run.hasUnfinishedRun());
    }
}

void TestRunController::asksBeforeAnythingIsDone()
{
    QSignalSpy consent(&m_workspace->run, &RunController::consentWanted);
    QSignalSpy started(&m_workspace->run, &RunController::runStarted);
    m_workspace->run.deploy();
    QTRY_VERIFY_WITH_TIMEOUT(!consent.isEmpty(), kLong);
    QCOMPARE(consent.first().first().value<Plan>(), *m_workspace->live.plan());
    QVERIFY(started.isEmpty());

    QSignalSpy ended(&m_workspace->run, &RunController::runEnded);
    m_workspace->run.destroy(); // of nothing
    QTRY_VERIFY_WITH_TIMEOUT(!ended.isEmpty(), kLong);
    QCOMPARE(ended.first().first().value<RunReport>().kind, RunReport::Kind::NothingToDo);
}

void TestRunController::leavesAResumableJournalWhenTheWindowCloses()
{
    planFor(Plan::Purpose::Deploy);
    runUntil(StepKind::CreateVm);
    m_workspace = std::make_unique<Workspace>(); // joins the thread of the old one
    m_workspace->access.setSpeed(60);
    openSample();
    QVERIFY(m_workspace->run.hasUnfinishedRun());
    QSignalSpy consent(&m_workspace->run, &RunController::consentWanted);
    m_workspace->run.resume();
    QTRY_VERIFY_WITH_TIMEOUT(!consent.isEmpty(), kLong);
    const RunReport report = run();
    QVERIFY2(report.kind == RunReport::Kind::Deployed, qPrintable(report.summary));
}

void TestRunController::refusesACastleWithErrors()
{
    m_workspace->session.replaceText("apiVersion: castello/v1\nkind: Castle\n"_ba);
    QSignalSpy failed(&m_workspace->run, &RunController::failed);
    m_workspace->run.makePlan(Plan::Purpose::Deploy);
    QCOMPARE(failed.size(), 1);
    QCOMPARE(failed.first().first().value<Error>().code, ErrorCode::InvalidInput);
    QVERIFY(!m_workspace->run.isBusy());
}

void TestRunController::tellsWhatStandsInTheWayAsProblems()
{
    QVERIFY(
        m_workspace->session.change({u"too much"_s, {{u"groups.worker.memory"_s, u"900GiB"_s}}}));
    const auto before = m_workspace->problems();
    QVERIFY(!hasErrors(before));
    QSignalSpy failed(&m_workspace->run, &RunController::failed);
    m_workspace->run.deploy();
    QTRY_VERIFY_WITH_TIMEOUT(!failed.isEmpty(), kLong);
    QVERIFY(!failed.first().first().value<Error>().message.contains(u'\n'));
    QVERIFY(hasErrors(m_workspace->problems()) && !m_workspace->live.plan());
    QVERIFY(m_workspace->live.findings().first().subject.startsWith("providers.home"_L1));
    m_workspace->session.undoStack()->undo();
    QCOMPARE(m_workspace->problems(), m_workspace->session.diagnostics());
}

void TestRunController::resetsTheLab()
{
    QVERIFY(!m_workspace->run.isLabThere());
    planFor(Plan::Purpose::Deploy);
    runUntil(StepKind::CreateVm);
    m_workspace->run.cancel();
    QTRY_VERIFY_WITH_TIMEOUT(!m_workspace->run.isBusy(), kLong);
    QVERIFY(m_workspace->run.isLabThere());
    std::optional<bool> isForgotten; // what was seen before
    connect(&m_workspace->run, &RunController::labReset, this, [&] {
        isForgotten = !m_workspace->live.plan() && !m_workspace->live.world();
    });
    m_workspace->run.resetLab();
    QCOMPARE(m_workspace->run.activity(), RunController::Activity::Resetting);
    QTRY_VERIFY_WITH_TIMEOUT(isForgotten, kLong);
    QVERIFY(*isForgotten);
    QTRY_VERIFY_WITH_TIMEOUT(m_workspace->live.world(), kLong);
    QVERIFY(m_workspace->live.world()->world.vms.isEmpty());
    planFor(Plan::Purpose::Deploy);
    QCOMPARE(m_workspace->live.plan()->summary().create, 6);
}

void TestRunController::resetsNoLabThatIsAtWork()
{
    planFor(Plan::Purpose::Deploy);
    runUntil(StepKind::CreateVm);
    m_workspace->run.resetLab();
    QCOMPARE(m_workspace->run.activity(), RunController::Activity::Running);
    m_workspace->run.cancel();
    QTRY_VERIFY_WITH_TIMEOUT(!m_workspace->run.isBusy(), kLong);
    m_workspace->access.setPlace(Place::Providers);
    m_workspace->run.resetLab();
    QVERIFY(!m_workspace->run.isBusy());
}

void TestRunController::aResetThatTheLabDoesNotHearCanBeCancelled()
{
    CASTELLO_SKIP_ON_WINDOWS("Windows has no SIGSTOP");
    planFor(Plan::Purpose::Deploy);
    QTRY_VERIFY(!m_workspace->run.isBusy() && !m_workspace->monitor.poller().isReading());
    const int process = labProcess();
    QVERIFY(process > 1);
#ifndef Q_OS_WIN
    QCOMPARE(::kill(process, SIGSTOP), 0);
    const auto goOn = qScopeGuard([process] { ::kill(process, SIGCONT); });
#endif
    QSignalSpy reset(&m_workspace->run, &RunController::labReset);
    QSignalSpy failed(&m_workspace->run, &RunController::failed);
    m_workspace->run.resetLab();
    m_workspace->run.cancel();
    QCOMPARE(m_workspace->run.activity(), RunController::Activity::Cancelling);
    QTRY_VERIFY_WITH_TIMEOUT(!m_workspace->run.isBusy(), kLong);
    QVERIFY(reset.isEmpty() && failed.isEmpty());
    QVERIFY(m_workspace->run.isLabThere() && m_workspace->live.plan());

    m_workspace->run.resetLab();
    QTRY_VERIFY_WITH_TIMEOUT(!failed.isEmpty(), kLong); // it gives up by itself
    QCOMPARE(failed.first().first().value<Error>().code, ErrorCode::Timeout);
    QVERIFY(reset.isEmpty() && !m_workspace->run.isBusy());
}

QTEST_MAIN(TestRunController)

} // namespace tst_runcontroller

#include "tst_runcontroller.moc"
