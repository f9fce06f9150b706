// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// castello-pictures FILE.png WIDTHxHEIGHT light|dark MACHINES [PANEL...]: the main window with the
// sample castle as a picture, for the documentation and for looking at (./dev screenshots). With
// CASTELLO_EXAMPLE set it shows that example instead. With MACHINES above 0 the castle is being
// rehearsed, and so many of its machines run. The last PANEL may be `provider:STAGE`: then it is a
// picture of the dialog that connects to the lab instead, see providerpicture.h; or `drill:during`
// or `drill:after`, of a host that loses its power. Other words in the place of a PANEL are the
// steps of takeStep.
#include "app/startup.h"
#include "app/widgets/messagearea.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/mainwindow.h"
#include "app/window/workbench.h"
#include "app/workspace.h"
#include "model/castle/machine.h"
#include "qml/canvas/models/examples.h"
#include "qml/theme/theme.h"
#include "tests/app/providers/proxmox/providerpicture.h"
#include "tests/app/window/windowpicture.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QDropEvent>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QMimeData>
#include <QTabBar>
#include <QTest>

#include <algorithm>
#include <chrono>

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

constexpr double kLabSpeed = 20; ///< slow enough for a picture on the way

void letItSettle()
{
    QElapsedTimer timer;
    timer.start();
    while (timer.elapsed() < 1500) {
        QCoreApplication::processEvents(QEventLoop::AllEvents, 50);
    }
}

int running(Workspace *workspace)
{
    const QList<Machine> machines = machinesOf(workspace->session.castle());
    return int(std::ranges::count(machines,
        ItemState::Running,
        [workspace](const Machine &machine) { return workspace->live.stateOf(machine.id); }));
}

/// Deploys to the lab until `machines` run; false when that did not come to be.
bool rehearseUntil(Workspace *workspace, int machines)
{
    workspace->access.setSpeed(kLabSpeed);
    QObject::connect(&workspace->run,
        &RunController::planReady,
        &workspace->run,
        &RunController::carryOut,
        Qt::SingleShotConnection);
    workspace->run.makePlan(Plan::Purpose::Deploy);
    QDeadlineTimer patience(std::chrono::minutes(5));
    while (running(workspace) < machines && !patience.hasExpired()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents, 50);
    }
    return running(workspace) >= machines;
}

bool hasDrillEnded(const MainWindow &window)
{
    return window.findChild<QWidget *>(u"drillStart"_s)->isEnabled();
}

void drill(MainWindow &window, bool toItsEnd)
{
    Workspace *workspace = window.workspace();
    const auto waitFor = [](auto condition) { (void)QTest::qWaitFor(condition, 300'000); };
    waitFor([=] {
        return workspace->monitor.health()->rowCount() > 0 && !workspace->live.isRunning();
    });
    letItSettle();
    workspace->selection.select(u"providers.home.hosts.pve2"_s);
    window.findChild<MessageArea *>()->dismiss(u"runOutcome"_s);
    window.actionRegistry()->action(u"drill.power-cut"_s)->trigger();
    waitFor([=] { return workspace->live.attentionCount() > 0; });
    waitFor([&] { return !toItsEnd || hasDrillEnded(window); });
}

/// As a file manager does it. The window then imports the file.
bool dropFile(MainWindow &window, const QString &path)
{
    QMimeData files;
    files.setUrls({QUrl::fromLocalFile(QFileInfo(path).absoluteFilePath())});
    QDragEnterEvent enter({}, Qt::CopyAction, &files, Qt::LeftButton, {});
    QDropEvent drop({}, Qt::CopyAction, &files, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&window, &enter);
    QCoreApplication::sendEvent(&window, &drop);
    return QTest::qWaitFor([] { return test::openDialog() != nullptr; }, 60'000);
}

bool savePicture(MainWindow &window, const QString &file)
{
    letItSettle();
    return test::grabWithDialog(window).save(file);
}

/// `deployed`, `drill:WHEN`, `drilled`, `select:PATH`, `set:PATH=YAML`, `tab:INDEX` of the
/// inspector, `do:COMMAND`, `size:WxH`, `save:FILE`, `drop:FILE`, `type:TEXT` and `close` for a
/// dialog, or a panel.
bool takeStep(MainWindow &window, const QString &step)
{
    const QString verb = step.section(u':', 0, 0);
    const QString value = step.section(u':', 1);
    Workspace *workspace = window.workspace();
    const auto waitForIdle = [workspace] {
        return QTest::qWaitFor([workspace] { return !workspace->run.isBusy(); }, 300'000);
    };
    if (verb == u"deployed" && waitForIdle()) {
        letItSettle();
        window.findChild<MessageArea *>()->dismiss(u"runOutcome"_s);
        window.findChild<Workbench *>()->conceal(u"run"_s);
    } else if (verb == u"drill") {
        drill(window, value == u"after");
    } else if (verb == u"drilled") {
        return QTest::qWaitFor(
            [&] { return hasDrillEnded(window) && workspace->live.attentionCount() == 0; },
            300'000);
    } else if (verb == u"select") {
        workspace->selection.select(value);
    } else if (verb == u"set") {
        return workspace->session
            .change({step, {{value.section(u'=', 0, 0), value.section(u'=', 1)}}})
            .has_value();
    } else if (verb == u"tab") {
        window.findChild<QTabBar *>(u"inspectorPagesTabs"_s)->setCurrentIndex(value.toInt());
    } else if (verb == u"do") {
        window.actionRegistry()->action(value)->trigger();
        return waitForIdle();
    } else if (verb == u"size") {
        window.resize(value.section(u'x', 0, 0).toInt(), value.section(u'x', 1).toInt());
        letItSettle();
    } else if (verb == u"save") {
        return savePicture(window, value);
    } else if (verb == u"drop") {
        return dropFile(window, value);
    } else if (verb == u"type" && test::openDialog() != nullptr) {
        QTest::keyClicks(test::openDialog()->focusWidget(), value);
    } else if (verb == u"close" && test::openDialog() != nullptr) {
        test::openDialog()->close();
    } else if (Workbench::panelIds().contains(step)) {
        window.findChild<Workbench *>()->reveal(step);
    } else {
        return false;
    }
    return true;
}

} // namespace

int main(int argc, char *argv[])
{
    QApplication application(argc, argv);
    const QStringList words = QCoreApplication::arguments();
    if (words.size() < 5) {
        return 2;
    }
    prepareApplication(application, qEnvironmentVariable("LANGUAGE").left(2));
    applyStyle(application);
    MainWindow window;
    Theme::instance()->setScheme(
        words.at(3) == "dark"_L1 ? Theme::Scheme::Dark : Theme::Scheme::Light);
    const QStringList size = words.at(2).split(u'x');
    window.resize(size.value(0).toInt(), size.value(1).toInt());
    window.show();
    const QString example = qEnvironmentVariable("CASTELLO_EXAMPLE");
    if (example.isEmpty()) {
        window.openSample();
    } else if (!window.openFile(exampleFile(example))) {
        return 1;
    }
    const int machines = words.at(4).toInt();
    if (machines > 0 && !rehearseUntil(window.workspace(), machines)) {
        return 1;
    }
    if (const QString last = words.last(); last.startsWith("provider:"_L1)) {
        QWidget *dialog = test::connectUntil(&window, last.section(u':', 1));
        letItSettle();
        return dialog && dialog->grab().save(words.at(1)) ? 0 : 1;
    }
    const bool isDone = std::ranges::all_of(
        words.sliced(5), [&window](const QString &step) { return takeStep(window, step); });
    return isDone && savePicture(window, words.at(1)) ? 0 : 1;
}
