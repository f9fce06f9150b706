// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/codeprompt.h"
#include "app/run/enginethread.h"
#include "app/run/passphraseprompt.h"
#include "app/run/quietlook.h"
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
    /// The castle or the place may be another one: then what was seen of the old one is forgotten.
    void followDocument();
    /// Whether a job was for the castle that is open now, and for its place.
    [[nodiscard]] bool isOpen(const JobSite &site) const;
    void lookForUnfinishedRun();
    /// Errors: why the castle cannot be used as it is; as openKeys.
    Result<JobSite> jobSite(Plan::Purpose purpose = Plan::Purpose::Deploy);
    /// The key store of the settings; errors: as openKeyStore.
    Result<std::shared_ptr<KeyStore>> openKeys();
    /// Starts a job now, or when the quiet look that is on has given way.
    void begin(Activity next, std::function<void()> job);
    void jobIsOver();
    void requestStop();

    /// With what was seen before only the differences are read.
    void look(const std::optional<WorldView> &before = {});
    void looked(const Result<std::optional<WorldView>> &seen);
    void plan(Plan::Purpose purpose, Then then);
    void run();
    void resetLab(bool deploysThen);
    void failToPlan(Error error, QList<Diagnostic> findings = {});
    void planned(const Result<PlanResult> &result, const JobSite &site, Then then);
    void ranTo(const Result<RunResult> &result, const Plan &plan, const JobSite &site);
    void showEnd(const Result<RunResult> &result, const Plan &plan, const JobSite &site);
    void show(const PlanResult &now, const Castle &castle);
    void askConsent(const Plan &plan);
    /// Remembers what a complete run has deployed, or forgets what it has destroyed.
    void keepSnapshot(Plan::Purpose purpose, const JobSite &site);

    RunController *q;
    DocumentSession *session;
    LiveState *live;
    Place place = Place::Lab;
    QString cloud;

    double speed = 20;
    QString keyStoreName;
    std::shared_ptr<KeyStore> keys; ///< kept, because it may have been unlocked by a person
    QString identity; ///< of the castle that the live state is about
    QString reported; ///< the same of what runEnded() last told about
    std::optional<Plan::Purpose> unfinished; ///< what the run was for that did not end
    Castle plannedCastle; ///< what the plan in the live state was made for
    QByteArray runText; ///< of the castle when the last run began

    Activity activity = Activity::Idle;
    std::stop_source stop; ///< of the job that is on
    std::shared_ptr<RunHold> hold; ///< of the run that is on; used in the engine's thread only
    bool isPaused = false; ///< the same, as it is known here
    bool isWatched = false;
    bool isLookAgainWanted = false; ///< the one that is on may have come too early
    bool waitsForValidCastle = false; ///< to look
    std::stop_source stopReveal; ///< of what is asked beside the jobs
    std::function<void()> waiting; ///< a job that begins when the look has ended
    QuietLook quietLook;
    PassphrasePrompt prompt;
    CodePrompt codes {&engine};
    ProviderLogins logins {codes.asker()};
    EngineThread engine; ///< last, so that it ends first
};

} // namespace castello
