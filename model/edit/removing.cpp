// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/alterations.h"
#include "model/edit/castlechange.h"
#include "model/edit/gestureparts.h"
#include "model/edit/links.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void removeHost(Castle &castle, const HostRef &host)
{
    hostsOf(castle.providers[host.provider]).removeAll(host.host);
    for (Group &group : castle.groups) {
        group.hosts.removeAll(host);
        for (auto it = group.overrides.begin(); it != group.overrides.end();) {
            it->host = it->host == host ? std::nullopt : it->host;
            it = *it == MachineOverride() ? group.overrides.erase(it) : std::next(it);
        }
    }
}

void removeProvider(Castle &castle, const QString &key)
{
    for (const HostRef &host : castle.hosts()) {
        if (host.provider == key) {
            removeHost(castle, host);
        }
    }
    castle.providers.remove(key);
}

/// The endpoint goes when the only control plane has it as its own.
void dropOwnEndpoint(Castle &castle, const Group &group)
{
    const auto &address = castle.cluster.endpoint.address;
    const auto hasIt = [&address](const AddressList &list) { return list.contains(*address); };
    if (address && std::ranges::any_of(group.addresses, hasIt)) {
        castle.cluster.endpoint = {};
    }
}

void removeGroup(Castle &castle, const QString &key)
{
    if (const Group *group = castle.findGroup(key)) {
        dropOwnEndpoint(castle, *group);
    }
    castle.groups.removeIf([&key](const Group &group) { return group.key == key; });
}

void removeLoadBalancer(Castle &castle)
{
    castle.components.metallb.reset();
    castle.versions.metallb.clear();
    if (castle.components.traefik) {
        castle.components.traefik->address.reset(); // it was one of the pool
    }
}

void removeNetwork(Castle &castle, const QString &key)
{
    const Cidr cidr = castle.networks.take(key).cidr;
    if (castle.components.longhorn && castle.components.longhorn->network == key) {
        castle.components.longhorn->network.clear();
    }
    for (Group &group : castle.groups) {
        group.addresses.remove(key);
    }
    for (ProviderSettings &provider : castle.providers) {
        disconnectNetwork(provider, key);
    }
    const Endpoint &endpoint = castle.cluster.endpoint;
    const auto &address = endpoint.vip ? endpoint.vip : endpoint.address;
    if (address && cidr.contains(*address)) {
        castle.cluster.endpoint = {};
    }
    if (castle.components.metallb && cidr.contains(castle.components.metallb->pool.first())) {
        removeLoadBalancer(castle);
    }
}

/// The others keep their places: in the middle one becomes absent, at the end the count falls.
void removeMachine(Castle &castle, Group &group, int ordinal)
{
    MachineOverride gone;
    gone.absent = true;
    gone.hostname = group.overrides.value(ordinal).hostname; // by which etcd may still know it
    group.overrides[ordinal] = gone;
    int count = group.count;
    while (count > 0 && group.overrides.value(count).absent
        && group.overrides.value(count).hostname.isEmpty()) {
        --count;
    }
    if (count < group.count) {
        setCount(castle, group, count);
    }
}

void removeLonghorn(Castle &castle)
{
    castle.components.longhorn.reset();
    castle.versions.longhorn.clear();
    castle.components.backups.reset();
    castle.versions.snapshotController.clear();
    for (Group &group : castle.groups) {
        group.dataDisks.remove(kLonghornDisk);
        group.diskOptions.remove(kLonghornDisk);
    }
}

void removeFlux(Castle &castle)
{
    castle.versions.flux.clear();
    castle.gitops.workloads.reset();
}

bool exists(Castle &castle, const QString &path, ItemKind kind)
{
    switch (kind) {
    case ItemKind::Host:
        return castle.hosts().contains(*hostAt(path));
    case ItemKind::Provider:
        return castle.providers.contains(keyOf(path));
    case ItemKind::Network:
        return castle.networks.contains(keyOf(path));
    case ItemKind::App:
        return castle.apps.contains(keyOf(path));
    case ItemKind::Chart:
        return castle.charts.contains(keyOf(path));
    case ItemKind::Group:
        return groupOfItem(castle, path) != nullptr;
    case ItemKind::Machine: {
        const Group *group = groupOfItem(castle, path);
        return group && ordinalAt(path) >= 1 && ordinalAt(path) <= group->count;
    }
    default:
        return true;
    }
}

