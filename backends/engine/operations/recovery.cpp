// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/recovery.h"

#include "backends/engine/core/lease.h"
#include "backends/engine/core/waits.h"
#include "backends/engine/etcd/etcdfile.h"
#include "backends/engine/etcd/recoverystate.h"
#include "backends/engine/machines/cutoffhosts.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Say = std::function<void(const QString &)>;

/// A wiped machine is back after a minute or two, and etcd up within another.
constexpr auto kLongestStart = 15min;
/// For members that are there and do not find each other.
constexpr auto kPatience = 5min;

std::unexpected<Error> cancelled()
{
    return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
}

QString namesOf(const QList<Machine> &machines)
{
    QStringList names;
    std::ranges::transform(machines, std::back_inserter(names), &Machine::name);
    return names.join(", "_L1);
}

/// Whether the machine holds data of an etcd, be it well or not: asks for it and goes at its first
/// piece. Errors: as MachineApi, but for Conflict.
Async<bool> hasEtcdData(MachineApiPointer talos, std::stop_token stop)
{
    CASTELLO_CO_TRY(hasData, talos->hasEtcdData(stop));
    if (!hasData) {
        co_return failure(ErrorCode::Conflict, u"the machine cannot tell yet"_s);
    }
    co_return *hasData;
}

/// How the control planes are.
struct Survey
{
    bool hasMajority = false;
    QList<Machine> withData; ///< they report that their own member has no quorum
    QList<Machine> empty;
    QList<Machine> silent; ///< their VM runs, and the state of their member is not known
    QList<Machine> off;
    QStringList lost; ///< their host is down
};

/// What a machine reports about the quorum of its own member; nothing if it does not say. Talos's
/// health check of etcd is a read that needs quorum. Source: Talos v1.13.9 services/etcd.go.
Async<std::optional<bool>> reportsQuorum(MachineApiPointer talos, std::stop_token stop)
{
    const auto status = co_await talos->etcdStatus(stop);
    if (status) {
        co_return status->hasLeader;
    }
    const auto services = (co_await talos->services(stop)).value_or(QList<TalosService>());
    const auto etcd = std::ranges::find(services, u"etcd"_s, &TalosService::id);
    if (etcd == services.cend()) {
        co_return std::nullopt;
    }
    co_return etcd->state != u"Running" || etcd->trouble() ? std::optional(false) : etcd->isHealthy;
}

Async<Survey> lookAtControlPlanes(ClusterPointer cluster, std::stop_token stop)
{
    Survey survey;
    const QStringList outOfSight = machinesOnLostHosts(*cluster);
    for (const Machine &machine : cluster->controlPlanes()) {
        // Whatever its provider knows of its VM: a host may be cut off from the others only.
        const MachineApiPointer talos = cluster->runningTalos(machine);
        const auto members = co_await talos->etcdMembers(stop);
        if (members && !members->isEmpty()) {
            survey.hasMajority = true;
            co_return survey;
        }
        const auto vm = cluster->vms.constFind(machine.id);
        if (vm == cluster->vms.cend()) {
            if (outOfSight.contains(machine.name)) {
                survey.lost.append(machine.name);
            }
            continue;
        }
        if (!vm->isRunning) {
            survey.off.append(machine);
            continue;
        }
        const auto hasData = co_await hasEtcdData(talos, stop);
        if (stop.stop_requested()) {
            co_return cancelled();
        }
        if (!hasData && hasData.error().code == ErrorCode::PermissionDenied) {
            continue; // it waits for its first config
        }
        if (hasData && !*hasData) {
            survey.empty.append(machine);
            continue;
        }
        CASTELLO_CO_TRY(hasQuorum, reportsQuorum(talos, stop));
        if (hasQuorum.value_or(false)) {
            survey.hasMajority = true;
            co_return survey;
        }
        (hasData && hasQuorum ? survey.withData : survey.silent).append(machine);
    }
    co_return survey;
}

