// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/engine.h"

#include "backends/engine/core/lease.h"
#include "backends/engine/core/site.h"
#include "backends/engine/etcd/recoverystate.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/preflight/preflight.h"
#include "backends/engine/preflight/vmchecks.h"
#include "backends/engine/workflow/aftermath.h"
#include "backends/engine/workflow/executor.h"
#include "backends/engine/workflow/features.h"
#include "backends/engine/workflow/stepdurations.h"
#include "backends/run/planrunner.h"
#include "model/base/text.h"
#include "model/plan/ownership.h"
#include "model/plan/planner.h"
#include "model/plan/plannotes.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Two machines with one address would break both: a planned address must not be that of a VM in
/// sight that is not ours, for example of the same castle under another name.
Result<void> requireFreeAddresses(
    const Cluster &cluster, const ObservedWorld &world, const Plan &plan)
{
    const Ownership &ownership = cluster.ownership;
    const auto isOurs = [&ownership](const ObservedVm &vm) {
        return ownership.ours.values().contains(vm) || ownership.unfinished.values().contains(vm);
    };
    for (const Step &step : plan.steps) {
        const Machine *machine
            = step.kind == StepKind::CreateVm ? cluster.findMachine(*step.machine) : nullptr;
        for (const ObservedVm &vm : world.vms) {
            if (machine && !vm.isTemplate // which never runs
                && vm.address == machine->address() && !isOurs(vm)) {
                return failure(ErrorCode::Occupied,
                    Text::tr("the address %1 of %2 is used by VM %3 (%4) on %5, which does not "
                             "belong to this castle; change the address, or remove that VM")
                        .arg(machine->address().toString(), machine->name)
                        .arg(vm.id, vm.name, vm.host.toString()));
            }
        }
    }
    return {};
}

constexpr qsizetype kRunsToLearnFrom = 5;

/// The steps that make a VM at this provider.
QList<Step> creationsAt(const Plan &plan, const QString &provider)
{
    QList<Step> steps = plan.steps;
    steps.removeIf([&provider](const Step &step) {
        return step.kind != StepKind::CreateVm || step.host->provider != provider;
    });
    return steps;
}

/// Plans, asks whether something that nobody sees is in the way, and plans again around it.
Async<Plan> planInFreePlaces(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    const SitePointer site = cluster->site;
    world->migrations = site->migrations;
    for (;;) {
        auto plan = planDeploy(site->castle, *world);
        if (!plan) {
            co_return std::unexpected(std::move(plan).error());
        }
        QList<ObservedVm> hidden;
        for (const auto &[key, provider] : site->providers.asKeyValueRange()) {
            CASTELLO_CO_TRY(found, provider->findHidden(creationsAt(*plan, key), stop));
            hidden += found;
        }
        if (hidden.isEmpty()) {
            if (const auto isFree = requireFreeAddresses(*cluster, *world, *plan); !isFree) {
                co_return std::unexpected(isFree.error());
            }
            co_return *std::move(plan);
        }
        world->vms += hidden;
    }
}

/// Waits for what an interrupted run left going at the providers. Returns what a person should know
/// of it.
Async<QStringList> settleInterruptedRun(
    SitePointer site, Plan::Purpose purpose, std::stop_token stop)
{
    QStringList notes;
    const QList<JournalFact> facts = Journal::readOpenFacts(site->stateFolder);
    for (const auto &provider : site->providers) {
        CASTELLO_CO_TRY(said, provider->settle(facts, purpose, stop));
        notes += said;
    }
    co_return notes;
}

QString lineOf(const Diagnostic &finding)
{
    const QString summary = finding.summary.chopped(finding.summary.endsWith(u'.') ? 1 : 0);
    return finding.detail.isEmpty()
        ? finding.summary
        : Text::tr("%1: %2", "a finding and its remedy").arg(summary, finding.detail);
}

Async<void> runHooks(QList<Feature> features, Feature::Hook Feature::*hook, Planning *planning)
{
    for (const Feature &feature : std::as_const(features)) {
        if (feature.*hook) {
            CASTELLO_CO_CHECK((feature.*hook)(planning));
        }
    }
    co_return {};
}

} // namespace

Async<PlannedWorld> observeAndPlan(SitePointer site, Plan::Purpose purpose, std::stop_token stop)
{
    const QList<Feature> features = engineFeatures();
    Planning planning {site, purpose, stop};
    CASTELLO_CO_TRY(settled, settleInterruptedRun(site, purpose, stop));
    CASTELLO_CO_CHECK(runHooks(features, &Feature::prepare, &planning));
    site = planning.site;
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    planning.cluster = cluster;
    if (const auto other = othersLease(*cluster, cluster->world.vms)) {
        settled.append(describe(*other));
    }
    // First: the name says where the secrets and the list of volumes are looked for.
    if (const auto named = requireNameOfVms(site->castle, cluster->ownership);
        !named && planning.isDeploy()) {
        co_return std::unexpected(named.error());
    }
    CASTELLO_CO_CHECK(runHooks(features, &Feature::inspect, &planning));
    Result<Plan> plan;
    if (planning.isDeploy()) {
        plan = co_await planInFreePlaces(cluster, &cluster->world, stop);
    } else {
        plan = planDestroy(site->castle, cluster->world);
    }
    if (!plan) {
        co_return std::unexpected(plan.error());
    }
    planning.hasSteps = !plan->isEmpty();
    CASTELLO_CO_TRY(hidden, describeHiddenMachines(cluster, stop));
    CASTELLO_CO_CHECK(runHooks(features, &Feature::annotate, &planning));
    plan->addNotes(settled + hidden);
    plan->notes += planning.notes;
    if (planning.isDeploy()) {
        learnFrom(readLatestRuns(site->stateFolder, kRunsToLearnFrom), *plan);
    }
    co_return PlannedWorld {*plan, cluster};
}

