// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAction>
#include <QKeySequence>

namespace castello {

/// The default shortcut of a command on macOS, where some of the usual ones belong to the system or
/// type a character.
[[nodiscard]] QKeySequence macShortcut(const QString &id, const QKeySequence &usual);

/// Which entry of the application menu a command is. Qt would guess it from the translated text.
[[nodiscard]] QAction::MenuRole macMenuRole(const QString &id);

} // namespace castello
