// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/runcontroller.h"

#include "app/run/runcontroller_p.h"
#include "backends/lab/client/labpaths.h"
#include "backends/opening/target.h"
#include "backends/run/journal.h"

#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

RunController::RunController(DocumentSession *session, LiveState *live, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, session, live))
{
    connect(&d->access, &SiteAccess::castleChanged, this, [this] { d->forgetCastle(); });
    connect(&d->access, &SiteAccess::documentChanged, this, [this] {
        if (d->access.castle() != d->plannedCastle || !d->session->isReadable()) {
            d->live->outdatePlan();
        }
    });
    d->forgetCastle();
}

RunController::~RunController()
{
    d->access.passphrase.close();
    d->requestStop();
    d->engine.post([source = d->stopReveal]() mutable { source.request_stop(); });
}

RunController::Activity RunController::activity() const
{
    return d->activity;
}

bool RunController::isBusy() const
{
    return d->activity != Activity::Idle;
}

bool RunController::isPaused() const
{
    return d->isPaused;
}

SiteAccess &RunController::access() const
{
    return d->access;
}

const ImpactBasis &RunController::impactBasis() const
{
    return d->basis;
}

bool RunController::isLabThere() const
{
    return QFileInfo::exists(labSocketPath(labFolder()));
}

EngineThread &RunController::engine()
{
    return d->engine;
}

bool RunController::hasUnfinishedRun() const
{
    return d->unfinished.has_value();
}

std::optional<Place> RunController::placeOfUnfinishedRun() const
{
    for (const Place place : {d->access.place(), Place::Providers}) {
        if (Journal::unfinishedPurpose(journalFolderAt(d->access.castle(), place))) {
            return place;
        }
    }
    return {};
}

bool RunController::isRunElsewhere(Place place) const
{
    return Journal::isInUse(journalFolderAt(d->access.castle(), place));
}

std::optional<Plan::Purpose> RunController::unfinishedPurpose() const
{
    return d->unfinished;
}

bool RunController::isReportOfOpenCastle() const
{
    return !d->reported || d->access.isOpen(*d->reported);
}

template <class T>
bool RunController::Private::ask(
    std::function<Async<T>(SiteRequest, std::stop_token)> job, std::function<void(Result<T>)> then)
{
    const auto site = access.request();
    if (!site) {
        Q_EMIT q->failed(site.error());
        return false;
    }
    engine.start<T>([job, site, token = stopReveal.get_token()] { return job(*site, token); },
        q,
        std::move(then));
    return true;
}

bool RunController::revealSecrets(const RevealHandler &then)
{
    return d->ask<QList<GeneratedFile>>(revealJob, then);
}

bool RunController::readKubeconfig(const KubeconfigHandler &then)
{
    return d->ask<QByteArray>(kubeconfigJob, then);
}

bool RunController::steerFlux(FluxOrder order, const QString &part, const FluxHandler &then)
{
    const auto job = [=](const SiteRequest &site, const std::stop_token &stop) {
        return fluxJob(site, order, part, stop);
    };
    return d->ask<QList<ObservedKustomization>>(job, then);
}

void RunController::makePlan(Plan::Purpose purpose)
{
    if (!isBusy()) {
        d->plan(purpose, Private::Then::Show);
    }
}

void RunController::deploy()
{
    if (!isBusy()) {
        d->plan(Plan::Purpose::Deploy, Private::Then::Ask);
    }
}

void RunController::deployResolving(ConflictSide winner)
{
    if (!isBusy()) {
        d->plan(Plan::Purpose::Deploy, Private::Then::Ask, winner);
    }
}

void RunController::destroy()
{
    if (!isBusy()) {
        d->plan(Plan::Purpose::Destroy, Private::Then::Ask);
    }
}

void RunController::resume()
{
    if (d->unfinished && !isBusy()) {
        d->plan(*d->unfinished, Private::Then::Ask);
    }
}

void RunController::carryOut()
{
    if (!isBusy() && d->live->plan() && d->live->isPlanCurrent()) {
        d->run();
    }
}

void RunController::resetLab()
{
    if (!isBusy() && d->access.target().isLab()) {
        d->resetLab(false);
    }
}

void RunController::replaceRehearsal()
{
    if (!isBusy() && d->access.target().isLab()) {
        d->resetLab(true);
    }
}

void RunController::setPaused(bool isPaused)
{
    if (d->activity != Activity::Running || isPaused == d->isPaused) {
        return;
    }
    d->isPaused = isPaused;
    d->engine.post([hold = d->hold, isPaused] { hold->setHeld(isPaused); });
    Q_EMIT activityChanged();
}

void RunController::cancel()
{
    if (isBusy() && d->activity != Activity::Cancelling) {
        d->setActivity(Activity::Cancelling);
        d->access.passphrase.answer({});
        d->requestStop();
    }
}

} // namespace castello
