// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "backends/engine/workflow/deployworkflow.h"

namespace castello::cli {

/// A view that prints the progress and the failures of a run. The caller adds what shows the
/// proposal and what asks.
[[nodiscard]] WorkflowView consoleView(const Console *console);

/// Deploys or destroys, and asks first unless `isConfirmed`. Returns the exit code.
[[nodiscard]] Async<int> runSite(SitePointer site,
    DeployOptions options,
    bool isConfirmed,
    const Console *console,
    std::stop_token stop);

} // namespace castello::cli
