// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

/// Guards against a castle that points at the files or the secrets of another one.

namespace castello {

struct Site;

/// Errors: InvalidInput if a file that Castello keeps beside the castle leads out of the castle's
/// repository or folder.
[[nodiscard]] Result<void> requireOwnFiles(const Site &site);

/// Records on this computer that the open bundle is this castle's. Call it when the bundle was
/// created for the castle, or when the castle's machines have accepted it.
void rememberOwnBundle(const Site &site);

/// Call it before the open bundle is encrypted for other recipients than it has. Errors:
/// InvalidInput if it is, or may be, the bundle of another castle.
[[nodiscard]] Result<void> requireOwnBundle(const Site &site);

} // namespace castello
