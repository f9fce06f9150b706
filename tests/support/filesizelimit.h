// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/platform.h"

#ifndef Q_OS_WIN
#include <csignal>
#include <sys/resource.h>
#endif

#define CASTELLO_REQUIRE_FILE_SIZE_LIMIT()                                                         \
    CASTELLO_SKIP_ON_WINDOWS("Windows has no file size limit to simulate a full disk")

namespace castello::test {

#ifdef Q_OS_WIN
struct FileSizeLimit
{
    explicit FileSizeLimit(quint64) { qFatal("Call CASTELLO_REQUIRE_FILE_SIZE_LIMIT() first."); }
};
#else
/// While it lives, no file of this process can grow beyond so many bytes: a full disk for one test.
class FileSizeLimit
{
public:
    explicit FileSizeLimit(rlim_t bytes)
        : m_handler(std::signal(SIGXFSZ, SIG_IGN))
    {
        getrlimit(RLIMIT_FSIZE, &m_before);
        const rlimit limit {bytes, m_before.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    FileSizeLimit(const FileSizeLimit &) = delete;
    FileSizeLimit &operator=(const FileSizeLimit &) = delete;
    ~FileSizeLimit()
    {
        setrlimit(RLIMIT_FSIZE, &m_before);
        std::signal(SIGXFSZ, m_handler);
    }

private:
    rlimit m_before {};
    void (*m_handler)(int);
};
#endif

} // namespace castello::test
