// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/orphanedvolumes.h"

#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

bool isMadeAgain(const Plan &plan, const Step &destroy)
{
    return std::ranges::any_of(plan.steps, [&destroy](const Step &step) {
        return step.kind == StepKind::CreateVm && step.vm == destroy.vm
            && step.host->provider == destroy.host->provider;
    });
}

} // namespace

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
            // Proxmox VE 9.2.11 lists every import image, whatever VMID it is asked for.
            if (!volume.id.contains(u":import/") && !volume.id.contains(u":backup/")) {
                left.append(volume.id);
            }
        }
    }
    co_return left;
}

QString adviceOnLeftVolumes()
{
    return Text::tr("If another cluster uses the same storage, or the host was reinstalled, disks "
                    "with this VMID may belong to another VM. Remove them by hand only if no "
                    "cluster on that storage has a VM with this VMID and nobody needs their data.");
}

Async<Leftovers> findLeftovers(ProxmoxPointer cluster, Plan done, std::stop_token stop)
{
    Leftovers left;
    std::optional<QList<VmSummary>> listed; // asked once
    for (const Step &step : std::as_const(done.steps)) {
        // One that was made anew is there again; what its old VM left its own step has said.
        if (step.kind != StepKind::DestroyVm || step.host->provider != cluster->key
            || isMadeAgain(done, step)) {
            continue;
        }
        const proxmox::DestroyFact gone {{*step.host, vmidOf(step)}, step.storages};
        CASTELLO_CO_TRY(volumes, findLeftVolumes(cluster, gone, stop));
        for (const QString &volume : std::as_const(volumes)) {
            left.things.append(Text::tr("volume %1 on %2").arg(volume, step.host->toString()));
        }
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
