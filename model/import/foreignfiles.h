// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignvalue.h"
#include "model/import/importsources.h"

#include <QHash>

namespace castello {

/// UTF-8 with plain line ends and no byte order mark, of that or of UTF-16, as Windows writes it.
[[nodiscard]] QByteArray withPlainEncoding(const QByteArray &text);

/// The files of an import, named or lying beside those, and which of them somebody saw to.
class ForeignFiles
{
public:
    /// Both must outlive it.
    ForeignFiles(const ImportSources &sources, ImportReport &report);

    [[nodiscard]] QStringList named() const { return m_named.keys(); }
    [[nodiscard]] bool isNamed(const QString &name) const { return m_named.contains(name); }
    /// Those right in a folder, in order.
    [[nodiscard]] QStringList filesIn(const QString &folder) const;
    [[nodiscard]] std::optional<QByteArray> text(const QString &name);

    /// The documents of a text that is, or was made of, that file. Errors: InvalidInput, naming the
    /// line.
    [[nodiscard]] static Result<QList<ForeignValue>> parse(
        const QString &name, const QByteArray &text);
    /// Those of a SOPS file without its metadata, opened if a key does; others as they are.
    [[nodiscard]] QList<ForeignValue> opened(const QString &name, QList<ForeignValue> documents);

    void settle(const QString &name) { m_settled.insert(name); }
    [[nodiscard]] bool isSettled(const QString &name) const { return m_settled.contains(name); }
    /// Settles it with a note.
    void passBy(const QString &name, const QString &reason);

private:
    const ImportSources &m_sources;
    ImportReport &m_report;
    QMap<QString, QByteArray> m_named;
    QHash<QString, QStringList> m_namedIn; ///< by folder
    QHash<QString, std::optional<QByteArray>> m_beside;
    QSet<QString> m_settled;
};

} // namespace castello
