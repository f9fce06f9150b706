// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QFile>

namespace castello {

/// Who may read a file.
enum class Readers {
    Usual, ///< as the previous file, the folder or the umask allows
    Owner,
};

/// Opens a file for writing. If that creates the file, only its owner has access from the start.
/// Errors: PermissionDenied.
[[nodiscard]] Result<void> openPrivate(QFile &file, QIODevice::OpenMode mode);

/// Creates or replaces a file atomically. A symbolic link stays, and its target is replaced.
/// Errors: PermissionDenied, Conflict (another program has the file open), Unexpected (the disk is
/// full).
[[nodiscard]] Result<void> replaceFile(
    const QString &path, const QByteArray &content, Readers readers = Readers::Usual);

/// Never replaces an existing file. Errors: as replaceFile.
[[nodiscard]] Result<void> renameFile(const QString &from, const QString &to);

/// Waits until the disk has everything that was written.
[[nodiscard]] bool flushToDisk(QFile &file);

/// Gives an error of these functions the caller's code and message. A Conflict stays as it is,
/// because advice about permissions or space would mislead.
[[nodiscard]] std::unexpected<Error> writeFailure(
    const Error &error, ErrorCode code, const QString &message);

} // namespace castello
