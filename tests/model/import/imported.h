// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "model/document/castledocument.h"
#include "model/import/importcastle.h"
#include "tests/support/files.h"
#include "tests/support/sourcetree.h"

#include <algorithm>

namespace castello::test {

struct Imported
{
    std::optional<Castle> castle;
    QStringList left; ///< left out or passed by
    QStringList assumed;
    QStringList all;
    QMap<QString, QString> after; ///< what the table shows as being in the castle, by subject
    QStringList errors; ///< the rules that the castle breaks
    QByteArray text;
    QString error;

    /// `oak controlplane 10.1.0.11`, of each.
    [[nodiscard]] QStringList machines() const
    {
        QStringList lines;
        for (const Machine &machine : castle ? machinesOf(*castle) : QList<Machine>()) {
            lines.append(QStringLiteral("%1 %2 %3")
                    .arg(machine.name,
                        machine.role == MachineRole::Worker ? QStringLiteral("worker")
                                                            : QStringLiteral("controlplane"),
                        machine.address().toString()));
        }
        return error.isEmpty() ? lines : QStringList {error};
    }
};

inline Imported importedOf(const ImportSources &sources)
{
    Imported read;
    const auto result = importCastle(sources);
    if (!result) {
        read.error = result.error().toString();
        return read;
    }
    read.text = result->text;
    const auto document = CastleDocument::fromText(result->text);
    read.castle = document.castle();
    for (const Diagnostic &finding : document.diagnostics()) {
        read.errors
            += finding.severity == Severity::Error ? QStringList {finding.rule} : QStringList();
    }
    for (const ImportNote &note : result->notes) {
        read.all.append(note.toString());
        read.after.insert(note.subject, note.after);
        if (note.kind != ImportNote::Kind::Read) {
            (note.kind == ImportNote::Kind::Assumed ? read.assumed : read.left)
                .append(note.toString());
        }
    }
    return read;
}

inline Imported imported(const QList<ForeignFile> &files)
{
    return importedOf({.files = files});
}

/// A file or folder of tests/data/import.
inline QList<ForeignFile> importSample(const QString &name)
{
    const QString path = QStringLiteral("tests/data/import/") + name;
    if (QFileInfo(sourcePath(path)).isFile()) {
        return {{name.section(u'/', -1), contentOf(sourcePath(path))}};
    }
    QList<ForeignFile> files;
    for (const QString &file : sourceFiles({path}, {})) {
        files.append({file.sliced(path.size() + 1), contentOf(sourcePath(file))});
    }
    return files;
}

inline bool mentions(const QStringList &lines, const QString &word)
{
    return std::ranges::any_of(lines, [&word](const QString &line) { return line.contains(word); });
}

} // namespace castello::test

/// Fails with all the rows when none has the text.
#define CASTELLO_MENTIONS(lines, text)                                                             \
    QVERIFY2(castello::test::mentions(lines, QStringLiteral(text)), qPrintable((lines).join(u'\n')))
