// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

namespace castello::windows {

// The Windows part of files.h. Errors have a code and a detail, but no message.

/// Creates an empty file that only this user and the system can open, unless the file exists.
[[nodiscard]] Result<void> createPrivate(const QString &path, bool mustBeNew);

/// Windows cannot move or replace a file that any program has open, such as a virus scanner. This
/// retries for two seconds, and then fails with Conflict.
[[nodiscard]] Result<void> moveFile(const QString &from, const QString &to, bool mayReplace);

} // namespace castello::windows
