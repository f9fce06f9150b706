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
    /// Files that are only starting points: the user's version is kept, and is no conflict.
    QStringList defaults {};
    std::optional<ConflictSide> winner {}; ///< nothing = conflicts stay unresolved
};

/// How a branch takes the files in.
struct GitUpdate
{
    QString before; ///< the commit that the branch is at; empty = there is no such branch yet
    QString after; ///< that it will be at; the same when there is nothing to bring
    QList<FileChange> changes; ///< by path; may be empty although there is something to bring
                               /// The GeneratedTree::defaults that keep the user's version although
                               /// the castle changed them.
    QStringList keptByHand;
    /// Without a winner, every later update reports these again.
    QList<GitConflict> conflicts;

    [[nodiscard]] bool isNeeded() const { return before != after; }
};

/// Makes the commits that would bring the files into the branch as it was last fetched; `after` is
/// then what pushBranch takes. The user's changes are merged with them: see mergeManifests. Errors:
/// InvalidInput (a secret file, which must not be stored in Git in plaintext), Unexpected.
[[nodiscard]] Async<GitUpdate> prepareUpdate(GitCopy copy, GeneratedTree tree, QDateTime now);

/// The files as they were last made of the castle, whatever a person did to them since, by path.
/// Errors: Unexpected (the copy is damaged).
[[nodiscard]] Async<QMap<QString, QByteArray>> readGeneratedFiles(GitCopy copy, QUuid castle);

} // namespace castello
