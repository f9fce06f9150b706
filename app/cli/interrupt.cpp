// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/interrupt.h"

#include <QCoreApplication>
#include <QSocketNotifier>

#include <csignal>
#include <cstdio>

#ifdef Q_OS_UNIX
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#else
#include <QWinEventNotifier>

#include <atomic>
#include <windows.h>
#endif

namespace castello::cli {

#ifdef Q_OS_UNIX

namespace {

// A signal handler may do next to nothing: it writes a byte that the event loop reads.
int signalSockets[2] = {-1, -1};

void handleSignal(int)
{
    const char byte = 1;
    [[maybe_unused]] const auto written = ::write(signalSockets[0], &byte, 1);
}

/// Whether a system call that waits goes on after Ctrl+C.
void setRestarts(bool restarts)
{
    struct sigaction action = {};
    sigaction(SIGINT, nullptr, &action);
    const int others = action.sa_flags & ~SA_RESTART;
    action.sa_flags = restarts ? others | SA_RESTART : others;
    sigaction(SIGINT, &action, nullptr);
}

} // namespace

Interrupt::Interrupt(QObject *parent)
    : QObject(parent)
{
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, signalSockets) != 0) {
        return;
    }
    m_notifier = new QSocketNotifier(signalSockets[1], QSocketNotifier::Read, this);
    connect(m_notifier, &QSocketNotifier::activated, this, [this] { requestStop(); });
    struct sigaction action = {};
    action.sa_handler = handleSignal;
    action.sa_flags = SA_RESTART | static_cast<int>(SA_RESETHAND);
    sigaction(SIGINT, &action, nullptr);
    sigaction(SIGTERM, &action, nullptr);
}

Interrupt::~Interrupt()
{
    std::signal(SIGINT, SIG_DFL);
    std::signal(SIGTERM, SIG_DFL);
    for (int &socket : signalSockets) {
        ::close(socket);
        socket = -1;
    }
}

void Interrupt::whenOutputCloses(const std::function<void()> &closed)
{
    struct stat output = {};
    if (::fstat(STDOUT_FILENO, &output) != 0 || !S_ISFIFO(output.st_mode)
        || (::fcntl(STDOUT_FILENO, F_GETFL) & O_ACCMODE) != O_WRONLY) {
        return;
    }
    // The writing end of a pipe has nothing to read, so only its error wakes the notifier.
    auto *notifier = new QSocketNotifier(STDOUT_FILENO, QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [notifier, closed] {
        notifier->setEnabled(false);
        closed();
    });
}

TypingCanEnd::TypingCanEnd()
{
    setRestarts(false);
}

TypingCanEnd::~TypingCanEnd()
{
    setRestarts(true);
}

#else

namespace {

/// Never closed: the handler runs in a thread of its own, at any time.
HANDLE interruptEvent()
{
    static const HANDLE event = CreateEventW(nullptr, FALSE, FALSE, nullptr);
    return event;
}

/// What it does not handle ends the process.
BOOL WINAPI handleControl(DWORD control)
{
    static std::atomic_flag wasPressed;
    return (control == CTRL_C_EVENT || control == CTRL_BREAK_EVENT) && !wasPressed.test_and_set()
        && SetEvent(interruptEvent());
}

} // namespace

Interrupt::Interrupt(QObject *parent)
    : QObject(parent)
{
    connect(
        new QWinEventNotifier(interruptEvent(), this), &QWinEventNotifier::activated, this, [this] {
            requestStop();
        });
    SetConsoleCtrlHandler(handleControl, TRUE);
}

Interrupt::~Interrupt()
{
    SetConsoleCtrlHandler(handleControl, FALSE);
}

void Interrupt::whenOutputCloses(const std::function<void()> &) { }

// The console ends a read at Ctrl+C by itself.
TypingCanEnd::TypingCanEnd() = default;
TypingCanEnd::~TypingCanEnd() = default;

#endif

void Interrupt::stopQuietly()
{
    QMetaObject::invokeMethod(this, [this] { m_source.request_stop(); }, Qt::QueuedConnection);
}

void Interrupt::requestStop()
{
    std::fputs(QCoreApplication::translate("castello::cli",
                   "\nStopping as soon as the running steps reach a safe point. Press Ctrl+C again "
                   "to exit immediately.\n")
                   .toUtf8()
                   .constData(),
        stderr);
    if (m_notifier) {
        m_notifier->setEnabled(false);
    }
    m_source.request_stop();
}

} // namespace castello::cli
