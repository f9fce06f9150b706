// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/git/gitcopy.h"
#include "model/generate/generatedfile.h"
#include "model/plan/filechange.h"

#include <QDateTime>
#include <QUuid>

namespace castello {

/// What Castello makes of a castle, for a repository that may hold other things as well.
struct GeneratedTree
{
    QUuid castle; ///< tells its files from those of other castles in the same repository
    QString castleName;
    QList<GeneratedFile> files; ///< every one that the castle has there
    /// By path, what to take for the last version of a file in place of the one that was made: what
    /// a person changed of that is changed back like something of ours.
    QMap<QString, QByteArray> agreed {};
};

/// How a branch takes the files in.
struct GitUpdate
{
    QString before; ///< the commit that the branch is at; empty = there is no such branch yet
    QString after; ///< that it will be at; the same when there is nothing to bring
    QList<FileChange> changes; ///< by path; may be empty although there is something to bring
    /// Files that a person changed in the very places that we would change: they stay as they are.
    QStringList keptByHand;

    [[nodiscard]] bool isNeeded() const { return before != after; }
};

/// Makes the commits that would bring the files into the branch as it was last fetched; `after` is
/// then what pushBranch takes. What a person changed, added or deleted there since stays. Files
/// that we made once and that are not among these go, unless a person changed them. Errors:
/// InvalidInput (a secret file, which must not lie in Git in clear), Unexpected.
[[nodiscard]] Async<GitUpdate> prepareUpdate(GitCopy copy, GeneratedTree tree, QDateTime now);

/// The files as they were last made of the castle, whatever a person did to them since, by path.
/// Errors: Unexpected (the copy is damaged).
[[nodiscard]] Async<QMap<QString, QByteArray>> readGeneratedFiles(GitCopy copy, QUuid castle);

} // namespace castello
