// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a RunController does between a wish and its result.
#include "app/run/deployedsnapshot.h"
#include "app/run/runcontroller_p.h"
#include "backends/engine/keystores.h"
#include "backends/run/journal.h"
#include "model/preview/preview.h"
#include "model/providers/porting.h"
#include "model/text/suggestions.h"
#include "model/validate/obstacles.h"
#include "model/validate/validate.h"

#include <QtConcurrentRun>
#include <QTimer>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

RunReport atSite(const JobSite &site, RunReport report)
{
    for (QString *text : {&report.summary, &report.remains, &report.remedy}) {
        *text = suggestedAt(site.providerArgument(), *text);
    }
    return report;
}

/// Of a castle at a place. Another name is another castle: the VMs carry it.
QString identityOf(const Castle &castle, Place place)
{
    return u"%1 %2 %3"_s.arg(int(place)).arg(castleIdOrRehearsalId(castle).toString(), castle.name);
}

} // namespace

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
        Q_EMIT q->activityChanged();
    }
}

void RunController::Private::followDocument()
{
    if (!cloud.isEmpty() && !cloudsOf(session->castle()).contains(cloud)) {
        cloud.clear();
        place = Place::Lab; // never the machines at home in its place
        Q_EMIT q->placeChanged();
    }
    const Castle castle = q->castle();
    if (const QString now = identityOf(castle, place); now != identity) {
        identity = now;
        Q_EMIT q->castleChanged();
        live->setWorld({});
        live->setPlan({});
        live->setCloud(cloud);
        quietLook.stop();
        if (activity == Activity::Planning) {
            q->cancel(); // nobody would look at it
        }
        QMetaObject::invokeMethod(q, &RunController::refresh, Qt::QueuedConnection);
        lookForUnfinishedRun();
    } else if (castle != plannedCastle || !session->isReadable()) {
        live->outdatePlan();
    }
    if (waitsForValidCastle && session->isReadable() && !hasErrors(session->diagnostics())) {
        waitsForValidCastle = false;
        QMetaObject::invokeMethod(q, &RunController::refresh, Qt::QueuedConnection);
    }
}

bool RunController::Private::isOpen(const JobSite &site) const
{
    return identityOf(site.castle, site.place) == identity;
}

void RunController::Private::lookForUnfinishedRun()
{
    unfinished = Journal::unfinishedPurpose(q->journalFolder());
    Q_EMIT q->unfinishedRunChanged();
}

Result<JobSite> RunController::Private::jobSite(Plan::Purpose purpose)
{
    const int errors = countObstacles(session->diagnostics(), purpose);
    if (errors > 0 || !session->isReadable()) {
        return failure(ErrorCode::InvalidInput,
            tr("The castle has %n error(s); fix them first, see Problems.", nullptr, errors));
    }
    if (const QString obstacle = q->obstacleAt(place); !obstacle.isEmpty()) {
        const bool isNowhere = q->castle().providers.isEmpty();
        return failure(isNowhere ? ErrorCode::NotFound : ErrorCode::InvalidInput, obstacle);
    }
    const Castle castle = q->castle();
    if (!cloud.isEmpty() && countObstacles(validate(castle), purpose) > 0) {
        return failure(ErrorCode::InvalidInput,
            tr("The castle cannot be deployed at %1; Castle ▸ Portability report says why.")
                .arg(cloud));
    }
    if (place == Place::Providers) {
        if (const auto opened = openKeys(); !opened) {
            return std::unexpected(opened.error());
        }
    }
    return JobSite {castle, place, speed, session->path(), keys, logins};
}

Result<std::shared_ptr<KeyStore>> RunController::Private::openKeys()
{
    if (!keys) {
        auto opened = openKeyStore(keyStoreName,
            [this](PassphraseKeyStore::Purpose purpose) { return prompt.ask(purpose); });
        if (!opened) {
            return std::unexpected(std::move(opened).error());
        }
        keys = *std::move(opened);
    }
    return keys;
}

void RunController::Private::begin(Activity next, std::function<void()> job)
{
    if (activity == Activity::Observing) {
        waiting = std::move(job);
        requestStop();
        setActivity(next);
        return;
    }
    stop = {};
    setActivity(next);
    job();
}

void RunController::Private::jobIsOver()
{
    if (waiting) {
        stop = {};
        if (activity == Activity::Cancelling) {
            stop.request_stop(); // before it began: it ends at once, and says so
        }
        std::exchange(waiting, {})();
    } else {
        setActivity(Activity::Idle);
    }
}

