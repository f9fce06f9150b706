// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/etcdbackups.h"
#include "backends/engine/etcd/etcdkeeping.h"
#include "backends/engine/etcd/feature.h"
#include "backends/engine/etcd/recoverystate.h"
#include "model/base/text.h"
#include "model/plan/etcdmembers.h"

#include <QLocale>

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

/// What steps note for the next run: the machine that was told to begin etcd.
constexpr QLatin1StringView kBootstrapFact("bootstrap");

constexpr std::chrono::seconds kBetweenBootstraps {120};
/// How long members that start may take to find each other.
constexpr std::chrono::seconds kMajorityPatience {300};

/// What the control planes know of etcd. A second bootstrap would make a second cluster, so every
/// one of them is asked, and one that had a config before this run must have answered.
struct EtcdKnowledge
{
    bool hasMembers = false;
    QString silent; ///< a control plane that may have data and does not say so; empty = none
    QString holder; ///< one that has data, though no majority of members answers; empty = none
};

bool mayHaveData(const Cluster &cluster, const Machine &machine)
{
    const auto claim = cluster.vms.value(machine.id).claim;
    return claim && !claim->configDigest.isEmpty();
}

/// Until etcd runs, Talos holds a request for its members until the deadline, which is 15 seconds.
Async<QList<EtcdMember>> membersIfRunning(MachineApiPointer talos, std::stop_token stop)
{
    CASTELLO_CO_TRY(services, talos->services(stop));
    const auto etcd = std::ranges::find(services, QStringLiteral("etcd"), &TalosService::id);
    if (etcd != services.end() && etcd->state != u"Running") {
        co_return failure(ErrorCode::Unreachable, {});
    }
    co_return co_await talos->etcdMembers(stop);
}

Async<EtcdKnowledge> askAboutEtcd(ClusterPointer cluster, std::stop_token stop)
{
    EtcdKnowledge knowledge;
    for (const Machine &machine : cluster->controlPlanes()) {
        const MachineApiPointer talos = cluster->runningTalos(machine);
        const auto members = co_await membersIfRunning(talos, stop);
        if (members && !members->isEmpty()) {
            knowledge.hasMembers = true;
            co_return knowledge;
        }
        if (!members && members.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(members.error());
        }
        if (!members && mayHaveData(*cluster, machine)) {
            const auto hasData = co_await talos->hasEtcdData(stop);
            if (!hasData || !*hasData) {
                knowledge.silent = machine.name;
            } else if (**hasData) {
                knowledge.holder = machine.name;
            }
        }
    }
    co_return knowledge;
}

/// The workers that were configured before this run.
struct WorkerHistory
{
    QString joined; ///< one that has been a node of a cluster, if any
    QString silent; ///< one that is older than every control plane and does not answer, if any
};

/// A kubelet gets its client certificate from an API server, so the file shows that a cluster
/// existed. Source: Talos v1.13.9 pkg/machinery/constants, KubeletPKIDir.
Async<WorkerHistory> askWorkers(ClusterPointer cluster, std::stop_token stop)
{
    QList<ObservedVm> controlPlanes;
    for (const Machine &machine : cluster->controlPlanes()) {
        if (cluster->vms.contains(machine.id)) {
            controlPlanes.append(cluster->vms.value(machine.id));
        }
    }
    WorkerHistory history;
    for (const auto &[id, vm] : std::as_const(cluster->ownership.ours).asKeyValueRange()) {
        const Machine *machine = cluster->findMachine(id);
        const auto address = cluster->addressOf(id);
        // One that the castle no longer has counts too, but nothing starts it.
        const bool isAsked
            = machine != nullptr ? machine->role == MachineRole::Worker : vm.isRunning;
        if (!isAsked || !address || !vm.claim->hasConfig()) {
            continue;
        }
        const MachineApiPointer talos = cluster->runningTalos(*address);
        const auto files = co_await talos->fileNames(u"/var/lib/kubelet/pki"_s, stop);
        if (files && files->contains(u"kubelet-client-current.pem")) {
            history.joined = vm.claim->machineName;
            break;
        }
        const bool isOlder = oldestCreation({vm}) < oldestCreation(controlPlanes);
        if (files || !isOlder || machine == nullptr) {
            continue;
        }
        // The folder is also missing while its partition is not mounted yet.
        const auto isUp = co_await talos->isServiceHealthy(u"cri"_s, stop);
        if (mayPass(files.error()) || !isUp.value_or(false)) {
            history.silent = machine->name;
        }
    }
    co_return history;
}