void remove(Castle &castle, const QString &path, ItemKind kind)
{
    switch (kind) {
    case ItemKind::Host:
        return removeHost(castle, *hostAt(path));
    case ItemKind::Provider:
        return removeProvider(castle, keyOf(path));
    case ItemKind::Network:
        return removeNetwork(castle, keyOf(path));
    case ItemKind::Group:
        return removeGroup(castle, keyOf(path));
    case ItemKind::Machine:
        return removeMachine(castle, *groupOfItem(castle, path), ordinalAt(path));
    case ItemKind::Endpoint:
        castle.cluster.endpoint = {};
        return;
    case ItemKind::Longhorn:
        return removeLonghorn(castle);
    case ItemKind::LoadBalancer:
        return removeLoadBalancer(castle);
    case ItemKind::Ingress:
        castle.versions.traefik.clear();
        return castle.components.traefik.reset();
    case ItemKind::Certificates:
        castle.versions.certManager.clear();
        return castle.components.certManager.reset();
    case ItemKind::Gateway:
        castle.versions.gatewayApi.clear();
        return castle.components.gatewayApi.reset();
    case ItemKind::Metrics:
        castle.versions.metricsServer.clear();
        return castle.components.metricsServer.reset();
    case ItemKind::Monitoring:
        castle.versions.monitoring.clear();
        return castle.components.monitoring.reset();
    case ItemKind::Alerts:
        return castle.components.alerts.reset();
    case ItemKind::Backups:
        castle.versions.snapshotController.clear();
        return castle.components.backups.reset();
    case ItemKind::Chart:
        castle.charts.remove(keyOf(path));
        return;
    case ItemKind::Flux:
        return removeFlux(castle);
    case ItemKind::Repository:
        return (path == u"gitops.infrastructure" ? castle.gitops.infrastructure
                                                 : castle.gitops.workloads)
            .reset();
    case ItemKind::App:
        castle.apps.remove(keyOf(path));
        return;
    case ItemKind::Castle:
        return;
    }
}

/// Hosts that lost their last machine stay, but not those that were to go.
void keepOtherHosts(const Castle &before, Castle &after, const QStringList &paths)
{
    keepHosts(before, after);
    for (const QString &path : paths) {
        if (const auto host = hostAt(path); host && after.providers.contains(host->provider)) {
            hostsOf(after.providers[host->provider]).removeAll(host->host);
        }
    }
}

} // namespace

Result<DocumentChange> removeItems(const Castle &castle, const QStringList &paths)
{
    Castle after = castle;
    for (const QString &path : paths) {
        if (linkKindAt(path)) {
            removeLink(after, path);
            continue;
        }
        const ItemKind kind = itemKindAt(path).value_or(ItemKind::Castle);
        if (kind == ItemKind::Castle) {
            return failure(ErrorCode::InvalidInput,
                GestureText::tr("The castle itself cannot be removed; create a new one instead"));
        }
        if (exists(after, path, kind)) {
            remove(after, path, kind);
            for (HelmChart &chart : after.charts) { // none waits for what is gone
                if (kind == ItemKind::Chart || path.startsWith(u"components.")) {
                    chart.after.removeAll(keyOf(path));
                }
            }
        }
    }
    keepOtherHosts(castle, after, paths);
    const QString name = paths.size() != 1
        ? GestureText::tr("Remove %n item(s)", nullptr, int(paths.size()))
        : linkKindAt(paths.first())
        ? GestureText::tr("Remove a connection of %1").arg(keyOf(paths.first()))
        : GestureText::tr("Remove %1").arg(nameOfItem(paths.first()));
    return changeBetween(name, castle, after);
}

} // namespace castello