void RunController::Private::requestStop()
{
    // Over there, because whoever waits is woken by the thread that stops.
    engine.post([source = stop]() mutable { source.request_stop(); });
}

void RunController::Private::look(const std::optional<WorldView> &before)
{
    waitsForValidCastle = !session->isReadable() || hasErrors(session->diagnostics());
    if (waitsForValidCastle || !q->obstacleAt(place).isEmpty()) { // a quiet look does not complain
        Q_EMIT q->looked(Error {ErrorCode::Cancelled, {}, {}, {}});
        return;
    }
    const auto site = jobSite();
    if (!site) {
        return;
    }
    begin(Activity::Observing, [this, site = *site, before] {
        engine.start<std::optional<WorldView>>(
            [site, before, token = stop.get_token()] { return lookAround(site, before, token); },
            q,
            [this, castle = site.castle, asked = identity](
                const Result<std::optional<WorldView>> &seen) {
                if (asked == identity) {
                    looked(seen);
                    if (!live->deployed()) {
                        live->setDeployed(castle);
                    }
                    Q_EMIT q->looked(seen ? std::nullopt : std::optional(seen.error()));
                }
                jobIsOver();
                if (asked != identity || (seen && isLookAgainWanted)) {
                    q->refresh(); // which had to wait for this one
                }
            });
    });
}

void RunController::Private::looked(const Result<std::optional<WorldView>> &seen)
{
    if (!seen) {
        // A server may shut out whoever comes with a wrong secret again and again; a person who did
        // not want to give a passphrase is not asked again. Where a job waits, it took the place.
        const ErrorCode why = seen.error().code;
        const bool isRefused
            = why == ErrorCode::PermissionDenied || (why == ErrorCode::Cancelled && !waiting);
        isRefused ? quietLook.rest() : quietLook.next();
        return;
    }
    const std::optional<WorldView> before = live->world();
    live->setWorld(*seen);
    if (!*seen || (*seen)->ownership.ours.isEmpty()) {
        quietLook.stop();
        return;
    }
    if (!before || !isSameWorld(*before, **seen)) {
        quietLook.hurry();
    }
    quietLook.next();
}

void RunController::Private::plan(Plan::Purpose purpose, Then then)
{
    if (then == Then::Ask && live->plan() && live->isPlanCurrent()
        && live->plan()->purpose == purpose && !live->plan()->isWithoutData) {
        askConsent(*live->plan());
        return;
    }
    const auto site = jobSite(purpose);
    if (!site) {
        failToPlan(site.error());
        return;
    }
    live->setPlanFailure({});
    begin(Activity::Planning, [this, site = *site, purpose, then] {
        engine.start<PlanResult>(
            [site, purpose, token = stop.get_token()] { return planJob(site, purpose, token); },
            q,
            [this, site, then](const Result<PlanResult> &result) {
                jobIsOver();
                planned(result, site, then);
            });
    });
}

void RunController::Private::failToPlan(Error error, QList<Diagnostic> findings)
{
    error.message = suggestedAt(q->providerArgument(), error.message);
    for (Diagnostic &finding : findings) {
        finding.detail = suggestedAt(q->providerArgument(), finding.detail);
    }
    live->outdatePlan();
    plannedCastle = {}; // so that every edit takes back what is said here
    live->setPlanFailure(PlanFailure {error.toString(), findings});
    Q_EMIT q->failed(error);
}