/// Errors: Conflict if no control plane has data, but a snapshot or a worker shows that a cluster
/// existed.
Result<void> requireNoLostCluster(const Cluster &cluster, const WorkerHistory &workers)
{
    QList<ObservedVm> configured = cluster.ownership.ours.values();
    configured.removeIf([](const ObservedVm &vm) { return !vm.claim->hasConfig(); });
    const QList<EtcdBackup> backups = etcdBackupsOf(*cluster.site, configured);
    if (!backups.isEmpty() && (oldestCreation(configured).isValid() || !workers.joined.isEmpty())) {
        return failureWithRemedy(ErrorCode::Conflict,
            Text::tr("every control plane is lost, but this cluster has an etcd snapshot from %1")
                .arg(QLocale().toString(
                    backups.first().takenAt.toLocalTime(), QLocale::ShortFormat)),
            {Text::tr("For a new, empty cluster, destroy this one and deploy again. To restore the "
                      "snapshot, run"),
                cluster.suggest(Suggestion::Recover)});
    }
    if (workers.joined.isEmpty()) {
        return {};
    }
    return failureWithRemedy(ErrorCode::Conflict,
        Text::tr("every control plane is lost, but %1 still belongs to the old cluster and may "
                 "hold its data. This computer has no etcd snapshot of that cluster")
            .arg(workers.joined),
        {Text::tr("Without a snapshot, copy the data that you need from the workers' disks, then "
                  "destroy the cluster and deploy it again. If you have a snapshot, run"),
            cluster.suggest(Suggestion::RecoverFromSnapshot)});
}

/// Whether another control plane lists it; true also where none answers.
Async<bool> isKnownToOthers(ClusterPointer cluster, QString name, std::stop_token stop)
{
    for (const Machine &machine : cluster->controlPlanes()) {
        if (machine.name == name) {
            continue;
        }
        const auto members = co_await cluster->runningTalos(machine)->etcdMembers(stop);
        if (!members && members.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(members.error());
        }
        if (members && !members->isEmpty()) {
            co_return std::ranges::contains(*members, name, &EtcdMember::hostname);
        }
    }
    co_return true;
}

Async<bool> isReadyForBootstrap(MachineApiPointer talos, std::stop_token stop)
{
    CASTELLO_CO_TRY(isSynced, talos->isTimeSynced(stop));
    CASTELLO_CO_TRY(hasRuntime, talos->isServiceHealthy(u"cri"_s, stop));
    co_return isSynced &&hasRuntime;
}

