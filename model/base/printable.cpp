// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/base/printable.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

QString printable(QString line)
{
    if (line.contains(u'\x1b')) {
        static const QRegularExpression sequence(u"\x1b\\[[0-?]*[ -/]*[@-~]"_s); // ECMA-48 CSI
        line.remove(sequence);
    }
    return line.removeIf([](QChar letter) {
        const char16_t code = letter.unicode();
        return (code < 0x20 && code != u'\t') || (code >= 0x7f && code < 0xa0)
            || (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
    });
}

QString printableLines(const QString &text)
{
    QStringList lines = text.split(u'\n');
    std::ranges::transform(lines, lines.begin(), printable);
    return lines.join(u'\n');
}

} // namespace castello
