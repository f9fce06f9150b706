// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "backends/engine/core/generatedfolder.h"
#include "backends/engine/core/site.h"

namespace castello::cli {

/// Writes every file that follows from the castle below a folder, and tells where they are and
/// what was found there; returns that. Errors: those of writeRepositories.
[[nodiscard]] Async<FolderFindings> writeFiles(
    SitePointer site, QString folder, const Console *console, std::stop_token stop);

} // namespace castello::cli