/// The same. Where it was decided to recover, by an earlier run or by who names a snapshot, what
/// may still come up by itself is given the time for it.
Async<Survey> lookPatiently(ClusterPointer cluster, bool isDecided, std::stop_token stop)
{
    const auto end = cluster->clock->now() + kPatience;
    const qsizetype total = cluster->controlPlanes().size();
    // Whoever was given the snapshot is an etcd of one member, and so a majority by itself.
    const auto wasRestored = [begun = readRecoveryState(*cluster->site)](const Machine &machine) {
        return begun && begun->machine == machine.id;
    };
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(survey, lookAtControlPlanes(cluster, stop));
        const bool mayComeUp = !survey.hasMajority
            && (!survey.silent.isEmpty() || 2 * survey.withData.size() > total
                || std::ranges::any_of(survey.withData, wasRestored));
        if (!isDecided || !mayComeUp || cluster->clock->now() >= end) {
            co_return survey;
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(steps::kPoll.after(attempt), stop));
    }
}

/// Says what to do instead, if there is something; `isDecided` = it was given its time.
Result<void> requireNeed(const Cluster &cluster, const Survey &survey, bool isDecided)
{
    if (survey.hasMajority) {
        return failureWithRemedy(ErrorCode::Conflict,
            Text::tr("etcd has quorum and needs no recovery; nothing was done"),
            {Text::tr("To remove dead etcd members and create the missing machines, run a deploy"),
                cluster.suggest(Suggestion::Deploy)});
    }
    const qsizetype total = cluster.controlPlanes().size();
    if (2 * survey.silent.size() > total) {
        return failure(ErrorCode::Conflict,
            Text::tr("the state of etcd on %1 is not known, so etcd may still have quorum; nothing "
                     "was done. Check that this computer can reach port 50000 on those machines. "
                     "If a machine is permanently lost, destroy its VM and run this again")
                .arg(namesOf(survey.silent)));
    }
    const qsizetype alive = survey.withData.size() + survey.off.size() + survey.silent.size();
    if (isDecided || 2 * alive <= total) {
        return {};
    }
    if (!survey.off.isEmpty()) {
        return failureWithRemedy(ErrorCode::Conflict,
            Text::tr("%1 is only powered off and may still have etcd data")
                .arg(namesOf(survey.off)),
            {Text::tr("If it can never start again, destroy its VM and recover again. Otherwise "
                      "start it, so that etcd regains quorum"),
                cluster.suggest(Suggestion::Deploy)});
    }
    return failure(ErrorCode::Conflict,
        Text::tr("%1 may still have etcd data and are enough for quorum. Wait a few minutes for "
                 "them to reconnect. If they cannot, use --from to specify a snapshot that "
                 "replaces their data. Nothing was done")
            .arg(namesOf(survey.withData + survey.silent)));
}

/// Whose data of etcd are the newest. One whose etcd does not run comes last.
Async<Machine> newestOf(ClusterPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    Machine newest = machines.first();
    quint64 highest = 0;
    for (const Machine &machine : std::as_const(machines)) {
        const auto status = co_await cluster->runningTalos(machine)->etcdStatus(stop);
        if (status && status->appliedIndex > highest) {
            highest = status->appliedIndex;
            newest = machine;
        }
    }
    co_return newest;
}

