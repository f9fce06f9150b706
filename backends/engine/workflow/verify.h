// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/workflow/engine.h"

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

/// A run is good when the plan made after it is empty, and nothing that it destroyed is left.
/// Errors: as findLeftovers.
[[nodiscard]] Async<Verification> verifyRun(PlannedWorld now, Plan done, std::stop_token stop);

/// Whether a plan does nothing that another, which a person agreed to, does not, and leads to the
/// same values: some of its steps may have become needless meanwhile, as when machines went on
/// booting.
[[nodiscard]] bool staysWithin(const Plan &plan, const Plan &agreed);

} // namespace castello
