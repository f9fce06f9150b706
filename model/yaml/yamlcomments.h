// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

/// Carries comments over to YAML that was emitted from values. Neither function changes what a text
/// means: if a comment would do that, the text is returned as it was.
namespace castello {

/// `emitted` with the comments and empty lines of `original`, each at the line that it belonged to.
[[nodiscard]] QByteArray withCommentsOf(const QByteArray &emitted, const QByteArray &original);

/// Removes the end-of-line comments from `text` that `before` has and `after` lacks. Those that
/// only `after` has are added to the first line with the same key and indentation.
[[nodiscard]] QByteArray withCommentChanges(
    const QByteArray &text, const QByteArray &before, const QByteArray &after);

} // namespace castello