/// Errors: NotFound.
Result<void> chooseSource(const Cluster &cluster,
    const QString &from,
    const std::optional<RecoveryState> &begun,
    EtcdRecovery &plan)
{
    const QList<EtcdBackup> backups = etcdBackups(*cluster.site);
    if (!from.isEmpty()) {
        plan.snapshot = QFileInfo(from).absoluteFilePath();
    } else if (begun) {
        plan.snapshot = begun->snapshot;
    } else if (!plan.wiped.isEmpty()) {
        return {}; // whoever has the newest data
    } else if (const auto own = etcdBackupsOf(*cluster.site, cluster.vms.values());
        !own.isEmpty()) {
        plan.snapshot = own.first().path;
    } else if (!backups.isEmpty()) {
        return failure(ErrorCode::NotFound,
            Text::tr(
                "no control plane has etcd data. The newest snapshot, %1, is older than every "
                "machine and may belong to a destroyed cluster. To use it anyway, name it with "
                "--from")
                .arg(QDir::toNativeSeparators(backups.first().path)));
    } else {
        return failure(ErrorCode::NotFound,
            Text::tr("no control plane has etcd data, and there is no snapshot in %1; specify one "
                     "with --from")
                .arg(QDir::toNativeSeparators(etcdBackupFolder(*cluster.site))));
    }
    const auto known = std::ranges::find(backups, plan.snapshot, &EtcdBackup::path);
    if (known != backups.end()) {
        plan.takenAt = known->takenAt;
    }
    return {};
}

/// Until the machine has started anew and has no data of etcd.
Async<void> awaitEmpty(
    ClusterPointer cluster, Machine machine, QString bootBefore, Say say, std::stop_token stop)
{
    say(Text::tr("waiting for %1 to restart without its etcd data").arg(machine.name));
    const auto end = cluster->clock->now() + kLongestStart;
    const MachineApiPointer talos = cluster->runningTalos(machine);
    for (int attempt = 0; cluster->clock->now() < end; ++attempt) {
        const auto boot = co_await talos->bootId(stop);
        if (boot && *boot != bootBefore) {
            const auto hasData = co_await hasEtcdData(talos, stop);
            if (hasData && !*hasData) {
                co_return {};
            }
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(steps::kPoll.after(attempt), stop));
    }
    co_return failure(ErrorCode::Timeout,
        Text::tr("%1 did not come back after its etcd data was wiped; check its console, then run "
                 "this again")
            .arg(machine.name));
}

Async<void> wipe(ClusterPointer cluster, QList<Machine> machines, Say say, std::stop_token stop)
{
    QStringList boots;
    for (const Machine &machine : std::as_const(machines)) {
        const MachineApiPointer talos = cluster->runningTalos(machine);
        CASTELLO_CO_TRY(boot, talos->bootId(stop));
        boots.append(boot);
        // A lost answer: whether it starts anew is seen below.
        if (const auto wiped = co_await talos->wipeEphemeral(stop);
            !wiped && wiped.error().code != ErrorCode::UnknownOutcome) {
            co_return std::unexpected(Error(wiped.error()).within(machine.name));
        }
    }
    for (qsizetype i = 0; i < machines.size(); ++i) {
        CASTELLO_CO_CHECK(awaitEmpty(cluster, machines.at(i), boots.at(i), say, stop));
    }
    co_return {};
}

/// Uploads and begins until the machine has taken both. It has no data, so that a second call after
/// a lost answer finds the first one's.
Async<void> restore(
    ClusterPointer cluster, Machine machine, EtcdFile file, Say say, std::stop_token stop)
{
    say(Text::tr("uploading the snapshot to %1").arg(machine.name));
    const auto end = cluster->clock->now() + kLongestStart;
    const MachineApiPointer talos = cluster->runningTalos(machine);
    Error last;
    for (int attempt = 0; cluster->clock->now() < end; ++attempt) {
        if (const auto rewound = file.rewind(); !rewound) {
            co_return std::unexpected(rewound.error());
        }
        const auto uploaded = co_await talos->uploadEtcd([&file] { return file.next(); }, stop);
        const auto begun = uploaded ? co_await talos->restoreEtcd(stop)
                                    : Result<BootstrapOutcome>(std::unexpected(uploaded.error()));
        if (begun) {
            co_return {};
        }
        if (!steps::mayPass(begun.error())) {
            co_return std::unexpected(Error(begun.error()).within(machine.name));
        }
        last = begun.error();
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(steps::kPoll.after(attempt), stop));
    }
    co_return failure(ErrorCode::Timeout,
        Text::tr("%1 did not accept the snapshot; run this again").arg(machine.name),
        last.toString());
}

