// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/locate.h"

#include "backends/engine/core/deploymentrecord.h"
#include "backends/engine/core/site.h"
#include "backends/run/journal.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

namespace {

void addProviderWorld(ObservedWorld &world, const QString &provider, const ProviderWorld &seen)
{
    world.vms += seen.vms;
    world.hosts.insert(seen.hosts);
    world.tasks += seen.tasks;
    world.images.insert(seen.images);
    world.hostsReceivingImage += seen.hostsReceivingImage;
    world.imagePaths.insert(seen.imagePaths);
    world.sharedStorages.insert(provider, seen.sharedStorages);
    world.templates += seen.templates;
    if (!seen.resources.isEmpty()) {
        world.resources.insert(provider, seen.resources);
    }
    if (seen.location) {
        world.location = seen.location;
    }
    if (!seen.endpoint.isEmpty()) {
        world.endpoint = seen.endpoint;
    }
}

/// Keeps each VM once, at the provider that its machine belongs to.
void dropRepeated(const Castle &castle, QList<ObservedVm> &vms)
{
    const QList<Machine> machines = machinesOf(castle);
    QList<ObservedVm> kept;
    for (const ObservedVm &vm : std::as_const(vms)) {
        const auto known = std::ranges::find(kept, vm.id, &ObservedVm::id);
        if (known == kept.end()) {
            kept.append(vm);
            continue;
        }
        const auto machine = vm.claim
            ? std::ranges::find(machines, MachineId {vm.claim->machine}, &Machine::id)
            : machines.cend();
        if (machine != machines.cend() && machine->host == vm.host) {
            *known = vm;
        }
    }
    vms = kept;
}

} // namespace

ObservedWorld worldOf(const Site &site, const QMap<QString, ProviderWorld> &seen)
{
    ObservedWorld world;
    world.scope = site.scope;
    for (const auto &[key, told] : seen.asKeyValueRange()) {
        addProviderWorld(world, key, told);
    }
    if (site.providersShareServer && site.providers.size() > 1) {
        dropRepeated(site.castle, world.vms);
    }
    return world;
}

Async<ProviderWorld> observeProvider(
    SitePointer site, QString key, LookOrder look, std::stop_token stop)
{
    const ProviderPointer provider = site->providers.value(key);
    CASTELLO_CO_TRY(seen, provider->observe(look, stop));
    co_return checkLocation(*site, seen, look.isQuick).transform([&seen] { return seen; });
}

Async<ObservedWorld> observeProviders(
    SitePointer site, std::optional<ObservedWorld> before, std::stop_token stop)
{
    LookOrder look;
    look.isQuick = before.has_value();
    look.facts = Journal::readOpenFacts(site->stateFolder);
    QMap<QString, ProviderWorld> worlds;
    for (const QString &key : site->providers.keys()) {
        look.known = before ? before->vms : QList<ObservedVm>();
        look.known.removeIf([&key](const ObservedVm &vm) { return vm.host.provider != key; });
        CASTELLO_CO_TRY(seen, observeProvider(site, key, look, stop));
        worlds.insert(key, seen);
    }
    co_return worldOf(*site, worlds);
}

bool hasAssignedAddresses(const Castle &castle)
{
    return std::ranges::any_of(castle.groups, [&castle](const Group &group) {
        return std::ranges::any_of(kindsOf(castle, group),
            [](const ProviderKind *kind) { return kind->platform.assignsAddresses; });
    });
}

Async<ClusterPointer> locate(SitePointer site, std::stop_token stop)
{
    if (!hasAssignedAddresses(site->castle)) {
        co_return std::make_shared<Cluster>(site, ObservedWorld());
    }
    CASTELLO_CO_TRY(world, observeProviders(site, {}, stop));
    co_return std::make_shared<Cluster>(site, world);
}

} // namespace castello
