// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"

#include <QMap>

namespace castello::cli {

/// The files below a folder, by path; those that are no manifests without their content.
[[nodiscard]] QMap<QString, QByteArray> readRepositoryFolder(const QString &folder);

/// Examines each of the clusters' folders and tells the result. `place`: where the files lie; may
/// be empty. Returns the exit code. Errors: NotFound when there is no such folder.
[[nodiscard]] Result<int> showDoctor(const Console &console,
    const QMap<QString, QByteArray> &files,
    const QStringList &folders,
    const QString &place);

} // namespace castello::cli
