// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/filewriter.h"

#include <QUuid>

namespace castello {

/// What a person should know about a folder of generated files; paths relative to it.
struct FolderFindings
{
    QStringList leftAlone; ///< somebody else wrote or changed them
    QStringList outdated; ///< as we wrote them, but the castle has them no more
    QStringList remarks {}; ///< translated: what could not be written, and how to get it
    friend bool operator==(const FolderFindings &, const FolderFindings &) = default;
};

/// Brings a folder, which may hold other things as well, up to date with a castle's files. Writes
/// only where there is nothing or what it wrote itself, and never deletes. What it wrote is told by
/// `.castello/ID.sha256` in the folder, which `sha256sum --check` reads; it belongs into Git with
/// the files. Errors: those of writeGeneratedFiles.
[[nodiscard]] Result<FolderFindings> updateGeneratedFolder(const QString &folder,
    const QUuid &castle,
    const QList<GeneratedFile> &files,
    const FileEncryption &encryption);

/// Where that folder says what was written, relative to it.
[[nodiscard]] QString writtenListOf(const QUuid &castle);

/// Whether the file is as updateGeneratedFolder left it.
[[nodiscard]] bool isAsWritten(const QString &folder, const QUuid &castle, const QString &path);

} // namespace castello