Async<PlannedWorld> planAndCheck(SitePointer site, Plan::Purpose purpose, std::stop_token stop)
{
    CASTELLO_CO_TRY(planned, observeAndPlan(site, purpose, stop));
    if (purpose == Plan::Purpose::Deploy) {
        CASTELLO_CO_TRY(findings, preflight(planned.cluster, planned.plan, stop));
        for (const Diagnostic &finding : std::as_const(findings)) {
            if (finding.severity != Severity::Error) {
                planned.plan.notes.append(lineOf(finding));
            }
        }
        planned.findings = findings;
    }
    planned.findings += findProtectedVms(*planned.cluster, planned.plan);
    co_return planned;
}

Async<PlannedWorld> makePlan(SitePointer site, Plan::Purpose purpose, std::stop_token stop)
{
    CASTELLO_CO_TRY(planned, planAndCheck(site, purpose, stop));
    QStringList errors;
    for (const Diagnostic &finding : std::as_const(planned.findings)) {
        if (finding.severity == Severity::Error) {
            errors.append(lineOf(finding));
        }
    }
    if (!errors.isEmpty()) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("the provider is not ready for this castle; nothing was done:\n%1")
                .arg(errors.join(u'\n')));
    }
    co_return planned;
}

Result<std::shared_ptr<Journal>> takeJournal(const Site &site)
{
    return Journal::open(site.stateFolder, site.clock.get())
        .transform([](std::unique_ptr<Journal> journal) {
            return std::shared_ptr<Journal>(std::move(journal));
        });
}

Result<void> requireUnprotected(const Castle &castle, const Plan &plan)
{
    if (castle.isProtected && plan.summary().destroy > 0) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 is protected; set metadata.protected to false first").arg(castle.name));
    }
    return {};
}

Result<void> requireAcceptedLosses(const Plan &plan)
{
    const QStringList lost = plan.lostVolumes();
    if (lost.isEmpty() || plan.allowsDataLoss) {
        return {};
    }
    if (lost == plan.volumesWith(VolumeChange::Fate::Replaced)) {
        return failure(ErrorCode::Conflict,
            Text::tr(
                "this deploy would leave %1 behind and start an empty volume, so nothing was done. "
                "Keep the old name, or add --allow-data-loss and attach the old volume afterwards")
                .arg(lost.join(", "_L1)));
    }
    return failure(ErrorCode::Conflict,
        Text::tr(
            "this deploy would destroy the last Longhorn replica of %1, so nothing was done. Keep "
            "the machines that hold the data, or add --allow-data-loss to accept the loss")
            .arg(lost.join(", "_L1)));
}

Async<RunOutcome> carryOut(ClusterPointer cluster,
    std::shared_ptr<Journal> journal,
    Plan plan,
    RunEventSink sink,
    std::stop_token stop,
    std::shared_ptr<RunHold> hold)
{
    if (const auto may = requireUnprotected(cluster->castle, plan); !may) {
        co_return std::unexpected(may.error());
    }
    if (const auto may = requireAcceptedLosses(plan); !may) {
        co_return std::unexpected(may.error());
    }
    cluster->acceptedLosses = plan.lostVolumes();
    for (const QString &kept : plan.volumesWith(VolumeChange::Fate::Replaced)) {
        cluster->acceptedLosses.removeOne(kept); // the plan said that it keeps its data
    }
    cluster->isBeingDestroyed = plan.purpose == Plan::Purpose::Destroy;
    const SitePointer site = cluster->site;
    for (Step &step : plan.steps) {
        step.deadline = std::max(step.deadline, site->leastStepTimeout);
    }
    CASTELLO_CO_CHECK(takeLease(cluster, plan, stop));
    EngineExecutor executor(cluster);
    RunOptions options;
    options.maxParallel = site->parallelSteps;
    options.keepsGoing = plan.purpose == Plan::Purpose::Destroy; // what can go goes
    options.hold = std::move(hold);
    QSet<StepId> begun;
    const RunEventSink noting = [&](const RunEvent &event) {
        if (event.state == StepState::Running) {
            begun.insert(event.step);
        }
        sink(event);
    };
    auto outcome = co_await runPlan(
        plan, &executor, journal.get(), site->clock.get(), options, noting, stop);
    if (plan.purpose == Plan::Purpose::Deploy && outcome && !outcome->isComplete()) {
        CASTELLO_CO_TRY(warnings, restoreMachines(cluster, &executor, plan, begun, *outcome, stop));
        outcome->warnings += warnings;
    }
    co_await endLease(cluster, stop);
    if (plan.purpose == Plan::Purpose::Destroy && outcome && outcome->isComplete()) {
        forgetRecoveryState(*site); // the next life has an etcd of its own
    }
    co_return outcome;
}

} // namespace castello
