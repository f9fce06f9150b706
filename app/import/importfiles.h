// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/importsources.h"

#include <QStringList>

#include <stop_token>

namespace castello {

struct CollectedFiles
{
    ImportSources sources;
    QString folder; ///< that the names are relative to
};

/// Reads files, and of folders what may be an input, but for hidden ones. What they name is read
/// only from below the folder that all are in. Errors: NotFound, naming what cannot be read;
/// InvalidInput, naming a limit; Cancelled.
[[nodiscard]] Result<CollectedFiles> collectFiles(
    const QStringList &paths, const std::stop_token &stop);

/// One file of at most kLargestImportedFile; `-` is standard input. Errors: the same.
[[nodiscard]] Result<QByteArray> readImportedFile(const QString &path);

} // namespace castello
