// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/lease.h"

#include "backends/async/deadline.h"
#include "backends/engine/core/site.h"
#include "backends/engine/core/verdict.h"
#include "model/base/text.h"
#include "model/plan/plantime.h"

#include <QLocale>
#include <QSysInfo>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace {

constexpr auto kShortest = minutes(30);
constexpr int kPatience = 3; ///< times the expected length of the run
constexpr int kTries = 3;
constexpr auto kEnd = seconds(10);
constexpr auto kQuickEnd = milliseconds(400); ///< a cancel is over within a second

/// The computer and the folder of the journal there: whoever has the lock of that journal is the
/// one who holds the lease, also after a crash.
QUuid holderOf(const Cluster &cluster)
{
    return QUuid::createUuidV5(cluster.castleId,
        QSysInfo::machineUniqueId() + QSysInfo::machineHostName().toUtf8() + '\n'
            + cluster.site->stateFolder.toUtf8());
}

QString personOnComputer()
{
    const QString user = qEnvironmentVariable("USER", qEnvironmentVariable("USERNAME"));
    const QString computer = QSysInfo::machineHostName();
    return (user.isEmpty() ? computer : user + '@'_L1 + computer).simplified().left(200);
}

/// Where a lease can be written, the best place first and the same one for every computer. Not
/// what an interrupted create left: it is not a machine yet.
QList<ObservedVm> bearersOf(const Cluster &cluster)
{
    QList<ObservedVm> bearers;
    QMap<MachineId, ObservedVm> others = cluster.vms;
    for (const Machine &machine : cluster.machines) {
        if (others.contains(machine.id)) {
            bearers.append(others.take(machine.id));
        }
    }
    return bearers + others.values();
}

/// Writes the VM's claim anew, with our lease or without; whether it could. Errors: Conflict, of
/// another's lease.
Async<bool> writeLease(
    ClusterPointer cluster, LeaseBearer bearer, std::optional<Lease> lease, std::stop_token stop)
{
    if (bearer.vm.id.isEmpty()) {
        co_return false; // its provider has not made it yet
    }
    const auto provider = cluster->providerOf(bearer.vm.host);
    std::optional<Lease> other;
    const auto claim = [&](const ObservedVm &vm) -> Result<OwnershipClaim> {
        other = othersLease(*cluster, {vm});
        if (other || whose(*cluster, bearer.machine, vm, {}) == Whose::NotOurs) {
            return failure(ErrorCode::PermissionDenied, {});
        }
        OwnershipClaim wanted = *vm.claim;
        wanted.lease = lease;
        return wanted;
    };
    const ClaimOrder order {bearer.vm, claim};
    for (int attempt = 1;; ++attempt) { // each looks first whether it is there by now
        const auto written = co_await provider->writeClaim(order, stop);
        if (other) {
            co_return refuse(*other);
        }
        const bool mayPass = !written
            && (written.error().code == ErrorCode::Conflict
                || written.error().code == ErrorCode::UnknownOutcome);
        if (!mayPass || attempt == kTries) {
            co_return written.has_value();
        }
    }
}

} // namespace

std::optional<Lease> othersLease(const Cluster &cluster, const QList<ObservedVm> &vms)
{
    for (const ObservedVm &vm : vms) {
        const auto &claim = vm.claim;
        if (claim && claim->castle == cluster.castleId && claim->lease
            && claim->lease->holder != holderOf(cluster) && claim->lease->until > cluster.now()) {
            return claim->lease;
        }
    }
    return {};
}

QString describe(const Lease &lease)
{
    return Text::tr("%1 has been changing this cluster since %2", "person and computer, time")
        .arg(lease.who, QLocale().toString(lease.since.toLocalTime(), QLocale::ShortFormat));
}

std::unexpected<Error> refuse(const Lease &lease)
{
    return failure(ErrorCode::Conflict,
        Text::tr("%1; wait until that run has finished. If that computer is no longer running, its "
                 "lock expires at %2")
            .arg(describe(lease),
                QLocale().toString(lease.until.toLocalTime(), QLocale::ShortFormat)));
}

Async<void> takeLease(ClusterPointer cluster, Plan plan, std::stop_token stop)
{
    if (const auto other = othersLease(*cluster, cluster->world.vms)) {
        co_return refuse(*other);
    }
    const auto length = std::max<milliseconds>(kShortest, kPatience * remainingTime(plan));
    const QDateTime now = cluster->now();
    const Lease lease {holderOf(*cluster), personOnComputer(), now, now.addDuration(length)};
    for (const ObservedVm &vm : bearersOf(*cluster)) {
        cluster->lease = LeaseBearer {{vm.claim->machine}, vm.ref(), lease};
        const auto isWritten = co_await writeLease(cluster, *cluster->lease, lease, stop);
        if (isWritten && *isWritten) {
            co_return {};
        }
        if (stop.stop_requested()) {
            co_await endLease(cluster, stop);
            co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
        }
        cluster->lease.reset();
        if (!isWritten) {
            co_return std::unexpected(isWritten.error());
        }
    }
    const auto first = std::ranges::find(plan.steps, StepKind::CreateVm, &Step::kind);
    if (first != plan.steps.cend()) {
        cluster->lease = LeaseBearer {*first->machine, {*first->host, first->vm}, lease};
    }
    co_return {};
}

Async<void> keepLease(ClusterPointer cluster, std::stop_token stop)
{
    const QDateTime now = cluster->now();
    if (!cluster->lease || now < cluster->lease->lease.until) {
        co_return {};
    }
    cluster->lease->lease.until = now.addDuration(kShortest); // at once: other steps begin, too
    CASTELLO_CO_TRY(isWritten, writeLease(cluster, *cluster->lease, cluster->lease->lease, stop));
    if (!isWritten && cluster->lease) {
        cluster->lease->lease.until = now; // the next step tries again: its VM may be on its way
    }
    co_return {};
}

Async<void> endLease(ClusterPointer cluster, std::stop_token stop)
{
    if (const auto bearer = std::exchange(cluster->lease, {})) {
        const Deadline deadline(
            *cluster->clock, stop.stop_requested() ? milliseconds(kQuickEnd) : kEnd, {});
        co_await writeLease(cluster, *bearer, {}, deadline.token());
    }
    co_return {};
}

} // namespace castello
