// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/showimport.h"

#include "model/base/text.h"

#include <algorithm>
#include <array>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

using ImportRow = std::array<QString, 4>;

/// Columns are as wide as most of their cells; a longer one pushes its row on.
void printImportRows(const QList<ImportRow> &rows, const Console &console)
{
    constexpr qsizetype kWidestColumn = 44;
    std::array<qsizetype, 4> widths {};
    for (const ImportRow &row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths.at(i)
                = std::max(widths.at(i), row.at(i).size() > kWidestColumn ? 0 : row.at(i).size());
        }
    }
    for (const ImportRow &row : rows) {
        QString line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            if (widths.at(i) > 0 || !row.at(i).isEmpty()) {
                line += u"  "_s + row.at(i).leftJustified(widths.at(i));
            }
        }
        while (line.endsWith(u' ')) {
            line.chop(1);
        }
        console.print(line);
    }
}

/// Files that are passed by for one reason stand together.
void printPassedBy(const QList<ImportNote> &notes, const Console &console)
{
    constexpr qsizetype kMostNames = 40;
    QMap<QString, QStringList> byReason;
    for (const ImportNote &note : notes) {
        byReason[note.reason].append(note.place.toString());
    }
    for (const auto &[reason, names] : byReason.asKeyValueRange()) {
        QStringList shown = names.mid(0, kMostNames);
        if (names.size() > kMostNames) {
            shown.append(
                Text::tr("%n more (--json lists all)", nullptr, int(names.size() - kMostNames)));
        }
        console.print(u"  %1: %2"_s.arg(shown.join(u", "_s), reason));
    }
}

} // namespace

void showImportNotes(const QList<ImportNote> &notes, const Console &console)
{
    using Kind = ImportNote::Kind;
    for (const Kind kind : {Kind::Read, Kind::Assumed, Kind::LeftOut, Kind::PassedBy}) {
        QList<ImportNote> own = notes;
        own.removeIf([kind](const ImportNote &note) { return note.kind != kind; });
        if (own.isEmpty()) {
            continue;
        }
        console.print(titleOf(kind));
        QList<ImportRow> rows;
        for (const ImportNote &note : std::as_const(own)) {
            rows.append({note.subject, note.where(), note.values(), note.reason});
        }
        kind == Kind::PassedBy ? printPassedBy(own, console) : printImportRows(rows, console);
        console.print({});
    }
}

QJsonArray importNotesToJson(const QList<ImportNote> &notes)
{
    static const QStringList kinds {u"read"_s, u"assumed"_s, u"leftOut"_s, u"passedBy"_s};
    QJsonArray rows;
    for (const ImportNote &note : notes) {
        rows.append(QJsonObject {{u"kind"_s, kinds.at(int(note.kind))},
            {u"source"_s, note.place.source},
            {u"line"_s, note.place.line},
            {u"subject"_s, note.subject},
            {u"before"_s, note.before},
            {u"after"_s, note.after},
            {u"reason"_s, note.reason}});
    }
    return rows;
}

} // namespace castello::cli
