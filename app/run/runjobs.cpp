// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a RunController does between a wish and its result.
#include "app/run/runcontroller_p.h"
#include "backends/run/journal.h"

#include <QTimer>

#include <algorithm>

namespace castello {

RunController::Private::Private(
    RunController *controller, DocumentSession *openSession, LiveState *liveState)
    : q(controller)
    , session(openSession)
    , live(liveState)
{ }

void RunController::Private::setActivity(Activity next)
{
    if (next != activity) {
        activity = next;
        isPaused = false;
        access.setLocked(next != Activity::Idle);
        Q_EMIT q->activityChanged();
    }
}

void RunController::Private::forgetCastle()
{
    live->setPlan({});
    live->setCloud(access.cloud());
    if (activity == Activity::Planning) {
        q->cancel(); // nobody would look at the plan
    }
    lookForUnfinishedRun();
}

void RunController::Private::lookForUnfinishedRun()
{
    unfinished = Journal::unfinishedPurpose(access.journalFolder());
    Q_EMIT q->unfinishedRunChanged();
}

void RunController::Private::begin(Activity next)
{
    stop = {};
    setActivity(next);
}

void RunController::Private::requestStop()
{
    // Over there, because whoever waits is woken by the thread that stops.
    engine.post([source = stop]() mutable { source.request_stop(); });
}

void RunController::Private::plan(
    Plan::Purpose purpose, Then then, std::optional<ConflictSide> winner)
{
    if (then == Then::Ask && live->plan() && live->isPlanCurrent()
        && live->plan()->purpose == purpose && !live->plan()->isWithoutData && !winner
        && !live->plan()->conflictWinner) {
        askConsent(*live->plan());
        return;
    }
    auto site = access.request(purpose);
    if (!site) {
        failToPlan(site.error());
        return;
    }
    site->migrations = live->migrations(site->castle);
    site->conflictWinner = winner;
    live->setPlanFailure({});
    begin(Activity::Planning);
    engine.start<PlanResult>(
        [site, purpose, token = stop.get_token()] { return planJob(*site, purpose, token); },
        q,
        [this, site, then](const Result<PlanResult> &result) {
            setActivity(Activity::Idle);
            planned(result, *site, then);
        });
}

void RunController::Private::failToPlan(const Error &error, const QList<Diagnostic> &findings)
{
    live->outdatePlan();
    plannedCastle = {}; // so that every edit takes back what is said here
    live->setPlanFailure(PlanFailure {error.toString(), findings});
    Q_EMIT q->failed(error);
}

void RunController::Private::planned(
    const Result<PlanResult> &result, const SiteRequest &site, Then then)
{
    if (!access.isOpen(site)) {
        Q_EMIT q->worldOutdated(); // another castle was opened meanwhile
        return;
    }
    if (!result) {
        if (result.error().code == ErrorCode::Occupied && site.target.isLab()
            && then == Then::Ask) {
            Q_EMIT q->labOccupied();
        } else if (result.error().code != ErrorCode::Cancelled) {
            failToPlan(result.error());
        }
        return;
    }
    if (const auto errors
        = std::ranges::count(result->findings, Severity::Error, &Diagnostic::severity)) {
        Q_EMIT q->worldSeen(result->world);
        failToPlan({ErrorCode::Conflict,
                       tr("%n problem(s) block this castle; nothing was done. See Problems.",
                           nullptr,
                           int(errors)),
                       {},
                       {}},
            result->findings);
        return;
    }
    show(*result, site.castle);
    Q_EMIT q->planReady(result->plan);
    if (then == Then::RunInLab && live->isPlanCurrent() && site.target.isLab()) {
        run();
    } else if (then != Then::Show && live->isPlanCurrent()) {
        askConsent(*live->plan());
    }
}

void RunController::Private::show(const PlanResult &now, const Castle &castle)
{
    plannedCastle = castle;
    basis = now.basis;
    Q_EMIT q->worldSeen(now.world);
    if (!live->deployed()
        || (now.plan.purpose == Plan::Purpose::Deploy && !now.plan.hasChanges())) {
        live->setDeployed(castle);
    }
    live->setPlan(now.plan, castle);
    if (castle != access.castle()) {
        live->outdatePlan(); // edited meanwhile
    }
}

void RunController::Private::askConsent(const Plan &plan)
{
    if (plan.isEmpty() && unfinished == plan.purpose) {
        run(); // changes nothing, and closes the interrupted run
    } else if (plan.isEmpty()) {
        reported = SiteRequest {access.castle(), access.target()};
        Q_EMIT q->runEnded(nothingToDo(plan));
    } else if (const auto may = requireUnprotected(session->castle(), plan); !may) {
        Q_EMIT q->failed(may.error());
    } else {
        Q_EMIT q->consentWanted(plan);
    }
}

void RunController::Private::run()
{
    const Plan agreed = *live->plan();
    auto site = access.request(agreed.purpose);
    if (!site) {
        Q_EMIT q->failed(site.error());
        return;
    }
    site->migrations = live->migrations(site->castle);
    site->conflictWinner = agreed.conflictWinner;
    site->castle = plannedCastle;
    JobListener listener;
    listener.onEvents = [this](const QList<RunEvent> &events) {
        engine.tell(q, [this, events] {
            for (const RunEvent &event : events) {
                live->handle(event);
            }
        });
    };
    listener.onVerifying = [this] {
        engine.tell(q, [this] {
            if (activity == Activity::Running) {
                setActivity(Activity::Verifying);
            }
        });
    };
    live->beginRun();
    hold = std::make_shared<RunHold>();
    begin(Activity::Running);
    Q_EMIT q->runStarted(agreed);
    engine.start<RunResult>(
        [=, held = hold, token = stop.get_token()] {
            return runJob(*site, agreed, listener, held, token);
        },
        q,
        [this, agreed, site](const Result<RunResult> &result) { ranTo(result, agreed, *site); });
}

void RunController::Private::ranTo(
    const Result<RunResult> &result, const Plan &plan, const SiteRequest &site)
{
    live->endRun();
    setActivity(Activity::Idle);
    // What was found shows in an event of its own: with many machines each has enough to do.
    QTimer::singleShot(0, q, [=, this] { showEnd(result, plan, site); });
}

void RunController::Private::showEnd(
    const Result<RunResult> &result, const Plan &plan, const SiteRequest &site)
{
    const bool isShown = result && result->now && access.isOpen(site);
    if (isShown) {
        show(*result->now, site.castle);
    } else {
        Q_EMIT q->worldOutdated();
    }
    if (isShown && plan.purpose == Plan::Purpose::Destroy && live->plan()
        && live->plan()->isEmpty()) {
        live->setPlan({}); // there is nothing left that it could be about
    }
    if (result && result->outcome && result->outcome->isComplete()) {
        Q_EMIT q->snapshotChanged();
        if (isShown) {
            live->setDeployed(site.castle);
        }
    }
    reported = SiteRequest {site.castle, site.target};
    lookForUnfinishedRun();
    if (!result) {
        Q_EMIT q->runEnded(reportOn(plan, result.error()));
    } else if (!result->outcome) {
        Q_EMIT q->runEnded(worldHasChanged(plan));
        if (isShown) {
            Q_EMIT q->planReady(result->now->plan);
        }
    } else {
        Q_EMIT q->runEnded(reportOn(plan, *result, site));
    }
}

void RunController::Private::resetLab(bool deploysThen)
{
    begin(Activity::Resetting);
    const SiteRequest asked {access.castle(), access.target()};
    engine.start<void>([token = stop.get_token()] { return resetLabJob(token); },
        q,
        [=, this](const Result<void> &result) {
            setActivity(Activity::Idle);
            if (result) {
                Q_EMIT q->worldSeen({});
                live->setPlan({});
                Q_EMIT q->labReset();
                if (deploysThen && access.isOpen(asked)) {
                    plan(Plan::Purpose::Deploy, Then::RunInLab);
                } else {
                    Q_EMIT q->worldOutdated();
                }
            } else if (result.error().code != ErrorCode::Cancelled) {
                Q_EMIT q->failed(result.error());
            }
        });
}

} // namespace castello
