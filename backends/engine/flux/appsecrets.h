// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/generate/flux/gitversions.h"

namespace castello {

/// The Secrets of the castle's applications and private charts, encrypted for the operators and the
/// cluster.
struct AppSecrets
{
    QMap<QString, QByteArray> files; ///< by application
    QMap<QString, QByteArray> chartLogins; ///< by chart
    QMap<QString, QByteArray> imageLogins; ///< by path
    QStringList notes; ///< translated: which key store entries are written to Git or are missing
    std::optional<Error> obstacle; ///< why `files` is incomplete and must not be pushed
};

/// Reads the key store. Unchanged values keep their ciphertext, so an unchanged Secret gives the
/// same file. A value that the key store lacks is taken from the file in Git, which another
/// operator wrote. Errors: Cancelled.
[[nodiscard]] Async<AppSecrets> encryptAppSecrets(
    SitePointer site, WorkloadsFiles files, std::stop_token stop);

} // namespace castello
