// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QOperatingSystemVersion>
#include <QString>

#define CASTELLO_SKIP_ON_WINDOWS(reason)                                                           \
    do {                                                                                           \
        if (castello::test::kIsWindows) {                                                          \
            QSKIP(reason);                                                                         \
        }                                                                                          \
    } while (false)

namespace castello::test {

constexpr bool kIsWindows
    = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::Windows;
constexpr bool kIsMac = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::MacOS;

/// Sets an environment variable, also to text that the ANSI code page of Windows lacks.
void setVariable(const char *name, const QString &value);

/// Moves Castello's settings, state and cache into this folder.
void useCastelloHome(const QString &folder);

/// Also moves the user's home folder, and the settings of other programs that Castello reads.
void useUserHome(const QString &folder);

/// Whether the file exists and no other user has access to it.
[[nodiscard]] bool isPrivateFile(const QString &path);

/// Ends a process at once, as a crash does.
[[nodiscard]] bool killProcess(int id);

} // namespace castello::test
