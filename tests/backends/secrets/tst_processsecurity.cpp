// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/processsecurity.h"

#include <QFile>
#include <QTest>

#include <csignal>
#include <cstdlib>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tst_processsecurity {

using namespace castello;

namespace {

/// Runs `body` in a child process and returns its wait status.
template <class Body>
int inChild(Body body)
{
    const pid_t child = fork();
    if (child == 0) {
        body();
        _exit(0);
    }
    int status = 0;
    waitpid(child, &status, 0);
    return status;
}

} // namespace

class TestProcessSecurity : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void switchesDumpsOff();
    void portalsMayLookAndDumpsHoldNoMemory();
    void abortLeavesNoCore_data();
    void abortLeavesNoCore();
};

void TestProcessSecurity::switchesDumpsOff()
{
    QCOMPARE(prctl(PR_GET_DUMPABLE), 1); // the child begins with what it is to take away
    const int status = inChild([] {
        rlimit limit {};
        const bool isDone = hardenProcess().has_value() && getrlimit(RLIMIT_CORE, &limit) == 0
            && limit.rlim_cur == 0 && limit.rlim_max == 0 && prctl(PR_GET_DUMPABLE) == 0;
        _exit(isDone ? 42 : 1);
    });
    QVERIFY(WIFEXITED(status));
    QCOMPARE(WEXITSTATUS(status), 42);
}

void TestProcessSecurity::portalsMayLookAndDumpsHoldNoMemory()
{
    const int status = inChild([] {
        QFile filter(QStringLiteral("/proc/self/coredump_filter"));
        rlimit limit {};
        const bool isDone = hardenProcess(Inspection::AllowedForPortals)
            && prctl(PR_GET_DUMPABLE) == 1 && getrlimit(RLIMIT_CORE, &limit) == 0
            && limit.rlim_max <= 1 && filter.open(QIODevice::ReadOnly)
            && filter.readAll() == "00000000\n";
        _exit(isDone ? 42 : 1);
    });
    QCOMPARE(WEXITSTATUS(status), 42);
}

void TestProcessSecurity::abortLeavesNoCore_data()
{
    QTest::addColumn<Inspection>("inspection");
    QTest::newRow("command line") << Inspection::Refused;
    QTest::newRow("window") << Inspection::AllowedForPortals;
}

void TestProcessSecurity::abortLeavesNoCore()
{
    QFETCH(const Inspection, inspection);
    const int status = inChild([inspection] {
        const rlimit unlimited {RLIM_INFINITY, RLIM_INFINITY};
        setrlimit(RLIMIT_CORE, &unlimited);
        std::signal(SIGABRT, SIG_DFL); // QtTest's own handler would report
        if (hardenProcess(inspection)) {
            std::abort();
        }
    });
    QVERIFY(WIFSIGNALED(status));
    QCOMPARE(WTERMSIG(status), SIGABRT);
    QVERIFY(!WCOREDUMP(status));
}

QTEST_GUILESS_MAIN(TestProcessSecurity)

} // namespace tst_processsecurity

#include "tst_processsecurity.moc"
