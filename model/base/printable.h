// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// One line without line breaks, terminal escape sequences and characters that reverse the text.
[[nodiscard]] QString printable(QString line);

/// The same for each line of a text.
[[nodiscard]] QString printableLines(const QString &text);

} // namespace castello
