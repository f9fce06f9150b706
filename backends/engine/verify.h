// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/engine.h"
#include "backends/run/journal.h"

namespace castello {

/// What a look at the world right after a run showed.
struct Verification
{
    PlannedWorld now; ///< what is there, and the plan that deploys or destroys again
    QStringList leftovers; ///< of destroyed machines: one translated line each
    QString advice {}; ///< what to know before they are removed
    /// Why the run was not enough, translated, with what to do; empty when all is well.
    QString objection;
    [[nodiscard]] bool isGood() const { return objection.isEmpty(); }
};

/// Reads back. A run is good when a second plan is empty and of what it destroyed nothing is left.
/// Errors: as makePlan and findLeftovers.
[[nodiscard]] Async<Verification> verifyRun(SitePointer site, Plan done, std::stop_token stop);

/// The same; the journal, which outlives the call, is told when its run was not found good.
[[nodiscard]] Async<Verification> verifyAndNote(
    SitePointer site, Plan done, Journal *journal, std::stop_token stop);

/// Whether a plan does nothing that another, which a person agreed to, does not, and leads to the
/// same values: some of its steps may have become needless meanwhile, as when machines went on
/// booting.
[[nodiscard]] bool staysWithin(const Plan &plan, const Plan &agreed);

} // namespace castello
