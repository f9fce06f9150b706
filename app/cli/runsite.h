// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "backends/engine/engine.h"

namespace castello::cli {

/// What a person agreed to before anything was looked at.
struct Consent
{
    bool toAnything = false; ///< --yes
    std::optional<Plan> plan {}; ///< to this, and to nothing beyond it
    bool toNoBackup = false; ///< --without-data
    bool toDataLoss = false; ///< --allow-data-loss
};

/// Runs a plan that was agreed to, and tells how it goes; whether it came to its end. Errors: as
/// carryOut.
[[nodiscard]] Async<bool> runShown(PlannedWorld planned,
    std::shared_ptr<Journal> journal,
    const Console *console,
    std::stop_token stop);

/// Plan, ask, run, verify; the heart of deploy, destroy and rehearse. Returns the exit code.
/// Errors: also Conflict when more would have to be done than was agreed to.
[[nodiscard]] Async<int> runSite(SitePointer site,
    Plan::Purpose purpose,
    Consent consent,
    const Console *console,
    std::stop_token stop);

} // namespace castello::cli
