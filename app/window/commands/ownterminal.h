// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace castello {

/// Runs a program with its arguments in a new window of the person's terminal, which stays
/// open when it fails. False when there is no terminal.
[[nodiscard]] bool runInOwnTerminal(const QStringList &command);
/// Writes a script for the Terminal of macOS, which deletes itself and runs the command. Returns
/// its path, or nothing if it cannot be written.
[[nodiscard]] QString writeCommandFile(const QStringList &command);
/// As it is typed into a shell.
[[nodiscard]] QString commandLineOf(const QStringList &command);

} // namespace castello
