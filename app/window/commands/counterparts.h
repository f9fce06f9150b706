// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace castello {

struct SuggestedCommand;

/// Links the commands of the command line to those of the window. tst_counterparts checks that none
/// is left out.

/// The ID of the window's command for `secret set`; empty if it only makes sense in scripts.
[[nodiscard]] QString counterpartOf(const QString &command);
[[nodiscard]] QString counterpartOf(const SuggestedCommand &command);

/// Phrases besides its text by which the command palette finds a command of the window.
[[nodiscard]] QStringList searchWordsOf(const QString &id);

} // namespace castello