Async<void> awaitEtcd(ClusterPointer cluster, Machine machine, Say say, std::stop_token stop)
{
    say(Text::tr("waiting for etcd to start on %1").arg(machine.name));
    const auto end = cluster->clock->now() + kLongestStart;
    const MachineApiPointer talos = cluster->runningTalos(machine);
    for (int attempt = 0; cluster->clock->now() < end; ++attempt) {
        const auto members = co_await talos->etcdMembers(stop);
        if (members && !members->isEmpty()) {
            co_return {};
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(steps::kPoll.after(attempt), stop));
    }
    co_return failure(ErrorCode::Timeout,
        Text::tr("etcd did not start on %1 with that snapshot. “talosctl logs etcd” shows why. Run "
                 "this again, if necessary with another snapshot in --from")
            .arg(machine.name));
}

Async<void> carryOutRecovery(
    ClusterPointer cluster, EtcdRecovery plan, Say say, std::stop_token stop)
{
    RecoveryState state {plan.snapshot, {}};
    if (plan.survivor) {
        const auto tell = [say](const QString &machine, qint64 bytes) {
            if (bytes == 0) {
                say(Text::tr("downloading the etcd data from %1").arg(machine));
            }
        };
        CASTELLO_CO_TRY(kept, saveEtcdData(cluster, *plan.survivor, cluster->now(), tell, stop));
        state.snapshot = kept.backup.path;
    }
    if (!plan.survivor && !plan.wiped.isEmpty() && !readRecoveryState(*cluster->site)) {
        // Newer than what is restored, perhaps, and else gone: without a copy nothing is wiped.
        CASTELLO_CO_TRY(newest, newestOf(cluster, plan.wiped, stop));
        CASTELLO_CO_TRY(kept,
            saveEtcdData(cluster, newest, cluster->now(), [](const QString &, qint64) { }, stop));
        say(Text::tr("the etcd data of %1 is saved in %2").arg(newest.name, kept.backup.path));
    }
    CASTELLO_CO_TRY(file, EtcdFile::open(cluster->site, state.snapshot, stop));
    // A person was asked and data were copied meanwhile: a majority may be back.
    CASTELLO_CO_TRY(now, lookAtControlPlanes(cluster, stop));
    if (const auto begun = readRecoveryState(*cluster->site);
        now.hasMajority && begun && begun->machine && begun->snapshot == state.snapshot) {
        co_return {}; // it is the one that an earlier run restored
    }
    if (const auto needed = requireNeed(*cluster, now, true); !needed) {
        co_return std::unexpected(needed.error());
    }
    for (const Machine &machine : std::as_const(plan.wiped)) {
        if (std::ranges::contains(now.silent, machine.id, &Machine::id)) {
            co_return failure(ErrorCode::Conflict,
                Text::tr(
                    "%1 no longer reports the state of etcd, so nothing was wiped; run this again")
                    .arg(machine.name));
        }
    }
    if (const auto written = writeRecoveryState(*cluster->site, state); !written) {
        co_return std::unexpected(written.error());
    }
    CASTELLO_CO_CHECK(wipe(cluster, plan.wiped, say, stop));
    const Machine first = (plan.wiped + plan.empty).first();
    state.machine = first.id;
    if (const auto written = writeRecoveryState(*cluster->site, state); !written) {
        co_return std::unexpected(written.error());
    }
    CASTELLO_CO_CHECK(restore(cluster, first, file, say, stop));
    CASTELLO_CO_CHECK(awaitEtcd(cluster, first, say, stop));
    co_return {};
}

} // namespace