Async<QString> bootstrap(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto address = addressOf(*cluster, step);
    if (!address) {
        co_return std::unexpected(address.error());
    }
    const MachineApiPointer talos = cluster->runningTalos(*address);
    // By this run or an earlier one. etcd is then given time to show its members: another call
    // would stop it while it starts.
    auto called
        = context->recorded(kBootstrapFact) ? std::optional(cluster->clock->now()) : std::nullopt;
    const auto begun = cluster->clock->now();
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(etcd, askAboutEtcd(cluster, stop));
        if (etcd.hasMembers) {
            co_return Text::tr("etcd is already bootstrapped");
        }
        if (readRecoveryState(
                *cluster->site)) { // what it wiped is kept here, and looks like a new machine
            co_return failureWithRemedy(ErrorCode::Conflict,
                Text::tr("an etcd recovery was started and is not finished"),
                {Text::tr("Finish the etcd recovery before you deploy"),
                    cluster->suggest(Suggestion::Recover)});
        }
        if (!etcd.holder.isEmpty()) {
            if (cluster->clock->now() - begun >= kMajorityPatience) {
                co_return failureWithRemedy(
                    ErrorCode::Conflict, lostMajorityNote(etcd.holder, cluster->world.scope));
            }
            context->report(
                Text::tr("waiting for etcd to reach quorum; %1 has etcd data").arg(etcd.holder));
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
            continue;
        }
        if (!etcd.silent.isEmpty()) {
            context->report(
                Text::tr("waiting for %1 to report whether it has etcd data").arg(etcd.silent));
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
            continue;
        }
        if (!called) {
            CASTELLO_CO_TRY(workers, askWorkers(cluster, stop));
            if (const auto isNew = requireNoLostCluster(*cluster, workers); !isNew) {
                co_return std::unexpected(isNew.error());
            }
            if (!workers.silent.isEmpty()) {
                context->report(
                    Text::tr("waiting for %1 to report whether it belongs to an earlier cluster")
                        .arg(workers.silent));
                CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
                continue;
            }
        }
        CASTELLO_CO_CHECK(reportWait(cluster,
            step,
            context,
            Text::tr("waiting for time to be synced and the container runtime to be healthy"),
            attempt,
            stop));
        const auto isReady = co_await isReadyForBootstrap(talos, stop);
        const bool mayCall = !called || cluster->clock->now() - *called >= kBetweenBootstraps;
        if (isReady && *isReady && mayCall) {
            if (const auto recorded = context->record(kBootstrapFact, step.subject); !recorded) {
                co_return std::unexpected(recorded.error());
            }
            called = cluster->clock->now();
            const auto outcome = co_await talos->bootstrap(stop);
            if (outcome) {
                co_return *outcome == BootstrapOutcome::Started
                    ? Text::tr("etcd is starting on %1").arg(step.subject)
                    : Text::tr("etcd is already bootstrapped");
            }
            if (!mayPass(outcome.error())) {
                co_return std::unexpected(outcome.error());
            }
        } else if (!isReady && !mayPass(isReady.error())) {
            co_return std::unexpected(isReady.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> awaitEtcdMember(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto address = addressOf(*cluster, step);
    if (!address) {
        co_return std::unexpected(address.error());
    }
    const QString condition
        = Text::tr("waiting for %1 to become a voting member of etcd").arg(step.subject);
    const auto begun = cluster->clock->now();
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_CHECK(reportWait(cluster, step, context, condition, attempt, stop));
        const MachineApiPointer talos = cluster->runningTalos(*address);
        const auto members = co_await talos->etcdMembers(stop);
        if (members) {
            const auto own = std::ranges::find(*members, step.subject, &EtcdMember::hostname);
            // The others answer for it, and list one that is down as well.
            const auto isHealthy = co_await talos->isServiceHealthy(u"etcd"_s, stop);
            if (own != members->end() && !own->isLearner && isHealthy.value_or(false)) {
                co_return Text::tr("the machine is one of %1 etcd members").arg(members->size());
            }
        } else if (!mayPass(members.error())) {
            co_return std::unexpected(members.error());
        } else if (cluster->clock->now() - begun >= kMajorityPatience) {
            CASTELLO_CO_TRY(isMember, isKnownToOthers(cluster, step.subject, stop));
            const auto hasData = co_await talos->hasEtcdData(stop);
            if (!isMember && hasData && hasData->value_or(false)) {
                co_return failure(ErrorCode::Conflict,
                    Text::tr(
                        "%1 has outdated etcd data: it was offline while etcd was recovered, and "
                        "is no longer a member. To recreate the machine, set absent: true for it "
                        "in the castle file and deploy, then remove that setting and deploy again")
                        .arg(step.subject));
            }
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> leaveEtcd(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    context->report(Text::tr("waiting for %1 to leave etcd").arg(step.subject));
    // Of a machine that is gone only the member is left; one that was away while etcd was recovered
    // is no member any more, and would ask those that it remembers.
    const auto address = addressOf(*cluster, step);
    CASTELLO_CO_TRY(isMember, isKnownToOthers(cluster, step.subject, stop));
    if (address && isMember) {
        const MachineApiPointer talos = cluster->runningTalos(*address);
        const auto left = co_await talos->etcdForfeitLeadership(stop);
        if (left) {
            CASTELLO_CO_CHECK(talos->etcdLeave(stop));
        }
    }
    // Whatever it answered: the remaining members are asked, and a dead one is taken out by them.
    for (const Machine &machine : cluster->controlPlanes()) {
        const MachineApiPointer other = cluster->runningTalos(machine);
        const auto members = co_await other->etcdMembers(stop);
        if (!members || machine.name == step.subject) {
            continue;
        }
        const auto own = std::ranges::find(*members, step.subject, &EtcdMember::hostname);
        if (own != members->end()) {
            CASTELLO_CO_CHECK(other->etcdRemoveMember(own->id, stop));
        }
        co_return Text::tr("the machine has left etcd; %1 members remain")
            .arg(members->size() - (own != members->end() ? 1 : 0));
    }
    co_return failure(
        ErrorCode::Unreachable, Text::tr("no other control plane responds; nothing was removed"));
}

Async<void> inspectRecovery(Planning *it)
{
    if (it->cluster->world.isBootstrapped) { // a recovery that was begun is over, or was not needed
        forgetRecoveryState(*it->site);
    }
    co_return {};
}

} // namespace

Async<void> awaitEtcdElsewhere(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const Machine *machine = cluster->findMachine(*step.machine);
    if (!cluster->hasAccess() || machine == nullptr || machine->role != MachineRole::ControlPlane) {
        co_return {};
    }
    CASTELLO_CO_TRY(members, etcdMemberNames(cluster, stop));
    for (const Machine &other : cluster->controlPlanes()) {
        const bool isAwaited = other.id != machine->id && members.contains(other.name);
        for (int attempt = 0; isAwaited; ++attempt) {
            const auto isHealthy
                = co_await cluster->runningTalos(other)->isServiceHealthy(u"etcd"_s, stop);
            if (isHealthy && *isHealthy) {
                break;
            }
            if (!isHealthy && !mayPass(isHealthy.error())) {
                co_return std::unexpected(isHealthy.error());
            }
            context->report(Text::tr("waiting for etcd to be healthy on %1").arg(other.name));
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
        }
    }
    co_return {};
}

Async<QString> snapshotEtcd(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    // Of a run only the last one is kept: a step that is done again adds nothing.
    const QDateTime run = cluster->lease ? cluster->lease->lease.since : cluster->now();
    const auto report = [context](const QString &machine, qint64 bytes) {
        if (bytes == 0) {
            context->report(Text::tr("downloading an etcd snapshot from %1").arg(machine));
        }
    };
    CASTELLO_CO_TRY(kept, backUpEtcd(cluster, run, report, stop));
    co_return Text::tr("etcd snapshot saved to %1 (%2)", "file, size")
        .arg(
            shownPath(*cluster->site, kept.backup), QLocale().formattedDataSize(kept.backup.bytes));
}

Async<QStringList> etcdMemberNames(ClusterPointer cluster, std::stop_token stop)
{
    QStringList names;
    for (const Machine &machine : cluster->controlPlanes()) {
        const auto members = co_await cluster->runningTalos(machine)->etcdMembers(stop);
        if (!members && members.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(members.error());
        }
        if (members && !members->isEmpty()) {
            std::ranges::transform(*members, std::back_inserter(names), &EtcdMember::hostname);
            break;
        }
    }
    co_return names;
}

Feature etcdFeature()
{
    return {.steps = {{StepKind::Bootstrap, bootstrap},
{StepKind::AwaitEtcdMember, awaitEtcdMember},
{StepKind::SnapshotEtcd, snapshotEtcd},
{StepKind::LeaveEtcd, leaveEtcd},
}, .inspect = inspectRecovery};
}

} // namespace castello::steps
