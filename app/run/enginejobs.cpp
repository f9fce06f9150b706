// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/enginejobs.h"

#include "app/run/eventbatch.h"
#include "backends/async/clock.h"
#include "backends/async/deadline.h"
#include "backends/engine/castleage.h"
#include "backends/engine/folders.h"
#include "backends/engine/observer.h"
#include "backends/engine/site.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/lab/rehearsal.h"
#include "backends/opening/opensite.h"
#include "model/base/text.h"
#include "model/plan/providerplanner.h"
#include "model/plan/volumesteps.h"
#include "model/providers/providerkind.h"
#include "model/text/suggestions.h"

namespace castello {

namespace {

constexpr auto kLabPulse = std::chrono::seconds(2);
constexpr auto kLabReset = std::chrono::seconds(10);
constexpr auto kLabAnswer = std::chrono::seconds(2); ///< a lab that lives answers at once
/// Then also what the providers' lists do not tell is read anew, a description for example.
constexpr auto kReadAnew = std::chrono::minutes(10);

enum class Pace { AsItIs, AsAsked };

Async<SitePointer> openJobSite(JobSite job, Pace pace, std::stop_token stop)
{
    if (job.place == Place::Lab) {
        const bool isAsked = pace == Pace::AsAsked;
        return openRehearsal(job.castle, isAsked ? std::optional(job.speed) : std::nullopt, stop);
    }
    return openRealSite(job.castle, job.file, job.keys, job.logins, stop);
}

Async<bool> isThere(Place place, std::stop_token stop)
{
    if (place == Place::Lab) {
        const auto lab = co_await connectToLab(labFolder(), stop);
        if (!lab && lab.error().code == ErrorCode::Unreachable) {
            co_return false;
        }
    }
    co_return true;
}

/// Stops a rehearsal whose lab has ended, which would otherwise wait for every deadline. True = it
/// did; false = the watch was called off before.
Async<bool> watchLab(JobSite job, std::stop_source run, std::stop_token calledOff)
{
    const SystemClock clock;
    while (job.place == Place::Lab) {
        if (!co_await clock.sleepFor(kLabPulse, calledOff)) {
            break;
        }
        const auto lab = co_await connectToLab(labFolder(), calledOff);
        if (!lab && lab.error().code == ErrorCode::Unreachable) {
            run.request_stop();
            co_return true;
        }
    }
    co_return false;
}

/// In what each machine's VM differs. Its config is compared by plans only, which show it.
QMap<MachineId, QList<AttributeChange>> driftIn(const Cluster &cluster)
{
    QMap<MachineId, QList<AttributeChange>> drift;
    for (const Machine &machine : cluster.machines) {
        const auto vm = cluster.vms.constFind(machine.id);
        if (vm == cluster.vms.cend()) {
            continue;
        }
        const QList<AttributeChange> changes
            = kindAt(cluster.castle, vm->host).planner.driftOf(machine, *vm);
        if (!changes.isEmpty()) {
            drift.insert(machine.id, changes);
        }
    }
    return drift;
}

WorldView viewOf(const Cluster &cluster)
{
    const Site &site = *cluster.site;
    const Ownership &ownership = cluster.ownership;
    return {cluster.world,
        ownership,
        QDateTime::currentDateTimeUtc(),
        driftIn(cluster),
        bornAt(site, ownership),
        site.speed};
}

struct WatchedRun
{
    RunOutcome outcome;
    bool isLabGone = false;
};

/// Carries the plan out; stops when the lab dies, for nothing would answer any more.
Async<WatchedRun> carryOutWatched(JobSite job,
    ClusterPointer cluster,
    std::shared_ptr<Journal> journal,
    Plan plan,
    RunEventSink sink,
    std::shared_ptr<RunHold> hold,
    std::stop_token stop)
{
    std::stop_source runStop;
    std::stop_source callOff;
    const std::stop_callback passOn(stop, [&runStop] { runStop.request_stop(); });
    auto watch = watchLab(job, runStop, callOff.get_token());
    auto outcome = co_await carryOut(cluster, journal, plan, sink, runStop.get_token(), hold);
    callOff.request_stop();
    bool isLabGone = (co_await std::move(watch)).value_or(false);
    if (!outcome) {
        co_return std::unexpected(std::move(outcome).error());
    }
    // The run may have noticed before the watch did; who stopped it does not wait for this.
    if (!outcome->isComplete() && !isLabGone && !stop.stop_requested()) {
        const Deadline deadline(kLabAnswer, stop);
        isLabGone = !(co_await isThere(job.place, deadline.token())).value_or(true);
    }
    co_return WatchedRun {*std::move(outcome), isLabGone};
}

} // namespace

bool isFresh(const WorldView &view)
{
    const auto age = QDateTime::currentDateTimeUtc() - view.readAt;
    return age >= std::chrono::seconds(0) && age < kReadAnew; // clocks are set back, too
}

Async<SitePointer> openLivingSite(JobSite job, std::stop_token stop)
{
    CASTELLO_CO_TRY(there, isThere(job.place, stop));
    if (!there) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the lab does not run, and its secrets are gone with it: deploy to it first"));
    }
    co_return co_await openJobSite(job, Pace::AsItIs, stop);
}