Async<EtcdRecovery> proposeRecovery(SitePointer site, QString from, std::stop_token stop)
{
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    if (!cluster->hasAccess()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the secrets file %1 is missing; restore it from Git, because the machines "
                     "cannot be accessed without it")
                .arg(bundlePath(*cluster->site)));
    }
    const auto begun = readRecoveryState(*cluster->site);
    CASTELLO_CO_TRY(survey, lookPatiently(cluster, begun || !from.isEmpty(), stop));
    EtcdRecovery plan {cluster};
    if (begun && begun->machine && survey.hasMajority) {
        plan.isRestored = true;
        co_return plan;
    }
    if (begun && survey.hasMajority) { // it came back before anything was restored
        forgetRecoveryState(*cluster->site);
    }
    const auto isBegun = [&begun](const Machine &machine) { return begun->machine == machine.id; };
    const QList<Machine> away = survey.silent + survey.off;
    if (begun && std::ranges::any_of(away, isBegun)) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("%1 received the snapshot in an earlier run and does not respond. Wait until "
                     "it responds, or start it. If it is permanently lost, destroy its VM. Then "
                     "run this again")
                .arg(std::ranges::find_if(away, isBegun)->name));
    }
    const bool isDecided = begun || (!from.isEmpty() && survey.off.isEmpty());
    if (const auto needed = requireNeed(*cluster, survey, isDecided); !needed) {
        co_return std::unexpected(needed.error());
    }
    plan.wiped = survey.withData;
    plan.empty = survey.empty;
    plan.lost = survey.lost;
    for (const Machine &machine : away) {
        plan.lost.append(machine.name);
    }
    if (plan.wiped.isEmpty() && plan.empty.isEmpty()) {
        co_return failureWithRemedy(ErrorCode::NotFound,
            Text::tr("there is no control plane on which etcd could be recovered"),
            {Text::tr("Create the machines with a deploy, then run the etcd recovery again"),
                cluster->suggest(Suggestion::Deploy)});
    }
    if (const auto chosen = chooseSource(*cluster, from, begun, plan); !chosen) {
        co_return std::unexpected(chosen.error());
    }
    if (plan.snapshot.isEmpty()) {
        CASTELLO_CO_TRY(newest, newestOf(cluster, plan.wiped, stop));
        plan.survivor = newest;
    } else {
        CASTELLO_CO_TRY(file, EtcdFile::open(cluster->site, plan.snapshot, stop));
    }
    co_return plan;
}

QStringList workersToRestart(const EtcdRecovery &recovery)
{
    QStringList names;
    for (const Machine &machine : std::as_const(recovery.cluster->machines)) {
        if (machine.role == MachineRole::Worker && !recovery.survivor
            && recovery.cluster->vms.value(machine.id).isRunning) {
            names.append(machine.name);
        }
    }
    return names;
}

Async<void> recoverEtcd(EtcdRecovery recovery, Say say, std::stop_token stop)
{
    const ClusterPointer cluster = recovery.cluster;
    if (recovery.isRestored) {
        forgetRecoveryState(*cluster->site);
        co_return {};
    }
    CASTELLO_CO_CHECK(takeLease(cluster, Plan(), stop));
    const auto done = co_await carryOutRecovery(cluster, std::move(recovery), say, stop);
    if (done) {
        forgetRecoveryState(*cluster->site);
    }
    co_await endLease(cluster, stop);
    co_return done;
}

RecoveryWorkflow::RecoveryWorkflow(const SitePointer &site, QString from)
    : Workflow({site})
    , m_from(std::move(from))
{ }

bool RecoveryWorkflow::exceedsConfirmation() const
{
    if (!m_confirmed || recovery.isRestored) {
        return false;
    }
    const auto isConfirmed = [this](const Machine &it) { return m_confirmed->wiped.contains(it); };
    return recovery.snapshot != m_confirmed->snapshot || recovery.survivor != m_confirmed->survivor
        || !std::ranges::all_of(recovery.wiped, isConfirmed);
}

Async<void> RecoveryWorkflow::propose()
{
    CASTELLO_CO_TRY(proposed, proposeRecovery(m_sites.first(), m_from, m_stop));
    recovery = proposed;
    co_return {};
}

Async<bool> RecoveryWorkflow::run()
{
    CASTELLO_CO_CHECK(recoverEtcd(recovery, m_view.say, m_stop));
    co_return true;
}

} // namespace castello
