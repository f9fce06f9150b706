// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/git/gitremote.h"

#include <QMap>

#include <optional>
#include <stop_token>

namespace castello {

/// What this computer has of a remote branch: a repository without a work tree, in which nobody
/// works. It may be deleted at any time; fetching makes it again.
///
/// Errors of the calls that reach the remote: PermissionDenied (it does not let us in, or is not
/// known to this computer), NotFound (no such repository), Unreachable, Cancelled.
struct GitCopy
{
    QString folder;
    GitRemote remote;
};

/// Fetches the branch. Returns the commit that it is at; empty when there is no such branch yet.
[[nodiscard]] Async<QString> fetchBranch(GitCopy copy, std::stop_token stop);

/// Moves the remote branch to a commit that the copy has and that follows from what it is at.
/// Errors: also Conflict, when somebody moved it meanwhile: fetch, and begin again.
[[nodiscard]] Async<void> pushBranch(GitCopy copy, QString commit, std::stop_token stop);

/// A file of the branch as it was last fetched; nothing when it has no such file.
/// Errors: Unexpected (the copy is damaged).
[[nodiscard]] Result<std::optional<QByteArray>> readBranchFile(
    const GitCopy &copy, const QString &path);

/// All of them, by path. Errors: as above.
[[nodiscard]] Result<QMap<QString, QByteArray>> readBranchFiles(const GitCopy &copy);

/// Those of a commit that the copy has. Errors: as above.
[[nodiscard]] Result<QMap<QString, QByteArray>> readCommitFiles(
    const GitCopy &copy, const QString &commit);

} // namespace castello
