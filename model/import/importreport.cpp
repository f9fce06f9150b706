// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/importreport.h"

#include "model/base/printable.h"

#include <QStringList>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Files are of others: what they say must not steer a terminal, nor fill it.
QString cellText(QString text)
{
    constexpr qsizetype kLongestCell = 400;
    if (text.size() > kLongestCell) {
        text = text.first(kLongestCell) + u'…';
    }
    return printable(text);
}

} // namespace

QString SourcePlace::toString() const
{
    return line > 0 ? source + u':' + QString::number(line) : source;
}

QString ImportNote::where() const
{
    return furtherLines > 0 ? place.toString() + u" (+%1)"_s.arg(furtherLines) : place.toString();
}

QString ImportNote::values() const
{
    return before.isEmpty() || before == after ? after
        : after.isEmpty()                      ? before
                                               : before + u" → "_s + after;
}

QString ImportNote::toString() const
{
    QStringList parts {where(), subject, values(), reason};
    parts.removeAll(QString());
    return parts.join(u": "_s);
}

QString titleOf(ImportNote::Kind kind)
{
    switch (kind) {
    case ImportNote::Kind::Read:
        return ImportText::tr("Imported values");
    case ImportNote::Kind::Assumed:
        return ImportText::tr("Assumed values");
    case ImportNote::Kind::LeftOut:
        return ImportText::tr("Settings not imported");
    case ImportNote::Kind::PassedBy:
        break;
    }
    return ImportText::tr("Skipped by the import");
}

void ImportReport::add(const ImportNote &note)
{
    const qsizetype before = m_seen.size();
    m_seen.insert(note.toString());
    if (m_seen.size() == before) {
        return;
    }
    const QString row
        = QStringList {note.place.source, note.subject, note.values(), note.reason}.join(u'\n');
    if (m_rows.contains(row)) {
        ++m_notes[m_rows.value(row)].furtherLines;
        return;
    }
    m_rows.insert(row, m_notes.size());
    m_notes.append({note.kind,
        {cellText(note.place.source), note.place.line},
        cellText(note.subject),
        cellText(note.reason),
        cellText(note.before),
        cellText(note.after)});
}

void ImportReport::leaveOut(const SourcePlace &place, const QString &subject, const QString &reason)
{
    add({ImportNote::Kind::LeftOut, place, subject, reason});
}

void ImportReport::passBy(const QString &file, const QString &reason)
{
    add({ImportNote::Kind::PassedBy, {file}, {}, reason});
}

void ImportReport::addObstacle(const ImportNote &note)
{
    const qsizetype before = m_notes.size();
    add(note);
    m_obstacles += m_notes.sliced(before);
}

QList<ImportNote> ImportReport::notes() const
{
    QList<ImportNote> sorted = m_notes;
    std::ranges::stable_sort(sorted, {}, &ImportNote::kind);
    return sorted;
}

} // namespace castello
