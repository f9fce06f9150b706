// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace castello {

/// A log file that has reached this size is renamed to `NAME.1`, which replaces the one before.
inline constexpr qint64 kLargestLogFile = qint64(2) * 1024 * 1024;

/// From now on, Castello's categories are appended to `file`, and with `isVerbose` also written to
/// standard error. Several processes can share the file. If it cannot be written, lines are lost
/// and the program goes on. Call it before other threads start.
void startLog(const QString &file, bool isVerbose);

/// Names the castle that the following lines of this process are about.
void setLoggedCastle(const QString &name);

/// The last `count` lines about one castle, oldest first.
[[nodiscard]] QStringList readLog(const QString &file, const QString &castle, qsizetype count);

} // namespace castello