Async<std::optional<WorldView>> lookAround(
    JobSite job, std::optional<WorldView> before, std::stop_token stop)
{
    CASTELLO_CO_TRY(there, isThere(job.place, stop));
    if (!there) {
        co_return std::optional<WorldView>();
    }
    job.logins = job.logins.quietly(); // a look that nobody asked for asks nobody
    CASTELLO_CO_TRY(site, openJobSite(job, Pace::AsItIs, stop));
    std::optional<ObservedWorld> known;
    if (before) {
        known = before->world;
    }
    if (before && !isFresh(*before)) {
        for (ObservedVm &vm : known->vms) {
            vm.listedAs.clear(); // whatever the list says, it is read
        }
        before.reset();
    }
    CASTELLO_CO_TRY(cluster, observe(site, known, stop));
    WorldView view = viewOf(*cluster);
    view.readAt = before ? before->readAt : view.readAt;
    if (before && isSameWorld(*before, view)) {
        view.bornAt = before->bornAt; // of a rehearsal it is computed, and rounded
    }
    co_return view;
}

Async<PlanResult> planJob(JobSite job, Plan::Purpose purpose, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openJobSite(job, Pace::AsAsked, stop));
    CASTELLO_CO_TRY(planned, planAndCheck(site, purpose, stop));
    co_return PlanResult {planned.plan, viewOf(*planned.cluster), planned.findings};
}

Async<RunResult> runJob(JobSite job,
    Plan plan,
    JobListener listener,
    std::shared_ptr<RunHold> hold,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openJobSite(job, Pace::AsAsked, stop));
    const auto journal = takeJournal(*site);
    if (!journal) {
        co_return std::unexpected(journal.error());
    }
    CASTELLO_CO_TRY(again, makePlan(site, plan.purpose, stop));
    if (plan.isWithoutData) {
        again.plan = withoutData(again.plan);
    }
    again.plan.allowsDataLoss = plan.allowsDataLoss;
    RunResult result;
    if (!staysWithin(again.plan, plan)) {
        result.now = PlanResult {again.plan, viewOf(*again.cluster)};
        co_return result;
    }
    const auto batch = std::make_shared<EventBatch>(listener.onEvents);
    const RunEventSink sink = [batch](const RunEvent &event) { batch->add(event); };
    for (const Step &step : std::as_const(plan.steps)) {
        if (again.plan.findStep(step.id) == nullptr) {
            sink({step.id, StepState::Succeeded, Text::tr("was done meanwhile"), {}, {}});
        }
    }
    auto ran = co_await carryOutWatched(job, again.cluster, *journal, again.plan, sink, hold, stop);
    batch->flush();
    if (!ran) {
        co_return std::unexpected(std::move(ran).error());
    }
    result.outcome = std::move(ran->outcome);
    result.isLabGone = ran->isLabGone;
    if (!result.outcome->isComplete()) {
        co_return result;
    }
    listener.onVerifying();
    auto verification = co_await verifyAndNote(again.cluster->site, plan, journal->get(), stop);
    if (!verification) {
        result.notVerified = verification.error();
        co_return result;
    }
    result.now = PlanResult {verification->now.plan, viewOf(*verification->now.cluster)};
    verification->now.cluster.reset(); // its site and secrets stay in this thread
    result.verification = *std::move(verification);
    co_return result;
}

Async<QList<GeneratedFile>> revealJob(JobSite job, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(job, stop));
    CASTELLO_CO_TRY(files, revealFiles(site, stop));
    co_return files;
}

Async<QByteArray> kubeconfigJob(JobSite job, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(job, stop));
    CASTELLO_CO_TRY(file, administratorKubeconfig(site, stop));
    co_return file.content;
}

Async<QList<ObservedKustomization>> fluxJob(
    JobSite job, FluxOrder order, QString part, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(job, stop));
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(parts, orderFlux(cluster, order, part, [](const QString &) { }, stop));
    co_return parts;
}

Async<void> resetLabJob(std::stop_token stop)
{
    const Deadline deadline(kLabReset, stop);
    const auto lab = co_await connectToLab(labFolder(), deadline.token());
    if (!lab && lab.error().code == ErrorCode::Unreachable) {
        co_return {};
    }
    const Result<void> done
        = lab ? co_await lab->reset(deadline.token()) : std::unexpected(lab.error());
    if (!done) {
        co_return std::unexpected(deadline.explain(done.error()));
    }
    co_return {};
}

QString JobSite::providerArgument() const
{
    return castello::providerArgument(
        place == Place::Lab, castle.replica.value_or(Replica()).provider);
}

} // namespace castello
