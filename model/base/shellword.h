// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// A text as one word of a command for a POSIX shell, whatever is in it: what a castle says ends up
/// in commands that a person runs, and the castle may be somebody else's. Plain words stay as they
/// are; others come in single quotes. Line breaks become blanks.
[[nodiscard]] QString shellWord(QString text);

/// The same for PowerShell and cmd.exe. They share no way to quote `$`, `%`, a backtick or
/// typographic quotes. Such a word is correct in PowerShell, and remains one harmless argument in
/// cmd.exe.
[[nodiscard]] QString windowsShellWord(QString text);

/// For a command that the user runs on this computer, not on a server.
[[nodiscard]] QString localShellWord(const QString &text);

} // namespace castello
