// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QString>

/// A castle file and the clone around it may come from somebody else, with any paths and symbolic
/// links.

namespace castello {

/// Whether `path` is `folder` or below it after all symbolic links are resolved, including dangling
/// ones. Neither has to exist. Git's own folder `.git` counts as outside.
[[nodiscard]] bool isInside(const QString &folder, const QString &path);

/// The same as an error that names both. Errors: InvalidInput.
[[nodiscard]] Result<void> requireInside(const QString &folder, const QString &path);

/// The top of the Git work tree that contains the castle's folder, or the folder itself if there is
/// none. A work tree that is the whole home folder does not count.
[[nodiscard]] QString castleBoundary(const QString &folder);

} // namespace castello
