// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/tlskeys.h"
#include "backends/lab/client/labpaths.h"
#include "backends/lab/core/faults/faultreader.h"
#include "backends/lab/shell/controlsocket.h"
#include "backends/lab/shell/lablog.h"
#include "backends/secrets/processsecurity.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>

#include <cstdio>

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kLongestIdle = 12h;

int complain(const QString &text)
{
    std::fprintf(stderr, "castello-lab: %s\n", qUtf8Printable(text));
    return 1;
}

/// What a scenario file says; complains of what is wrong with it.
std::optional<QList<FaultRule>> scenarioOf(const QString &path)
{
    if (path.isEmpty()) {
        return QList<FaultRule>();
    }
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        complain(u"cannot read %1: %2"_s.arg(path, file.errorString()));
        return std::nullopt;
    }
    const auto rules = readScenario(file.readAll(), path);
    if (!rules) {
        complain(u"the scenario file is invalid:\n"_s + rules.error().join(u'\n'));
        return std::nullopt;
    }
    return *rules;
}

} // namespace

/// Exit: 0 stopped, 1 failed, 3 another lab has this state folder.
int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(u"castello-lab"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(CASTELLO_VERSION));
    QCommandLineParser parser;
    parser.setApplicationDescription(
        u"Castello's simulated lab. It simulates Proxmox VE, Talos Linux and Kubernetes."_s);
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addOptions({
        {u"state"_s, u"Folder for the lab's state."_s, u"folder"_s, defaultLabFolder()},
        {u"speed"_s, u"Simulation speed, as a multiple of real time."_s, u"factor"_s, u"20"_s},
        {u"release"_s,
            u"Proxmox VE release to simulate: %1."_s.arg(PveRelease::names().join(u", "_s)),
            u"release"_s,
            PveRelease().name()},
        {u"scenario"_s,
            u"JSON file with the faults to inject. See backends/lab/README.md."_s,
            u"file"_s},
        {u"foreground"_s, u"Print the URL of the simulated Proxmox VE API."_s},
    });
    parser.process(application);

    if (const auto ready = hardenProcess().and_then(chooseOpenSslBackend); !ready) {
        return complain(ready.error().toString());
    }
    const auto scenario = scenarioOf(parser.value(u"scenario"_s));
    if (!scenario) {
        return 1;
    }
    const auto release = PveRelease::named(parser.value(u"release"_s));
    if (!release) {
        return complain(u"the lab cannot simulate release %1; use one of: %2"_s.arg(
            parser.value(u"release"_s), PveRelease::names().join(u", "_s)));
    }
    const QDir state(parser.value(u"state"_s));
    if (!QDir().mkpath(state.path())) {
        return complain(u"cannot create the folder %1"_s.arg(state.path()));
    }
    QLockFile lock(state.filePath(u"lab.lock"_s));
    lock.setStaleLockTime(0ms);
    if (!lock.tryLock()) {
        complain(u"another lab is using the folder %1"_s.arg(state.path()));
        return 3;
    }
    // Castles of earlier worlds: their secrets went with those, and what Git has was encrypted for
    // them.
    const QString repositories = state.filePath(u"git"_s);
    const auto forgetCastles = [state, repositories] {
        QDir(state.filePath(u"castles"_s)).removeRecursively();
        QDir(repositories).removeRecursively();
    };
    forgetCastles();

    const double speed = parser.value(u"speed"_s).toDouble();
    LabShell shell(speed > 0 ? speed : 20.0, *release, repositories);
    LabLog log(state.filePath(u"lab.log"_s));
    QObject::connect(&shell, &LabShell::noticed, &application, [&log](const QString &event) {
        log.write(event);
    });
    if (const auto started = shell.start(); !started) {
        return complain(started.error().toString());
    }
    shell.setFaults(*scenario);
    ControlSocket control(shell);
    if (const auto listening = control.listen(labSocketPath(state.path())); !listening) {
        return complain(listening.error().toString());
    }
    QObject::connect(&shell, &LabShell::wasReset, &application, forgetCastles);
    QObject::connect(&shell, &LabShell::stopRequested, &application, &QCoreApplication::quit);
    QTimer idle;
    QObject::connect(&idle, &QTimer::timeout, &application, [&shell, &state] {

#ifdef Q_OS_WIN // a named pipe is no file
        const bool isReachable = state.exists();
#else
const bool isReachable = QFileInfo::exists(labSocketPath(state.path()));
#endif
        if (shell.idleTime() > kLongestIdle || !isReachable) {
            QCoreApplication::quit();
        }
    });
    idle.start(10s);
    log.write(u"started at %1, speed %2"_s.arg(shell.servers().apiUrl()).arg(speed));
    if (parser.isSet(u"foreground"_s)) {
        std::printf("%s\n", qUtf8Printable(shell.servers().apiUrl()));
        std::fflush(stdout);
    }
    return QCoreApplication::exec();
}
