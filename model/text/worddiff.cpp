// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/text/worddiff.h"

#include "model/text/linediff.h"

#include <QRegularExpression>
#include <QRegularExpressionMatch>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QByteArray oneWordPerLine(const QString &line)
{
    static const QRegularExpression word(uR"([\p{L}\p{N}_.-]+|[^\n])"_s);
    QByteArray lines;
    for (const QRegularExpressionMatch &match : word.globalMatch(line)) {
        lines += match.captured().toUtf8() + '\n';
    }
    return lines;
}

void extend(QList<WordRange> &ranges, int start, int length)
{
    if (ranges.isEmpty() || ranges.last().end != start) {
        ranges.append({start, start});
    }
    ranges.last().end += length;
}

} // namespace

WordDifference diffWords(const QString &before, const QString &after)
{
    WordDifference difference;
    int inBefore = 0;
    int inAfter = 0;
    for (const DiffLine &word : diffLines(oneWordPerLine(before), oneWordPerLine(after))) {
        const int length = int(QString::fromUtf8(word.text).size()) - 1;
        if (word.kind == DiffLine::Kind::Removed) {
            extend(difference.removed, inBefore, length);
        } else if (word.kind == DiffLine::Kind::Added) {
            extend(difference.added, inAfter, length);
        }
        inBefore += word.kind == DiffLine::Kind::Added ? 0 : length;
        inAfter += word.kind == DiffLine::Kind::Removed ? 0 : length;
    }
    return difference;
}

} // namespace castello
