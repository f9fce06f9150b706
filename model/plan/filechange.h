// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

namespace castello {

/// What happens to a file of a repository.
struct FileChange
{
    enum class Kind { Added, Changed, Deleted };
    QString path;
    Kind kind = Kind::Added;
    friend bool operator==(const FileChange &, const FileChange &) = default;
};

/// Of a version that stands in the castle and in a file of its repository.
struct VersionChange
{
    QString key; ///< in the castle: `versions.traefik`, `charts.podinfo.version`
    QString before;
    QString after;
    friend bool operator==(const VersionChange &, const VersionChange &) = default;
};

/// A field, an object or a file that was changed differently in Git and by the castle.
struct GitConflict
{
    QString path;
    QString object {}; ///< `Deployment/blog`; empty = the whole file
    QString field {}; ///< `spec.replicas`; empty = the whole object
    /// The two values, if both are short and neither can be a secret.
    QString inGit {};
    QString inCastle {};
    friend bool operator==(const GitConflict &, const GitConflict &) = default;
};

/// The side whose values are kept in all conflicts.
enum class ConflictSide { Castle, Git };

[[nodiscard]] QString toString(FileChange::Kind kind); ///< stable name: `added`
[[nodiscard]] QString toString(ConflictSide side); ///< stable name: `castle`, `git`
[[nodiscard]] std::optional<ConflictSide> conflictSideNamed(QStringView name);
/// Translated: the file, the object and the field, with both values where they can be shown.
[[nodiscard]] QString toText(const GitConflict &conflict);

} // namespace castello
