// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/run/journal.h"
#include "backends/run/planrunner.h"
#include "model/base/diagnostic.h"
#include "model/plan/plan.h"

#include <memory>
#include <stop_token>

/// The stages of a deploy or a destroy. workflow.h puts them in order.

namespace castello {

/// The plan with what it was made from.
struct PlannedWorld
{
    Plan plan;
    ClusterPointer cluster; ///< as it was seen; carries the plan out
    QList<Diagnostic> findings {}; ///< of the preflight; errors stand in the way
};

/// Waits for what an interrupted run left going, observes and plans. Changes nothing.
[[nodiscard]] Async<PlannedWorld> observeAndPlan(
    SitePointer site, Plan::Purpose purpose, std::stop_token stop);

/// The same, and before a deploy whether the providers are ready for it (`preflight/`): the plan is
/// not to be run while there are errors among the findings.
[[nodiscard]] Async<PlannedWorld> planAndCheck(
    SitePointer site, Plan::Purpose purpose, std::stop_token stop);

/// The same, with what stands in the way as an error. Errors: also Conflict.
[[nodiscard]] Async<PlannedWorld> makePlan(
    SitePointer site, Plan::Purpose purpose, std::stop_token stop);

/// Who may change a castle: nobody else does while this is held. Take it before the plan that is
/// to be run, so that the plan is of a world that stays. Errors: as Journal::open.
[[nodiscard]] Result<std::shared_ptr<Journal>> takeJournal(const Site &site);

/// Whether the castle lets this plan be run at all. Errors: Conflict when it is protected and the
/// plan destroys something.
[[nodiscard]] Result<void> requireUnprotected(const Castle &castle, const Plan &plan);

/// Errors: Conflict if the plan has lostVolumes and does not allow that.
[[nodiscard]] Result<void> requireAcceptedLosses(const Plan &plan);

/// Runs a plan that the person has seen and agreed to; `hold` pauses it. Errors, with nothing done:
/// as requireUnprotected, requireAcceptedLosses, takeLease and runPlan.
[[nodiscard]] Async<RunOutcome> carryOut(ClusterPointer cluster,
    std::shared_ptr<Journal> journal,
    Plan plan,
    RunEventSink sink,
    std::stop_token stop,
    std::shared_ptr<RunHold> hold = {});

} // namespace castello