void RunController::Private::planned(
    const Result<PlanResult> &result, const JobSite &site, Then then)
{
    if (!isOpen(site)) {
        q->refresh(); // another castle was opened meanwhile, and could not be looked at
        return;
    }
    if (!result) {
        if (result.error().code == ErrorCode::Occupied && site.place == Place::Lab
            && then == Then::Ask) {
            Q_EMIT q->labOccupied();
        } else if (result.error().code != ErrorCode::Cancelled) {
            failToPlan(result.error());
        }
        return;
    }
    if (const auto errors
        = std::ranges::count(result->findings, Severity::Error, &Diagnostic::severity)) {
        live->setWorld(result->world);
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
    if (then == Then::RunInLab && live->isPlanCurrent() && site.place == Place::Lab) {
        run();
    } else if (then != Then::Show && live->isPlanCurrent()) {
        askConsent(*live->plan());
    }
}

void RunController::Private::show(const PlanResult &now, const Castle &castle)
{
    plannedCastle = castle;
    live->setWorld(now.world);
    if (!live->deployed()
        || (now.plan.purpose == Plan::Purpose::Deploy && !now.plan.hasChanges())) {
        live->setDeployed(castle);
    }
    Plan shown = now.plan;
    for (QString &note : shown.notes) {
        note = suggestedAt(q->providerArgument(), note);
    }
    live->setPlan(shown, castle);
    if (castle != q->castle()) {
        live->outdatePlan(); // edited meanwhile
    }
    quietLook.hurry();
    quietLook.next();
}

void RunController::Private::askConsent(const Plan &plan)
{
    if (plan.isEmpty()) {
        reported = identity;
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
    auto site = jobSite(agreed.purpose);
    if (!site) {
        Q_EMIT q->failed(site.error());
        return;
    }
    site->castle = plannedCastle;
    runText = session->text();
    JobListener listener;
    listener.onEvents = [this, site = *site](QList<RunEvent> events) {
        for (RunEvent &event : events) {
            event.message = suggestedAt(site.providerArgument(), event.message);
            if (event.error) {
                event.error->message = suggestedAt(site.providerArgument(), event.error->message);
            }
        }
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
    begin(Activity::Running, [this, site = *site, agreed, listener] {
        Q_EMIT q->runStarted(agreed);
        engine.start<RunResult>(
            [=, held = hold, token = stop.get_token()] {
                return runJob(site, agreed, listener, held, token);
            },
            q,
            [this, agreed, site](const Result<RunResult> &result) { ranTo(result, agreed, site); });
    });
}

void RunController::Private::ranTo(
    const Result<RunResult> &result, const Plan &plan, const JobSite &site)
{
    live->endRun();
    jobIsOver();
    // What was found shows in an event of its own: with many machines each has enough to do.
    QTimer::singleShot(0, q, [=, this] { showEnd(result, plan, site); });
}

void RunController::Private::showEnd(
    const Result<RunResult> &result, const Plan &plan, const JobSite &site)
{
    const bool isShown = result && result->now && isOpen(site);
    if (isShown) {
        show(*result->now, site.castle);
    } else {
        q->refresh();
    }
    if (isShown && plan.purpose == Plan::Purpose::Destroy && live->plan()
        && live->plan()->isEmpty()) {
        live->setPlan({}); // there is nothing left that it could be about
        quietLook.stop();
    }
    if (result && result->outcome && result->outcome->isComplete()) {
        keepSnapshot(plan.purpose, site);
        if (isShown) {
            live->setDeployed(site.castle);
        }
    }
    reported = identityOf(site.castle, site.place);
    lookForUnfinishedRun();
    if (!result) {
        Q_EMIT q->runEnded(atSite(site, reportOn(plan, result.error())));
    } else if (!result->outcome) {
        Q_EMIT q->runEnded(worldHasChanged(plan));
        if (isShown) {
            Q_EMIT q->planReady(result->now->plan);
        }
    } else {
        Q_EMIT q->runEnded(atSite(site, reportOn(plan, *result, site.place)));
    }
}

void RunController::Private::resetLab(bool deploysThen)
{
    begin(Activity::Resetting, [this, deploysThen] {
        engine.start<void>([token = stop.get_token()] { return resetLabJob(token); },
            q,
            [this, deploysThen, asked = identity](const Result<void> &result) {
                jobIsOver();
                if (result) {
                    live->setWorld({}); // a look may have seen machines just before
                    live->setPlan({});
                    Q_EMIT q->labReset();
                    deploysThen &&asked == identity ? plan(Plan::Purpose::Deploy, Then::RunInLab)
                                                    : look();
                } else if (result.error().code != ErrorCode::Cancelled) {
                    Q_EMIT q->failed(result.error());
                }
            });
    });
}

void RunController::Private::keepSnapshot(Plan::Purpose purpose, const JobSite &site)
{
    const Castle castle = site.castle;
    const QString folder = q->journalFolder(castle, site.place);
    const QByteArray text = runText; // the session's may have gone on since
    QtConcurrent::run([=]() -> Result<void> {
        if (purpose == Plan::Purpose::Deploy) {
            return writeDeployedSnapshot(folder, previewOf(castle, text).files);
        }
        removeDeployedSnapshot(folder);
        return {};
    }).then(q, [this](const Result<void> &kept) {
        if (!kept) {
            Q_EMIT q->failed(kept.error());
        }
        Q_EMIT q->snapshotChanged();
    });
}

} // namespace castello
