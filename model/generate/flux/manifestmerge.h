// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/filechange.h"

#include <QByteArray>
#include <QList>

#include <optional>

namespace castello {

/// Three versions of one file of the workloads repository. Nothing = the file does not exist.
struct FileVersions
{
    QString path;
    std::optional<QByteArray> base; ///< as it was last generated
    std::optional<QByteArray> inGit;
    std::optional<QByteArray> generated;
    /// The result of Git's merge by lines, if that had no conflict.
    std::optional<QByteArray> mergedLines {};
};

struct FileMerge
{
    std::optional<QByteArray> content;
    /// The base of the next merge. It keeps the old value of each unresolved conflict, so that the
    /// next merge finds that conflict again.
    std::optional<QByteArray> nextBase;
    QList<GitConflict> conflicts {};
};

/// Merges a file that changed on both sides, by Kubernetes object and field. Items of lists are
/// matched by `name`. The user's comments are kept. Without a `winner`, a conflicting field keeps
/// its value in Git. A file that is encrypted, not YAML, or missing in one version conflicts as a
/// whole.
[[nodiscard]] FileMerge mergeManifests(FileVersions file, std::optional<ConflictSide> winner);

/// The generated fields that have another value in Git. Fields that were added or removed there,
/// and images that Flux updates, are left out.
[[nodiscard]] QList<GitConflict> overriddenFields(
    const QString &path, const QByteArray &generated, const QByteArray &inGit);

} // namespace castello
