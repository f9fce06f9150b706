// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/look.h"

#include "backends/providers/proxmox/hostcapacities.h"
#include "backends/providers/proxmox/images/imageformat.h"
#include "backends/providers/proxmox/images/imagestate.h"
#include "backends/providers/proxmox/vmplaces.h"
#include "model/base/text.h"
#include "model/providers/proxmox/talosimage.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QStringList sharedStorages(const ProxmoxInventory &inventory)
{
    QStringList names;
    for (const QList<ProxmoxStorage> &storages : inventory.storages) {
        for (const ProxmoxStorage &storage : storages) {
            if (storage.isShared && !names.contains(storage.name)) {
                names.append(storage.name);
            }
        }
    }
    return names;
}

/// Nobody can read what lies on a host that is down: takes such VMs off the list and gives them as
/// they were known, switched off.
QList<ObservedVm> takeUnreachable(ProxmoxInventory *inventory, const QList<ObservedVm> &known)
{
    QList<ObservedVm> unreachable;
    for (ObservedVm vm : known) {
        const auto host = std::ranges::find(inventory->hosts, vm.host.host, &ProxmoxHost::name);
        const bool isDown = host != inventory->hosts.cend() && !host->isOnline;
        const auto isIt = [&vm](const VmSummary &listed) {
            return listed.vmid == vmidOf(vm) && listed.host == vm.host;
        };
        if (isDown && inventory->vms.removeIf(isIt) > 0) {
            vm.isRunning = false;
            unreachable.append(vm);
        }
    }
    return unreachable;
}

/// Some minutes after a host was lost Proxmox forgets the names there: then the VMID tells most.
void guessNames(const Castle &castle, QList<ObservedVm> &vms)
{
    for (ObservedVm &vm : vms) {
        const int vmid = vmidOf(vm);
        const auto group = std::ranges::find_if(castle.groups,
            [vmid](const Group &candidate) { return candidate.proxmox.vmids.contains(vmid); });
        if (vm.name.isEmpty() && group != castle.groups.cend()) {
            vm.likelyName = machineName(*group, vmid - group->proxmox.vmids.first + 1);
        }
    }
}

/// `pvecm delnode` leaves the configs of the host's VMs, so they stay listed without their host.
/// Source: recorded on Proxmox VE 9.2.11.
void explainRemovedHosts(const QList<ProxmoxHost> &hosts, QList<ObservedVm> &vms)
{
    for (ObservedVm &vm : vms) {
        if (!vm.trouble.isEmpty() && !hosts.isEmpty()
            && !std::ranges::contains(hosts, vm.host.host, &ProxmoxHost::name)) {
            vm.trouble
                = Text::tr("The host %1 was removed from the Proxmox cluster, but the configs of "
                           "its VMs are still in /etc/pve/nodes/%1. Save the configs of other VMs "
                           "that you need, and then delete that folder as root on a host.")
                      .arg(vm.host.host);
        }
    }
}

/// What an interrupted run noted of its clones.
void recallClones(ProxmoxCluster &cluster, const QList<JournalFact> &facts)
{
    for (const JournalFact &fact : facts) {
        const auto clone = fact.key == proxmox::kCloneFact ? proxmox::CloneFact::parse(fact.value)
                                                           : std::nullopt;
        if (clone && clone->place.host.provider == cluster.key) {
            cluster.ownClones.insert(clone->clone, clone->place);
        }
    }
}

Async<void> lookAtVms(
    ProxmoxPointer cluster, LookOrder look, ProviderWorld *world, std::stop_token stop)
{
    CASTELLO_CO_TRY(inventory, cluster->client->inventory(stop));
    cluster->inventory = inventory;
    world->hosts = capacitiesOf(*cluster);
    world->sharedStorages = sharedStorages(inventory);
    world->vms = takeUnreachable(&inventory, look.known);
    const QList<VmidRange> ranges = vmidsOf(*cluster, inventory.vms);
    CASTELLO_CO_TRY(vms,
        cluster->client->observeVms(
            inventory.vms, cluster->settings.pool, ranges, look.known, stop));
    CASTELLO_CO_CHECK(readMovedVms(cluster, &vms, stop));
    world->vms += vms;
    explainRemovedHosts(inventory.hosts, world->vms);
    cluster->markOwnClones(world->vms);
    guessNames(cluster->castle, world->vms);
    cluster->knownVms = world->vms;
    co_return {};
}

Async<void> lookForTemplates(ProxmoxPointer cluster, ProviderWorld *world, std::stop_token stop)
{
    if (cluster->settings.templateVm.isEmpty()) {
        co_return {};
    }
    CASTELLO_CO_TRY(
        templates, seeTemplates(cluster->client, cluster->settings.templateVm, std::move(stop)));
    for (const auto &[vm, content] : std::as_const(templates)) {
        world->templates.append({vm.host,
            QString::number(vm.vmid),
            vm.name,
            vm.isTemplate,
            content ? content->storages : QStringList()});
    }
    cluster->templates = templates;
    co_return {};
}

/// On a storage that all hosts share, the first one tells for all.
Async<void> lookForImages(ProxmoxPointer cluster, ProviderWorld *world, std::stop_token stop)
{
    const auto copies = std::make_shared<CopiesSeen>();
    CASTELLO_CO_TRY(ways, chooseImageWays(cluster, stop));
    world->imagePaths = ways;
    const bool isShared = world->sharedStorages.contains(cluster->settings.imageStorage);
    QMap<QString, ImageState::Kind> seen; // by file
    for (const auto &[host, way] : ways.asKeyValueRange()) {
        for (const QString &owner : imageOwnersOn(cluster->castle, host)) {
            const QString file = proxmoxImage(cluster->castle, way, owner).fileName();
            if (!isShared || !seen.contains(file)) {
                const auto image = co_await lookAtImage(cluster, host, file, copies, stop);
                // Why else it is not told the preflight finds, with everything else that is
                // missing.
                if (!image && image.error().code == ErrorCode::Cancelled) {
                    co_return std::unexpected(image.error());
                }
                seen.insert(file, image.value_or(ImageState()).kind);
            }
            if (seen.value(file) == ImageState::Kind::Whole) {
                world->images[host].append(owner);
            } else if (seen.value(file) == ImageState::Kind::Coming) {
                world->hostsReceivingImage.append(host);
            }
        }
    }
    co_return {};
}

} // namespace

Async<ProviderWorld> lookAt(ProxmoxPointer cluster, LookOrder look, std::stop_token stop)
{
    ProviderWorld world;
    recallClones(*cluster, look.facts);
    cluster->freeVmids.clear();
    cluster->foundOn.clear();
    cluster->hasHiddenVms
        = std::ranges::contains(look.facts, proxmox::kTakenFact, &JournalFact::key);
    if (!look.isQuick) {
        CASTELLO_CO_CHECK(learnRelease(cluster, stop));
    }
    CASTELLO_CO_CHECK(lookAtVms(cluster, look, &world, stop));
    QStringList hosts;
    std::ranges::transform(cluster->hosts, std::back_inserter(hosts), &HostRef::host);
    if (look.wantsTasks) {
        const auto tasks = co_await cluster->client->runningTasks(hosts, stop);
        world.tasks = tasks.value_or(QList<ObservedTask>()); // for people: does without
    }
    if (!look.isQuick) {
        CASTELLO_CO_CHECK(lookForTemplates(cluster, &world, stop));
        CASTELLO_CO_CHECK(lookForImages(cluster, &world, stop));
    }
    co_return world;
}

} // namespace castello
