// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/interruptedrun.h"

#include "backends/providers/proxmox/orphanedvolumes.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/vmplaces.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kLongestTask = 900s; ///< of the clock; as long as a create may take
constexpr Backoff kPoll {1s, 5s, 1.5};

Async<void> awaitTask(
    ProxmoxPointer cluster, QString text, Plan::Purpose purpose, std::stop_token stop)
{
    const auto fact = proxmox::TaskFact::parse(text);
    if (!fact || fact->provider != cluster->key) {
        co_return {};
    }
    if (purpose == Plan::Purpose::Destroy && fact->task.type == "qmshutdown"_L1) {
        co_return {}; // the plug is pulled next, and Talos may take minutes
    }
    const auto outcome
        = co_await cluster->client->await(fact->task, cluster->clock, kLongestTask, {}, stop);
    // However it ended, and also when Proxmox has forgotten it: what came of it is looked at.
    if (!outcome && outcome.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(outcome.error());
    }
    co_return {};
}

/// Whether a task that makes the VM runs, or may: our own tasks we may always see.
Async<bool> isBeingMade(ProxmoxPointer cluster, HostRef host, int vmid, std::stop_token stop)
{
    const auto tasks = co_await cluster->client->runningTaskIds(host, stop);
    const QString id = QString::number(vmid);
    co_return !tasks || std::ranges::contains(*tasks, id, &Upid::id);
}

/// Until the VMID is free, its VM may be seen, or nobody makes it any more. Returns whether a VM
/// has it then that we may not see.
Async<bool> awaitCreation(ProxmoxPointer cluster, HostRef host, int vmid, std::stop_token stop)
{
    const auto end = cluster->clock->now() + kLongestTask;
    for (int attempt = 0; cluster->clock->now() < end; ++attempt) {
        CASTELLO_CO_TRY(isFree, cluster->client->isVmidFree(vmid, stop));
        if (isFree) {
            co_return false;
        }
        const auto vm = co_await readWherever(cluster, host, vmid, stop);
        if (vm && (!*vm || (*vm)->lock.isEmpty())) {
            co_return false;
        }
        const ErrorCode why = vm ? ErrorCode::Conflict : vm.error().code;
        if (why == ErrorCode::Unreachable || why == ErrorCode::Timeout) {
            co_return false; // its host is down: the observer says what that hides
        }
        if (why == ErrorCode::PermissionDenied || why == ErrorCode::NotFound) {
            CASTELLO_CO_TRY(isToCome, isBeingMade(cluster, host, vmid, stop));
            if (!isToCome) {
                co_return true;
            }
        } else if (!vm) {
            co_return std::unexpected(vm.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
    co_return false; // somebody else's, then
}

QString describeHidden(const proxmox::VmPlaceFact &place)
{
    return QCoreApplication::translate("castello::Engine",
        "an interrupted run was creating VM %1 on %2, and a VM with that VMID exists but the token "
        "cannot see it. If the VM is locked, it is a leftover of that run: ask an administrator to "
        "run qm unlock %1 and qm destroy %1 on that host")
        .arg(place.vmid)
        .arg(place.host.toString());
}

/// Of a VM whose destruction nobody saw the end of: what a person should know.
Async<QStringList> leftOfDestroyed(
    ProxmoxPointer cluster, proxmox::DestroyFact fact, std::stop_token stop)
{
    const proxmox::VmPlaceFact place = fact.place;
    CASTELLO_CO_TRY(isFree, cluster->client->isVmidFree(place.vmid, stop));
    if (!isFree) {
        co_return {};
    }
    CASTELLO_CO_TRY(volumes, findLeftVolumes(cluster, fact, stop));
    const auto stuck = co_await findStuckDisks(cluster, place, stop);
    if (!stuck && volumes.isEmpty()) {
        co_return QStringList {stuck.error().message};
    }
    volumes += stuck.value_or(QStringList());
    volumes.removeDuplicates();
    if (volumes.isEmpty()) {
        co_return {};
    }
    co_return QStringList {QCoreApplication::translate("castello::Engine",
        "VM %1 on %2 was destroyed in an interrupted run; disks with its VMID are still there: "
        "%3. %4")
            .arg(place.vmid)
            .arg(place.host.toString(), volumes.join(u", "_s), adviceOnLeftVolumes())};
}

} // namespace

Async<QStringList> settleInterruptedRun(
    ProxmoxPointer cluster, QList<JournalFact> facts, Plan::Purpose purpose, std::stop_token stop)
{
    for (const JournalFact &fact : std::as_const(facts)) {
        if (fact.key == proxmox::kTaskFact) {
            CASTELLO_CO_CHECK(awaitTask(cluster, fact.value, purpose, stop));
        }
    }
    QStringList notes;
    for (const JournalFact &fact : std::as_const(facts)) {
        const auto place = fact.key == proxmox::kCreateFact
            ? proxmox::VmPlaceFact::parse(fact.value)
            : std::nullopt;
        if (place && place->host.provider == cluster->key) {
            CASTELLO_CO_TRY(isHidden, awaitCreation(cluster, place->host, place->vmid, stop));
            if (isHidden) {
                notes.append(describeHidden(*place));
            }
        }
    }
    for (const JournalFact &fact : std::as_const(facts)) {
        const auto gone = fact.key == proxmox::kDestroyFact
            ? proxmox::DestroyFact::parse(fact.value)
            : std::nullopt;
        if (gone && gone->place.host.provider == cluster->key) {
            CASTELLO_CO_TRY(left, leftOfDestroyed(cluster, *gone, stop));
            notes += left;
        }
    }
    co_return notes;
}

} // namespace castello
