// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"

#include <QByteArrayView>
#include <QList>
#include <QString>

#include <optional>

namespace castello {

/// A UTF-8 text that knows its lines: turns byte offsets, which the YAML libraries count in, into
/// positions for people. A view; the bytes must outlive it.
class SourceText
{
public:
    /// A byte order mark at the start is left out of what follows.
    explicit SourceText(QByteArrayView bytes);

    /// Something that no YAML text may hold.
    struct Flaw
    {
        qsizetype offset = 0;
        QString message; ///< translated
    };
    /// The first byte that is not UTF-8, control character or lone carriage return.
    [[nodiscard]] std::optional<Flaw> findFlaw() const;

    /// Without the byte order mark; offsets count from here.
    [[nodiscard]] QByteArrayView bytes() const { return m_bytes; }
    [[nodiscard]] QByteArrayView from(qsizetype offset) const;
    /// Offsets outside the text become its nearest end.
    [[nodiscard]] TextPosition positionAt(qsizetype offset) const;

private:
    QByteArrayView m_bytes;
    QList<qsizetype> m_lineStarts;
    /// The last position that was asked for, so that a long line is counted once.
    struct Counted
    {
        qsizetype offset = 0;
        int column = 1;
    };
    mutable Counted m_counted;
};

/// Converts a text that starts with the byte order mark of UTF-16, as Windows PowerShell writes it.
/// Any other text, and a damaged one, is returned unchanged.
[[nodiscard]] QByteArray withUtf16Converted(const QByteArray &bytes);

} // namespace castello
