// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/orphanedvolumes.h"

#include "model/base/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

namespace {

/// Proxmox VE 9.2.11 lists every import image, whatever VMID it is asked for.
bool isDiskOfVm(const ProxmoxVolume &volume)
{
    return !volume.id.contains(u":import/") && !volume.id.contains(u":backup/");
}

bool isMadeAgain(const Plan &plan, const Step &destroy)
{
    return std::ranges::any_of(plan.steps, [&destroy](const Step &step) {
        return step.kind == StepKind::CreateVm && step.vm == destroy.vm
            && step.host->provider == destroy.host->provider;
    });
}

} // namespace

// Source: qemu-server 9.2 PVE::QemuServer destroy_vm.
QStringList stuckDisksIn(const QStringList &warnings)
{
    static const QRegularExpression stuck(QStringLiteral("Could not remove disk '([^']+)'"));
    QStringList disks;
    for (const auto &match : stuck.globalMatch(warnings.join(u'\n'))) {
        disks.append(match.captured(1));
    }
    return disks;
}

Async<QStringList> findStuckDisks(
    ProxmoxPointer cluster, proxmox::VmPlaceFact place, std::stop_token stop)
{
    const QList<HostRef> hosts {place.host};
    const auto tasks
        = co_await cluster->client->endedTasks(hosts, QDateTime::fromSecsSinceEpoch(0), stop);
    std::optional<EndedTask> last;
    for (const EndedTask &task : tasks.value_or(QList<EndedTask>())) {
        if (task.type == u"qmdestroy" && task.subject == QString::number(place.vmid)
            && (!last || task.startedAt > last->startedAt)) {
            last = task;
        }
    }
    if (const auto upid = Upid::parse(last ? last->id : QString())) {
        const auto outcome = co_await cluster->client->await(
            *upid, cluster->clock, std::chrono::seconds(30), {}, stop);
        if (outcome) {
            co_return stuckDisksIn(outcome->warnings);
        }
    }
    co_return failure(stop.stop_requested() ? ErrorCode::Cancelled : ErrorCode::NotFound,
        Text::tr("the log of the task that destroyed VM %1 could not be read; check that its disks "
                 "are gone")
            .arg(place.vmid));
}

Async<QStringList> findLeftVolumes(
    ProxmoxPointer cluster, proxmox::DestroyFact destroyed, std::stop_token stop)
{
    const auto [host, vmid] = destroyed.place;
    const auto proxmox = cluster->client;
    QStringList storages = destroyed.storages;
    storages.append(cluster->settings.diskStorage);
    storages.removeDuplicates();
    QStringList left;
    for (const QString &storage : std::as_const(storages)) {
        const auto volumes = co_await proxmox->volumesOf(host, storage, vmid, stop);
        // That a storage is gone, or not for the token's eyes, does not undo the destroy; that an
        // answer was lost means to ask again.
        if (!volumes
            && (volumes.error().code == ErrorCode::Cancelled
                || volumes.error().code == ErrorCode::Unreachable
                || volumes.error().code == ErrorCode::Timeout)) {
            co_return std::unexpected(volumes.error());
        }
        for (const ProxmoxVolume &volume : volumes.value_or(QList<ProxmoxVolume>())) {
            if (isDiskOfVm(volume)) {
                left.append(volume.id);
            }
        }
    }
    co_return left;
}

Async<StrayVolumes> findStrayVolumes(
    ProxmoxPointer cluster, ObservedVm vm, QList<ProxmoxHost> hosts, std::stop_token stop)
{
    StrayVolumes found;
    for (const ProxmoxHost &host : std::as_const(hosts)) {
        const HostRef place {cluster->key, host.name};
        const bool isOwn = place == vm.host;
        if (!host.isOnline) {
            found.uncheckedHosts.append(host.name);
            continue;
        }
        for (const ProxmoxStorage &storage : cluster->inventory.storages.value(host.name)) {
            // A snapshot has volumes that the config does not name, and that go with the VM.
            if (!vm.storages.contains(storage.name)
                || (isOwn ? vm.proxmox.hasSnapshots : storage.isShared)) {
                continue;
            }
            const auto volumes
                = co_await cluster->client->volumesOf(place, storage.name, vmidOf(vm), stop);
            if (!volumes && volumes.error().code == ErrorCode::Cancelled) {
                co_return std::unexpected(volumes.error());
            }
            if (!volumes) {
                found.uncheckedHosts.append(host.name);
            }
            for (const ProxmoxVolume &volume : volumes.value_or(QList<ProxmoxVolume>())) {
                if (isDiskOfVm(volume) && !(isOwn && vm.proxmox.volumes.contains(volume.id))) {
                    found.volumes.append(
                        Text::tr("volume %1 on %2").arg(volume.id, place.toString()));
                }
            }
        }
    }
    found.uncheckedHosts.removeDuplicates();
    co_return found;
}

QString adviceOnLeftVolumes()
{
    return Text::tr("If another cluster uses the same storage, or the host was reinstalled, disks "
                    "with this VMID may belong to another VM. Remove them by hand only if no "
                    "cluster on that storage has a VM with this VMID and nobody needs their data.");
}

Async<Leftovers> findLeftovers(ProxmoxPointer cluster, Plan done, std::stop_token stop)
{
    Leftovers left {cluster->leftVolumes};
    std::optional<QList<VmSummary>> listed; // asked once
    for (const Step &step : std::as_const(done.steps)) {
        // One that was made anew is there again; what its old VM left its own step has said.
        if (step.kind != StepKind::DestroyVm || step.host->provider != cluster->key
            || isMadeAgain(done, step)) {
            continue;
        }

        // A token with Datastore.Allocate still sees them.
        const proxmox::DestroyFact gone {{*step.host, vmidOf(step)}, step.storages};
        CASTELLO_CO_TRY(volumes, findLeftVolumes(cluster, gone, stop));
        for (const QString &volume : std::as_const(volumes)) {
            left.things.append(Text::tr("volume %1 on %2").arg(volume, step.host->toString()));
        }
        left.things.removeDuplicates();
        if (!listed) {
            CASTELLO_CO_TRY(vms, cluster->client->listVms(stop));
            listed = vms;
        }
        const QString pool = cluster->settings.pool;
        const auto vm = std::ranges::find(*listed, vmidOf(step), &VmSummary::vmid);
        if (vm != listed->end() && vm->pool == pool) {
            left.things.append(Text::tr("VM %1 in the pool %2").arg(step.vm, pool));
        }
    }
    left.advice = left.things.isEmpty() ? QString() : adviceOnLeftVolumes();
    co_return left;
}

} // namespace castello
