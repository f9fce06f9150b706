// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/git/gitremote.h"
#include "model/base/error.h"

#include <git2.h>

#include <functional>
#include <optional>
#include <stop_token>

/// What passes between this computer and a remote, whoever asks for it. Errors as told in
/// gitcopy.h. Private to this folder.

namespace castello::git {

/// A list of one text, as libgit2 takes it.
struct OneText
{
    explicit OneText(QByteArray refspec)
        : text(std::move(refspec))
        , pointer(text.data())
        , list {&pointer, 1}
    { }
    OneText(const OneText &) = delete;
    OneText &operator=(const OneText &) = delete;

    QByteArray text;
    char *pointer;
    git_strarray list;
};

/// Makes one call to a remote, logs it, and returns libgit2's code. The log gets no URL, since
/// bug reports must not name repositories.
[[nodiscard]] int callRemote(
    const char *operation, const GitRemote &remote, const std::function<int()> &call);

/// `refs/heads/main`
[[nodiscard]] QByteArray branchName(const QString &branch);

/// The commit that the remote has its branch at; nothing when there is no such branch.
[[nodiscard]] Result<std::optional<git_oid>> askTip(const GitRemote &remote,
    const std::stop_token &stop,
    git_direction direction = GIT_DIRECTION_FETCH);

/// Moves the remote's branch to where a reference of the repository is.
[[nodiscard]] Result<void> pushReference(git_repository *repository,
    const QByteArray &reference,
    const GitRemote &remote,
    const std::stop_token &stop);

} // namespace castello::git
