// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/orphanedvolumes.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/steps/proxmoxtasks.h"
#include "backends/providers/proxmox/steps/stepvm.h"
#include "backends/providers/proxmox/steps/vmsteps.h"
#include "backends/providers/proxmox/vmplaces.h"
#include "model/base/text.h"
#include "model/providers/proxmox/machinedevices.h"

namespace castello::proxmox {

using namespace std::chrono_literals;

namespace {

constexpr auto kMigrationPoll = 5s;
constexpr auto kLatestBegin = 2min; ///< the HA manager acts within a few rounds of ten seconds

constexpr auto kFailbackWait = 30s; ///< three of those rounds

/// The HA manager's own migration of the VM, if it has failed since then.
Async<QString> failedHaMigration(
    ProxmoxPointer cluster, ObservedVm vm, QDateTime since, std::stop_token stop)
{
    const QList<HostRef> hosts {vm.host};
    const auto tasks = co_await cluster->client->endedTasks(hosts, since, stop);
    for (const EndedTask &task : tasks.value_or(QList<EndedTask>())) {
        if (task.type == u"qmigrate" && task.subject == vm.id && !task.failure.isEmpty()) {
            co_return task.id + u": "_s + task.failure;
        }
    }
    co_return QString();
}

/// Waits until the VM is on its host, and the HA manager has left it there. `since` is when the
/// migration was requested, and may be invalid.
Async<void> awaitArrival(ProxmoxPointer cluster,
    StepOrder step,
    ObservedVm vm,
    QDateTime since,
    StepNotes *context,
    std::stop_token stop)
{
    const HostRef target = step.wanted->host;
    auto stayed = 0s;
    for (auto idle = 0s; idle < kLatestBegin; idle += kMigrationPoll) {
        const auto place
            = (co_await findVmPlace(cluster, vmidOf(step), stop)).value_or(std::nullopt);
        if (place && !place->isOnItsWay && place->host == target) {
            if (!vm.proxmox.isUnderHa || stayed >= kFailbackWait) {
                co_return {};
            }
            stayed += kMigrationPoll;
            idle = 0s;
        } else if (place && stayed > 0s) {
            co_return failure(ErrorCode::Conflict,
                Text::tr("the HA manager is moving VM %1 away from %2 again, because an HA rule "
                         "prefers another host. Change that rule and migrate again, or set the "
                         "machine's host back in the castle file")
                    .arg(step.vm, target.host));
        } else if (place && place->isOnItsWay) {
            idle = 0s;
        } else if (vm.proxmox.isUnderHa && since.isValid()) {
            CASTELLO_CO_TRY(failed, failedHaMigration(cluster, vm, since, stop));
            if (!failed.isEmpty()) {
                co_return failure(ErrorCode::Conflict,
                    Text::tr("the HA manager could not migrate VM %1 to %2; see that task's log in "
                             "Proxmox")
                        .arg(step.vm, target.host),
                    failed);
            }
        }
        context->report(stayed > 0s
                ? Text::tr("checking that the HA manager leaves VM %1 on %2")
                      .arg(step.vm, target.host)
                : Text::tr("waiting for VM %1 to migrate to another host").arg(step.vm));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kMigrationPoll, stop));
    }
    co_return failure(ErrorCode::Conflict,
        Text::tr("VM %1 did not arrive on %2; see its tasks and HA rules in Proxmox, and "
                 "migrate again")
            .arg(step.vm, target.host));
}

Async<void> requestMigration(
    ProxmoxPointer cluster, StepOrder step, ObservedVm vm, StepNotes *context, std::stop_token stop)
{
    const QString target = step.wanted->host.host;
    // A VM that must be off, and that somebody has started again, is refused by Proxmox.
    const bool isLive = vm.isRunning && obstacleToLiveMigration(vm).isEmpty();
    const auto begun
        = co_await cluster->client->migrateVm(vm.host, vmidOf(step), target, isLive, stop);
    Result<TaskOutcome> outcome;
    if (begun) {
        outcome = co_await followTask(cluster, step, kTaskFact, *begun, context, stop);
    } else if (begun.error().code != ErrorCode::UnknownOutcome) {
        outcome = std::unexpected(begun.error());
    }
    if (!outcome) {
        // The request of a run that was killed may have locked the VM just before ours.
        const auto place
            = (co_await findVmPlace(cluster, vmidOf(step), stop)).value_or(std::nullopt);
        if (!place || (!place->isOnItsWay && place->host != step.wanted->host)) {
            co_return std::unexpected(outcome.error());
        }
    }
    co_return co_await awaitArrival(
        cluster, step, vm, begun ? begun->startedAt : QDateTime(), context, stop);
}

} // namespace

Async<QString> migrateVm(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    if (!step.wanted) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 is not in the castle any more; plan again").arg(step.subject));
    }
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(vm, readExistingVm(cluster, step, stop));
    const HostRef target = step.wanted->host;
    if (vm.host != target) {
        const auto migrated = co_await requestMigration(cluster, step, vm, context, stop);
        if (!migrated) {

            QList<ProxmoxHost> hosts = cluster->inventory.hosts;
            hosts.removeIf([&target](const ProxmoxHost &it) { return it.name != target.host; });
            CASTELLO_CO_TRY(stray, findStrayVolumes(cluster, vm, hosts, stop));
            const auto place
                = (co_await findVmPlace(cluster, vmidOf(step), stop)).value_or(std::nullopt);
            if (!stray.volumes.isEmpty() && place && !place->isOnItsWay && place->host != target) {
                context->warn(Text::tr("the failed migration left disks behind: %1. %2")
                        .arg(stray.volumes.join(u", "), adviceOnLeftVolumes()));
            }
            co_return std::unexpected(migrated.error());
        }
    }
    cluster->foundOn.insert(vmidOf(step), target);
    co_return Text::tr("the machine is VM %1 on %2").arg(step.vm, target.toString());
}

} // namespace castello::proxmox
