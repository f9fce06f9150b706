// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/enginejobs.h"

#include "app/run/eventbatch.h"
#include "backends/async/clock.h"
#include "backends/async/deadline.h"
#include "backends/engine/core/castleage.h"
#include "backends/engine/core/deploymentrecord.h"
#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/workflow/deployworkflow.h"
#include "backends/engine/workflow/impactbasis.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/target.h"
#include "model/base/text.h"
#include "model/plan/providerplanner.h"
#include "model/providers/providerkind.h"

namespace castello {

namespace {

constexpr auto kLabPulse = std::chrono::seconds(2);
constexpr auto kLabReset = std::chrono::seconds(10);
constexpr auto kLabAnswer = std::chrono::seconds(2); ///< a lab that lives answers at once
/// Then also what the providers' lists do not tell is read anew, a description for example.
constexpr auto kReadAnew = std::chrono::minutes(10);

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
Async<bool> watchLab(SiteRequest job, std::stop_source run, std::stop_token calledOff)
{
    const SystemClock clock;
    while (job.target.isLab()) {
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
        site.speed,
        otherDeployments(site)};
}

PlanResult resultOf(const PlannedWorld &planned)
{
    return {planned.plan, viewOf(*planned.cluster), planned.findings, impactBasisOf(planned)};
}

} // namespace

bool isFresh(const WorldView &view)
{
    const auto age = QDateTime::currentDateTimeUtc() - view.readAt;
    return age >= std::chrono::seconds(0) && age < kReadAnew; // clocks are set back, too
}

Async<SitePointer> openLivingSite(SiteRequest job, std::stop_token stop, Reach reach)
{
    CASTELLO_CO_TRY(there, isThere(job.target.place, stop));
    if (!there) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the simulated lab is not running, so its secrets no longer exist: deploy to "
                     "the lab first"));
    }
    job.labSpeed.reset();
    co_return co_await openSite(job, reach, stop);
}

Async<std::optional<WorldView>> lookAround(
    SiteRequest job, std::optional<WorldView> before, std::stop_token stop)
{
    CASTELLO_CO_TRY(there, isThere(job.target.place, stop));
    if (!there) {
        co_return std::optional<WorldView>();
    }
    job.logins = job.logins.quietly(); // a look that nobody asked for asks nobody
    job.labSpeed.reset();
    CASTELLO_CO_TRY(site, openSite(job, Reach::Providers, stop));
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

Async<PlanResult> planJob(SiteRequest job, Plan::Purpose purpose, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openSite(job, Reach::Providers, stop));
    CASTELLO_CO_TRY(planned, planAndCheck(site, purpose, stop));
    co_return resultOf(planned);
}

Async<RunResult> runJob(SiteRequest job,
    Plan plan,
    JobListener listener,
    std::shared_ptr<RunHold> hold,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openSite(job, Reach::Providers, stop));
    DeployWorkflow workflow(
        site, {plan.purpose, plan.isWithoutData, plan.allowsDataLoss, plan, true});
    const auto batch = std::make_shared<EventBatch>(listener.onEvents);
    WorkflowView view {.hold = hold};
    view.onEvent = [batch](const RunEvent &event) { batch->add(event); };
    view.runBegins = [&](const PlannedWorld &now) {
        for (const Step &step : std::as_const(plan.steps)) {
            if (now.plan.findStep(step.id) == nullptr) {
                batch->add({step.id,
                    StepState::Succeeded,
                    Text::tr("this step was already completed in the meantime"),
                    {},
                    {}});
            }
        }
    };
    view.runEnded = [batch](const RunOutcome &) { batch->flush(); };
    view.say = [&](const QString &warning) {
        workflow.outcome.warnings.append({plan.castleName, warning});
    };
    view.verifying = listener.onVerifying;

    std::stop_source runStop;
    std::stop_source callOff;
    const std::stop_callback passOn(stop, [&runStop] { runStop.request_stop(); });
    auto watch = watchLab(job, runStop, callOff.get_token());
    const auto end = co_await workflow.perform(view, runStop.get_token());
    callOff.request_stop();
    RunResult result;
    result.isLabGone = (co_await std::move(watch)).value_or(false);
    if (workflow.exceedsConfirmation()) {
        result.now = resultOf(workflow.planned);
        co_return result;
    }
    if (!end) {
        co_return std::unexpected(end.error());
    }
    result.outcome = workflow.outcome;
    // The run may have noticed before the watch did; who stopped it does not wait for this.
    if (end == Workflow::End::Incomplete && !result.isLabGone && !stop.stop_requested()) {
        const Deadline deadline(kLabAnswer, stop);
        result.isLabGone = !(co_await isThere(job.target.place, deadline.token())).value_or(true);
    }
    result.verification = workflow.verification;
    if (end == Workflow::End::Complete && result.verification) {
        PlannedWorld &now = result.verification->now;
        result.now = resultOf(now);
        now.cluster.reset(); // its site and secrets stay in this thread
    }
    co_return result;
}

Async<QList<GeneratedFile>> revealJob(SiteRequest job, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(job, stop));
    CASTELLO_CO_TRY(files, revealFiles(site, stop));
    co_return files;
}

Async<QByteArray> kubeconfigJob(SiteRequest job, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(job, stop));
    CASTELLO_CO_TRY(file, administratorKubeconfig(site, stop));
    co_return file.content;
}

Async<QList<ObservedKustomization>> fluxJob(
    SiteRequest job, FluxOrder order, QString part, std::stop_token stop)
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

} // namespace castello
