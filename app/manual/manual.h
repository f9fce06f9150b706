// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

/// The table of commands (app/cli/commandhelp.h) in the languages of other programs.

namespace castello::cli {

[[nodiscard]] QString manCommands();
[[nodiscard]] QString manOptions();
[[nodiscard]] QString markdownCommands();
[[nodiscard]] QString markdownOptions();

/// What may follow what, as quoted words for bash, zsh and fish alike: `'BEFORE|WORD|description'`.
/// BEFORE is the words of a command so far, or an option; the WORD `FILE` stands for any file.
[[nodiscard]] QString completionRows();

} // namespace castello::cli
