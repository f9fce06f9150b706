// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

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

[[nodiscard]] QString toString(FileChange::Kind kind); ///< stable name: `added`

} // namespace castello
