// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>

namespace castello {

/// Characters of a line; `end` is excluded.
struct WordRange
{
    int start = 0;
    int end = 0;
    friend bool operator==(const WordRange &, const WordRange &) = default;
};

struct WordDifference
{
    QList<WordRange> removed; ///< in the first line
    QList<WordRange> added; ///< in the second line
};

/// The words in which two lines differ. Dots and dashes belong to a word, so that a version or an
/// address changes as a whole. Precondition: neither text has a line break.
[[nodiscard]] WordDifference diffWords(const QString &before, const QString &after);

} // namespace castello
