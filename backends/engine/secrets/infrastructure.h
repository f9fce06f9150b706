// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"

/// The infrastructure repository: what it takes to reach the castle from another computer lies
/// there before there is a machine. Precondition of all: site->infrastructure is set.

namespace castello {

/// The castle's own file, its encrypted secrets and the keys of the workloads repository, from the
/// castle's folder. Those that are made later are among them.
[[nodiscard]] QStringList filesToKeep(const Site &site);

/// For the notes of a plan: what would be committed and pushed, or why that is not possible; empty
/// = all of it is kept. Errors: Cancelled.
[[nodiscard]] Async<QString> describeKeeping(SitePointer site, std::stop_token stop);

/// Commits the files and pushes. Errors: those of keepFiles.
[[nodiscard]] Async<void> keepInfrastructure(SitePointer site, std::stop_token stop);

} // namespace castello
