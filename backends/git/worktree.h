// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/git/gitremote.h"
#include "model/plan/filechange.h"

#include <QDateTime>
#include <QStringList>

#include <stop_token>

namespace castello {

/// A folder in which a person works, and which Git keeps or shall keep: its repository is the clone
/// of the remote in which it lies, else one that is made there.
struct WorkTree
{
    QString folder;
    GitRemote remote; ///< where its branch is kept besides
    bool dropsMissing
        = false; ///< a file that is gone from the disk goes from Git, too; else it stays
};

/// What keeping some files of the folder would bring.
struct KeptFiles
{
    /// Relative to the folder. One that is not there yet counts as added.
    QList<FileChange> changes;
    int commits = 0; ///< of the person's own that the remote does not have either, and would get

    [[nodiscard]] bool isNeeded() const { return !changes.isEmpty() || commits > 0; }
};

/// Looks, and changes nothing. `files` are relative to the folder. Errors: Conflict (the remote is
/// ahead, another branch is checked out, the folder is in another repository, Git is told to ignore
/// or to change a file: says what to do); else as fetchBranch.
[[nodiscard]] Async<KeptFiles> compareWithKept(
    WorkTree tree, QStringList files, std::stop_token stop);

/// Commits these files and nothing else that differs there, staged or not, and pushes the branch.
/// Does nothing when all of it is kept. Errors: as above.
[[nodiscard]] Async<void> keepFiles(
    WorkTree tree, QStringList files, QString message, QDateTime now, std::stop_token stop);

} // namespace castello
