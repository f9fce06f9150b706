// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/engine.h"

#include "backends/engine/etcd/recoverystate.h"
#include "backends/engine/executor.h"
#include "backends/engine/files/infrastructure.h"
#include "backends/engine/files/registrylogins.h"
#include "backends/engine/files/sitesecrets.h"
#include "backends/engine/files/tofu.h"
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/lease.h"
#include "backends/engine/machines/configdrift.h"
#include "backends/engine/machines/upgradeobserver.h"
#include "backends/engine/observer.h"
#include "backends/engine/preflight/preflight.h"
#include "backends/engine/preflight/vmchecks.h"
#include "backends/engine/site.h"
#include "backends/engine/stepdurations.h"
#include "backends/engine/volumes/replicaobserver.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "backends/run/planrunner.h"
#include "model/base/text.h"
#include "model/plan/ownership.h"
#include "model/plan/planner.h"
#include "model/plan/plannotes.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool hasConfiguredMachines(const Cluster &cluster)
{
    return std::ranges::any_of(
        cluster.vms, [](const ObservedVm &vm) { return vm.claim && vm.claim->hasConfig(); });
}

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
                    Text::tr("the address %1 of %2 belongs to VM %3 (%4) on %5, which is not of "
                             "this castle; change the address, or remove that VM")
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

/// Of a real data centre. Most of them wait, and look at a machine every few seconds; in a lab
/// whose clock goes faster that is many times a second.
constexpr double kStepsAtOnce = 100;

/// A lab whose clock goes faster is not held back by a computer that is busy: every step has a
/// minute of real time.
void addPatience(Plan &plan, double speed)
{
    const std::chrono::seconds least(speed > 1 ? qint64(60 * speed) : 0);
    for (Step &step : plan.steps) {
        step.deadline = std::max(step.deadline, least);
    }
}

} // namespace

Async<PlannedWorld> observeAndPlan(SitePointer site, Plan::Purpose purpose, std::stop_token stop)
{
    CASTELLO_CO_TRY(notes, settleInterruptedRun(site, purpose, stop));
    Result<WorkloadsFiles> workloads;
    if (site->workloads && purpose == Plan::Purpose::Deploy) {
        workloads = co_await fetchWorkloads(site, stop);
        site = withVersionsOfGit(site, workloads.value_or(WorkloadsFiles()));
    }
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    ObservedWorld &world = cluster->world;
    if (world.isBootstrapped) { // whatever recovery was begun is over, or was not needed
        forgetRecoveryState(*site);
    }
    if (const auto other = othersLease(*cluster, world.vms)) {
        notes.append(describe(*other));
    }
    CASTELLO_CO_CHECK(observeVolumes(cluster, &world, stop));
    if (purpose == Plan::Purpose::Destroy) {
        const auto plan = planDestroy(site->castle, world);
        if (!plan) {
            co_return std::unexpected(plan.error());
        }
        PlannedWorld planned {*plan, cluster};
        CASTELLO_CO_TRY(hidden, describeHiddenMachines(cluster, stop));
        planned.plan.notes += notes + hidden;
        co_return planned;
    }
    // First: the name says where the secrets and the list of volumes are looked for.
    if (const auto named = requireNameOfVms(site->castle, cluster->ownership); !named) {
        co_return std::unexpected(named.error());
    }
    if (const auto own = requireOwnVolumes(*site, world.volumes); !own) {
        co_return std::unexpected(own.error());
    }
    if (const QString list = livingListElsewhere(*site);
        !list.isEmpty() && cluster->ownership.ours.isEmpty()) {
        notes.append(Text::tr(
            "the castle's data lives in another cluster, as %1 says, and this deploy makes a "
            "second one. --provider chooses the place; “castello move” brings the data here")
                .arg(list));
    }
    if (!site->hasAccess() && hasConfiguredMachines(*cluster)) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("machines of this castle exist and its secrets %1 are not here; restore the "
                     "file from Git: without it nobody can talk to them, and new secrets would "
                     "make a second cluster")
                .arg(bundlePath(*site)));
    }
    CASTELLO_CO_CHECK(loadRegistryLogins(site));
    CASTELLO_CO_CHECK(observeReplicas(cluster, &world, stop));
    if (site->hasAccess()) {
        CASTELLO_CO_CHECK(compareConfigs(cluster, &world, stop));
        CASTELLO_CO_CHECK(observeUpgrade(cluster, &world, stop));
    }
    if (site->workloads) {
        CASTELLO_CO_CHECK(observeGitOps(cluster, workloads, &world, stop));
    }
    world.isTofuCurrent = isTofuCurrent(*cluster);
    if (const QString edits = describeTofuEdits(*cluster, usualTofuFolder(*site));
        !edits.isEmpty()) {
        notes.append(edits);
    }
    CASTELLO_CO_TRY(plan, planInFreePlaces(cluster, &world, stop));
    CASTELLO_CO_TRY(hidden, describeHiddenMachines(cluster, stop));
    plan.notes += notes + hidden;
    if (site->infrastructure && !plan.isEmpty()) {
        CASTELLO_CO_TRY(keeping, describeKeeping(site, stop));
        if (!keeping.isEmpty()) {
            plan.notes.append(keeping);
        }
    }
    learnFrom(readLatestRuns(site->stateFolder, kRunsToLearnFrom), plan);
    co_return PlannedWorld {plan, cluster};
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
    return failure(ErrorCode::Conflict,
        Text::tr("this deploy would destroy the last replica of %1, so nothing was done. Keep the "
                 "machines that hold the data, or add --allow-data-loss to accept the loss")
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
    cluster->isBeingDestroyed = plan.purpose == Plan::Purpose::Destroy;
    const SitePointer site = cluster->site;
    addPatience(plan, site->speed);
    CASTELLO_CO_CHECK(takeLease(cluster, plan, stop));
    EngineExecutor executor(cluster);
    RunOptions options;
    options.maxParallel = std::max(8, int(kStepsAtOnce / site->speed));
    options.keepsGoing = plan.purpose == Plan::Purpose::Destroy; // what can go goes
    options.hold = std::move(hold);
    auto outcome
        = co_await runPlan(plan, &executor, journal.get(), site->clock.get(), options, sink, stop);
    co_await endLease(cluster, stop);
    if (plan.purpose == Plan::Purpose::Destroy && outcome && outcome->isComplete()) {
        forgetRecoveryState(*site); // the next life has an etcd of its own
    }
    co_return outcome;
}

} // namespace castello
