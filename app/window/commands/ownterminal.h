// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace castello {

/// Runs a program with its arguments in a new window of the person's terminal, which on Linux stays
/// open when it fails. False when there is no terminal.
[[nodiscard]] bool runInOwnTerminal(const QStringList &command);
/// As it is typed into a shell.
[[nodiscard]] QString commandLineOf(const QStringList &command);

} // namespace castello
