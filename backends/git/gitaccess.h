// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/git/gitremote.h"

namespace castello {

enum class GitAccess { Read, Write };

/// Logs in and starts a fetch or a push, without transferring anything. It cannot detect a
/// protected branch. Errors: as fetchBranch.
[[nodiscard]] Async<void> testGitAccess(GitRemote remote, GitAccess access, std::stop_token stop);

/// The public key of an SSH server, in the SSH wire format. No credentials are sent. Errors:
/// Unreachable, Cancelled.
[[nodiscard]] Async<QByteArray> readHostKey(QString url, std::stop_token stop);

} // namespace castello
