// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/export/generate.h"
#include "backends/engine/flux/fluxcontrol.h"
#include "backends/engine/workflow/engine.h"
#include "backends/engine/workflow/verify.h"
#include "backends/opening/opensite.h"
#include "model/preview/impact.h"
#include "qml/workspace/livestate.h"

#include <functional>

/// What the window asks of the engine: whole jobs, each from opening the site to its result. They
/// run in the engine's thread and take and return plain values.

namespace castello {

/// What a job tells while it is on; called in the engine's thread.
struct JobListener
{
    std::function<void(const QList<RunEvent> &)> onEvents; ///< several at a time, in order
    std::function<void()> onVerifying; ///< the run ended well; what came of it is read back
};

/// A plan and the world that it was made from.
struct PlanResult
{
    Plan plan;
    WorldView world;
    QList<Diagnostic> findings {}; ///< as PlannedWorld::findings
    ImpactBasis basis {};
};

/// How a run ended.
struct RunResult
{
    bool isLabGone = false; ///< the lab's process ended while the run was on
    std::optional<RunOutcome> outcome; ///< not set = nothing was done: the world had changed
    Result<Verification> verification; ///< after a complete run
    std::optional<PlanResult> now; ///< the world when it ended, and what would be to do
};

/// Never starts the lab. Errors: NotFound (it does not run), and as openSite.
[[nodiscard]] Async<SitePointer> openLivingSite(
    SiteRequest job, std::stop_token stop, Reach reach = Reach::Providers);

/// Whether every VM was read so lately that only differences need be.
[[nodiscard]] bool isFresh(const WorldView &view);

/// Looks at the world. Never starts the lab: nothing is what one that does not run holds. With an
/// earlier look at the same castle only what differs is read, see observe, and every VM every
/// ten minutes. Errors: as openSite and observe.
[[nodiscard]] Async<std::optional<WorldView>> lookAround(
    SiteRequest job, std::optional<WorldView> before, std::stop_token stop);

/// Errors: as openSite and planAndCheck.
[[nodiscard]] Async<PlanResult> planJob(
    SiteRequest job, Plan::Purpose purpose, std::stop_token stop);

/// Runs the deploy workflow for a plan that the user has confirmed. `hold` pauses it, and is used
/// in the engine's thread only. Errors, with nothing done: also those of Workflow::perform.
[[nodiscard]] Async<RunResult> runJob(SiteRequest job,
    Plan plan,
    JobListener listener,
    std::shared_ptr<RunHold> hold,
    std::stop_token stop);

/// Never starts the lab: what it knew is gone with it. Errors: NotFound (no secrets yet), and as
/// revealFiles.
[[nodiscard]] Async<QList<GeneratedFile>> revealJob(SiteRequest job, std::stop_token stop);

/// The same of administratorKubeconfig.
[[nodiscard]] Async<QByteArray> kubeconfigJob(SiteRequest job, std::stop_token stop);

/// Steers Flux; `part` as orderFlux, which says the errors, too.
[[nodiscard]] Async<QList<ObservedKustomization>> fluxJob(
    SiteRequest job, FluxOrder order, QString part, std::stop_token stop);

/// Takes all machines out of the lab, whosever they are; nothing when it does not run. Errors: as
/// LabClient::reset, Timeout (it does not answer).
[[nodiscard]] Async<void> resetLabJob(std::stop_token stop);

} // namespace castello
