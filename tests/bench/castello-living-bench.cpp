// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What watching a living castle costs the window; see README.md. The argument is the lab's speed.
#include "app/panels/living/logview.h"
#include "app/startup.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/workbench.h"
#include "tests/bench/measurement.h"
#include "tests/support/labend.h"
#include "tests/support/madeupnews.h"
#include "tests/support/panels.h"
#include "tests/support/sample.h"
#include "tests/support/windowstage.h"

#include <QApplication>

using namespace castello;
using namespace castello::bench;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kRounds = 21;

struct HandlerTimes
{
    double handling = 0;
    double withFrames = 0;
};

/// A minute's news: twelve pulses with an event each, a failure and its end, and usage.
HandlerTimes minuteOfNews(int machines, const QString &panel)
{
    const WindowStage stage;
    Workspace *workspace = stage.window->workspace();
    stage.window->openSample();
    (void)waitForPanels(stage.window.get());
    for (const QString &id : {u"health"_s, panel}) {
        stage.window->findChild<Workbench *>()->reveal(id);
    }
    const HealthNews first = madeUpNews(machines);
    playNews(workspace, first);
    QList<double> handling;
    QList<double> withFrames;
    for (int round = 0; round < kRounds; ++round) {
        QList<HealthNews> minute(12, {first.report, first.summary});
        minute[3] = failureOf(first, u"service/worker-2/service0"_s);
        minute[6].changes.changed = {first.changes.changed.at(11)};
        minute[11].usage = madeUpNews(machines).usage;
        for (int pulse = 0; HealthNews & news : minute) {
            news.events = {{QString::number(round * 12 + pulse++), first.report.time}};
        }
        QCoreApplication::processEvents();
        double spent = 0;
        withFrames << millisecondsOnce([&] {
            while (!minute.isEmpty()) {
                spent += millisecondsOnce([&] { workspace->monitor.take(minute.takeFirst()); });
                QCoreApplication::processEvents();
            }
        });
        handling << spent;
    }
    return {median(handling), median(withFrames)};
}

void benchHandler()
{
    for (const QString &panel : {u"events"_s, u"logs"_s, u"usage"_s}) {
        const HandlerTimes few = minuteOfNews(20, panel);
        const HandlerTimes many = minuteOfNews(200, panel);
        const QString name = u"living-%1-"_s.arg(panel);
        print(name + u"handler-200"_s, many.handling, u"ms a minute"_s, {});
        print(name + u"handler-200-against-20"_s, many.handling / few.handling, u"ratio"_s, 3);
        print(name + u"with-frames-200-against-20"_s,
            many.withFrames / few.withFrames,
            u"ratio"_s,
            3);
    }
}

/// Ten new lines and their picture, in two views in turns.
void benchLogFrame()
{
    const QString line
        = u"2026-01-05T10:00:00Z level=info msg=\"reconciliation finished\" controller=kustomization %1"_s;
    std::array<LogView, 2> views;
    std::array<QList<double>, 2> frames;
    int number = 0;
    const auto more = [&](LogView &view, int count) {
        QStringList lines;
        std::generate_n(std::back_inserter(lines), count, [&] { return line.arg(++number); });
        view.add(lines);
        view.flush();
        view.repaint();
    };
    for (LogView &view : views) {
        view.resize(720, 400);
        view.show();
        (void)QTest::qWaitForWindowExposed(&view);
    }
    more(views[0], 1000);
    more(views[1], LogView::kMostLines);
    for (int round = 0; round < 2 * kRounds; ++round) {
        const size_t which = size_t(round % 2);
        frames.at(which) << millisecondsOnce([&] { more(views.at(which), 10); });
    }
    print(u"living-log-frame-100000"_s, median(frames[1]), u"ms"_s, {});
    print(u"living-log-frame-100000-against-1000"_s,
        median(frames[1]) / median(frames[0]),
        u"ratio"_s,
        1.5);
}

/// The sample in the lab, with Health and a service's log in front, and a look every 5 s of the
/// lab's time.
bool benchMemory(double speed)
{
    constexpr int kLong = 3'600'000;
    const WindowStage stage;
    Workspace *workspace = stage.window->workspace();
    CastleMonitor &monitor = workspace->monitor;
    stage.window->openSample();
    workspace->access.setSpeed(speed);
    QObject::connect(
        &workspace->run, &RunController::planReady, &workspace->run, &RunController::carryOut);
    workspace->run.makePlan(Plan::Purpose::Deploy);
    const auto waitFor = [&monitor](const std::function<bool()> &isDone) {
        QEventLoop loop; // in which, unlike in QTest's waits, the process rests
        QObject::connect(
            &monitor, &CastleMonitor::changed, &loop, [&] { isDone() ? loop.quit() : void(); });
        QTimer::singleShot(2 * kLong, &loop, [&loop] { loop.exit(1); });
        return loop.exec() == 0;
    };
    const auto waitMinutes = [&](int minutes) {
        return waitFor([&, end = monitor.health()->now().addSecs(60LL * minutes)] {
            return monitor.health()->now() >= end;
        });
    };
    QTimer pulse;
    pulse.callOnTimeout(&monitor, &CastleMonitor::lookNow);
    pulse.start(int(5000 / speed));
    bool isMeasured
        = waitFor([&monitor] { return monitor.phase() == CastleMonitor::Phase::Watching; });
    monitor.setSubject(u"service/worker-1/kubelet"_s);
    for (const QString &id : {u"health"_s, u"logs"_s}) {
        stage.window->findChild<Workbench *>()->reveal(id);
    }
    isMeasured = isMeasured && waitMinutes(2);
    const qint64 before = residentKibibytes();
    isMeasured = isMeasured && waitMinutes(60);
    if (isMeasured) {
        print(u"living-memory-growth"_s,
            double(residentKibibytes() - before) * 1024 / 1e6,
            u"MB an hour"_s,
            20);
    }
    endLab();
    return isMeasured;
}

} // namespace

int main(int argc, char **argv)
{
    QApplication application(argc, argv);
    prepareApplication(application, u"en"_s);
    applyStyle(application);
    // First, while no memory lies idle that the others have freed.
    const bool isMeasured = benchMemory(QApplication::arguments().value(1, u"20"_s).toDouble());
    benchHandler();
    benchLogFrame();
    return isMeasured ? 0 : 1;
}
