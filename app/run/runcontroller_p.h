// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/enginethread.h"
#include "app/run/runcontroller.h"

namespace castello {

/// The jobs of a RunController, one at a time.
class RunController::Private
{
public:
    /// What becomes of a plan once it is made.
    enum class Then { Show, Ask, RunInLab };

    Private(RunController *controller, DocumentSession *openSession, LiveState *liveState);

    void setActivity(Activity next);
    void forgetCastle();
    void lookForUnfinishedRun();
    void begin(Activity next);
    /// Starts a short job beside the queue. False if it cannot begin: failed() has said why.
    template <class T>
    bool ask(std::function<Async<T>(SiteRequest, std::stop_token)> job,
        std::function<void(Result<T>)> then);
    void requestStop();

    void plan(Plan::Purpose purpose, Then then, std::optional<ConflictSide> winner = {});
    void run();
    void resetLab(bool deploysThen);
    void failToPlan(const Error &error, const QList<Diagnostic> &findings = {});
    void planned(const Result<PlanResult> &result, const SiteRequest &site, Then then);
    void ranTo(const Result<RunResult> &result, const Plan &plan, const SiteRequest &site);
    void showEnd(const Result<RunResult> &result, const Plan &plan, const SiteRequest &site);
    void show(const PlanResult &now, const Castle &castle);
    void askConsent(const Plan &plan);

    RunController *q;
    DocumentSession *session;
    LiveState *live;
    std::optional<SiteRequest> reported; ///< what runEnded() last told about
    std::optional<Plan::Purpose> unfinished; ///< what the run was for that did not end
    Castle plannedCastle; ///< what the plan in the live state was made for
    ImpactBasis basis; ///< of that plan

    Activity activity = Activity::Idle;
    std::stop_source stop; ///< of the job that is on
    std::shared_ptr<RunHold> hold; ///< of the run that is on; used in the engine's thread only
    bool isPaused = false; ///< the same, as it is known here
    std::stop_source stopReveal; ///< of what is asked beside the jobs
    SiteAccess access {session, &engine};
    EngineThread engine; ///< last, so that it ends first
};

} // namespace castello
