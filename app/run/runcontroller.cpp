// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/runcontroller.h"

#include "app/run/runcontroller_p.h"
#include "backends/engine/errorsat.h"
#include "backends/engine/folders.h"
#include "backends/lab/client/labpaths.h"
#include "backends/run/journal.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/text/suggestions.h"

#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

RunController::RunController(DocumentSession *session, LiveState *live, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, session, live))
{
    connect(session, &DocumentSession::documentChanged, this, [this] { d->followDocument(); });
    connect(&d->prompt, &PassphrasePrompt::asked, this, &RunController::passphraseWanted);
    connect(&d->codes, &CodePrompt::asked, this, &RunController::codeWanted);
    connect(&d->codes, &CodePrompt::withdrawn, this, &RunController::codeNotWanted);
    connect(&d->quietLook, &QuietLook::due, this, [this] {
        const bool isKnown = d->isWatched && d->live->world() && isFresh(*d->live->world());
        if (d->activity == Activity::Idle && !isKnown) {
            d->look(d->live->world());
        }
    });
    d->followDocument();
}

RunController::~RunController()
{
    d->prompt.close();
    d->requestStop();
    d->engine.post([source = d->stopReveal]() mutable { source.request_stop(); });
}

RunController::Activity RunController::activity() const
{
    return d->activity;
}

bool RunController::isBusy() const
{
    return d->activity != Activity::Idle && d->activity != Activity::Observing;
}

bool RunController::isPaused() const
{
    return d->isPaused;
}

Place RunController::place() const
{
    return d->place;
}

QString RunController::cloud() const
{
    return d->cloud;
}

QString RunController::providerArgument() const
{
    return castello::providerArgument(d->place == Place::Lab, d->cloud);
}

Castle RunController::castle() const
{
    return castleAt(d->session->castle(), d->cloud);
}

void RunController::setPlace(Place place, const QString &cloud)
{
    if ((place != d->place || cloud != d->cloud) && !isBusy()) {
        d->place = place;
        d->cloud = cloud;

        d->followDocument();
        Q_EMIT placeChanged();
    }
}

QString RunController::obstacleAt(Place place) const
{
    const Castle castle = this->castle();
    if (place == Place::Lab) {
        return {};
    }
    if (castle.providers.isEmpty()) {
        return tr("The castle has no provider yet: connect to %1, in the Castle menu.")
            .arg(usualKind().title);
    }
    if (!castle.id || d->session->path().isEmpty()) {
        return tr("This castle is a sample or was never saved. Save it as your own castle: that "
                  "gives it an identity of its own.");
    }
    return {};
}

bool RunController::isLabThere() const
{
    return QFileInfo::exists(labSocketPath(labFolder()));
}

void RunController::setSpeed(double speed)
{
    d->speed = speed;
}

double RunController::speed() const
{
    return d->speed;
}

double RunController::clockFactor() const
{
    return d->place == Place::Lab ? d->speed : 1;
}

void RunController::setKeyStore(const QString &name)
{
    if (name != d->keyStoreName) {
        d->keyStoreName = name;
        d->keys.reset();
    }
}

QString RunController::keyStoreName() const
{
    return d->keyStoreName;
}

Result<std::shared_ptr<KeyStore>> RunController::keyStore()
{
    return d->openKeys();
}

ProviderLogins RunController::logins()
{
    return d->logins;
}

void RunController::answerCode(const std::optional<Secret> &code)
{
    d->codes.answer(code);
}

EngineThread &RunController::engine()
{
    return d->engine;
}

void RunController::setActive(bool isActive)
{
    d->quietLook.setActive(isActive);
}

void RunController::setWatched(bool isWatched)
{
    d->isWatched = isWatched;
}

bool RunController::waitsForValidCastle() const
{
    return d->waitsForValidCastle;
}

Result<JobSite> RunController::livingSite()
{
    return d->jobSite(Plan::Purpose::Destroy); // which asks least of the castle
}

QString RunController::journalFolder() const
{
    return journalFolder(castle(), d->place);
}

QString RunController::journalFolder(const Castle &castle, Place place)
{
    return journalFolderOf(castle, place == Place::Lab);
}

bool RunController::hasUnfinishedRun() const
{
    return d->unfinished.has_value();
}

std::optional<Place> RunController::placeOfUnfinishedRun() const
{
    for (const Place place : {d->place, Place::Providers}) {
        if (Journal::unfinishedPurpose(journalFolder(castle(), place))) {
            return place;
        }
    }
    return {};
}

std::optional<Plan::Purpose> RunController::unfinishedPurpose() const
{
    return d->unfinished;
}

bool RunController::isReportOfOpenCastle() const
{
    return d->reported.isEmpty() || d->reported == d->identity;
}

bool RunController::revealSecrets(const RevealHandler &then)
{
    const auto site = d->jobSite();
    if (!site) {
        Q_EMIT failed(site.error());
        return false;
    }
    d->engine.start<QList<GeneratedFile>>(
        [site = *site, token = d->stopReveal.get_token()] {
            return withErrorsAt(site.providerArgument(), revealJob(site, token));
        },
        this,
        then);
    return true;
}

bool RunController::readKubeconfig(const KubeconfigHandler &then)
{
    const auto site = d->jobSite();
    if (!site) {
        Q_EMIT failed(site.error());
        return false;
    }
    d->engine.start<QByteArray>(
        [site = *site, token = d->stopReveal.get_token()] {
            return withErrorsAt(site.providerArgument(), kubeconfigJob(site, token));
        },
        this,
        then);
    return true;
}

bool RunController::steerFlux(FluxOrder order, const QString &part, const FluxHandler &then)
{
    const auto site = d->jobSite();
    if (!site) {
        Q_EMIT failed(site.error());
        return false;
    }
    d->engine.start<QList<ObservedKustomization>>(
        [site = *site, order, part, token = d->stopReveal.get_token()] {
            return withErrorsAt(site.providerArgument(), fluxJob(site, order, part, token));
        },
        this,
        then);
    return true;
}

void RunController::refresh()
{
    d->isLookAgainWanted = d->activity == Activity::Observing;
    if (d->activity == Activity::Idle) {
        d->look();
    }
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
    if (!isBusy() && d->place == Place::Lab) {
        d->resetLab(false);
    }
}

void RunController::replaceRehearsal()
{
    if (!isBusy() && d->place == Place::Lab) {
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
        d->prompt.answer({});
        d->requestStop();
    }
}

void RunController::answerPassphrase(std::optional<Secret> passphrase)
{
    d->prompt.answer(std::move(passphrase));
}

} // namespace castello
