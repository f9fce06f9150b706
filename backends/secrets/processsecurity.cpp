// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/processsecurity.h"

#include <QCoreApplication>
#include <QFile>

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <sys/resource.h>
#endif
#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

#include <cerrno>

namespace castello {

namespace {

#if defined(Q_OS_WIN)

bool forbidDumps(Inspection)
{
    SetErrorMode(SetErrorMode(0) | SEM_FAILCRITICALERRORS | SEM_NOGPFAULTERRORBOX);
    return true;
}

#else

bool limitDumps(rlim_t bytes)
{
    const rlimit limit {bytes, bytes};
    return setrlimit(RLIMIT_CORE, &limit) == 0;
}

#if defined(Q_OS_LINUX)

bool leaveMemoryOutOfDumps()
{
    QFile filter(QStringLiteral("/proc/self/coredump_filter"));
    return filter.open(QIODevice::WriteOnly | QIODevice::Unbuffered) && filter.write("0") == 1;
}

// A limit of 0 does not count where the system pipes dumps to a program. One of 1 does, and is too
// small for a file. Source: core(5); Linux, fs/coredump.c.
bool forbidDumps(Inspection inspection)
{
    if (inspection == Inspection::AllowedForPortals && leaveMemoryOutOfDumps()) {
        return limitDumps(1) || limitDumps(0); // a hard limit cannot be raised
    }
    return limitDumps(0) && prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) == 0;
}

#else

bool forbidDumps(Inspection)
{
    return limitDumps(0);
}

#endif
#endif

} // namespace

Result<void> hardenProcess(Inspection inspection)
{
    if (!forbidDumps(inspection)) {
        return failure(ErrorCode::Unexpected,
            QCoreApplication::translate("castello::ProcessSecurity",
                "crash dumps could not be disabled, so secrets could be written to one; run "
                "Castello outside the sandbox that prevents disabling them"),
            qt_error_string(errno));
    }
    return {};
}

} // namespace castello
