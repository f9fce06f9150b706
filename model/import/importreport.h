// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/importtext.h"

#include <QHash>
#include <QList>
#include <QSet>

namespace castello {

struct SourcePlace
{
    QString source; ///< a file, or a living machine; empty = none
    int line = 0; ///< 0 = all of it

    [[nodiscard]] QString toString() const;
    friend bool operator==(const SourcePlace &, const SourcePlace &) = default;
};

/// One row of the table that tells how a castle came of other files. Never holds a secret.
struct ImportNote
{
    enum class Kind {
        Read,
        Assumed, ///< no file tells it
        LeftOut, ///< a file tells it, and the castle does not
        PassedBy, ///< a whole file
    };
    Kind kind = Kind::Read;
    SourcePlace place;
    QString subject;
    QString reason {}; ///< translated; and what to do, if anything
    QString before {}; ///< in the files
    QString after {}; ///< in the castle
    int furtherLines = 0; ///< of the same source, of which the same is to be said

    /// `talconfig.yaml:12 (+3)`
    [[nodiscard]] QString where() const;

    /// `old → new`, or the one that there is.
    [[nodiscard]] QString values() const;
    /// `talconfig.yaml:12: nodes.0.installDisk: …`
    [[nodiscard]] QString toString() const;
    friend bool operator==(const ImportNote &, const ImportNote &) = default;
};

/// Translated heading of the rows of a kind.
[[nodiscard]] QString titleOf(ImportNote::Kind kind);

/// Collects notes, each once.
class ImportReport
{
public:
    void add(const ImportNote &note);
    void leaveOut(const SourcePlace &place, const QString &subject, const QString &reason);
    void passBy(const QString &file, const QString &reason);
    /// A note that explains it when there is no machine in the end.
    void addObstacle(const ImportNote &note);

    /// By kind, then as they came.
    [[nodiscard]] QList<ImportNote> notes() const;
    [[nodiscard]] const QList<ImportNote> &obstacles() const { return m_obstacles; }

private:
    QList<ImportNote> m_notes;
    QList<ImportNote> m_obstacles;
    QSet<QString> m_seen;
    QHash<QString, qsizetype> m_rows; ///< by all but their line
};

} // namespace castello
