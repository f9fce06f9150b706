// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/alterations.h"

#include "model/base/text.h"
#include "model/castle/addressuse.h"
#include "model/castle/groupnetworks.h"
#include "model/edit/freeplaces.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kUsualCount = 3; ///< etcd bears the loss of one
constexpr Mebibytes kUsualLonghornDisk = Mebibytes::fromGibibytes(100);

QStringList hostNames(const Castle &castle, const QString &provider)
{
    QStringList names;
    for (const HostRef &host : castle.hosts()) {
        if (host.provider == provider) {
            names.append(host.host);
        }
    }
    return names;
}

int machinesOfRole(const Castle &castle, MachineRole role)
{
    int count = 0;
    for (const Group &group : castle.groups) {
        count += group.role == role ? machineCount(group) : 0;
    }
    return count;
}

const Group *firstOfRole(const Castle &castle, MachineRole role)
{
    const auto it = std::ranges::find_if(castle.groups,
        [role](const Group &group) { return group.role == role && machineCount(group) > 0; });
    return it == castle.groups.end() ? nullptr : &*it;
}

} // namespace

int usualAddressCount(MachineRole role)
{
    return role == MachineRole::ControlPlane ? 5 : 25;
}

Group *groupAt(Castle &castle, QStringView key)
{
    const auto it = std::ranges::find(castle.groups, key, &Group::key);
    return it == castle.groups.end() ? nullptr : &*it;
}

HostRef addHost(Castle &castle, const QString &provider)
{
    QString key = provider;
    if (key.isEmpty()) {
        key = castleAt(castle).providers.keys().value(0, u"home"_s);
    }
    if (!castle.providers.contains(key)) {
        castle.providers.insert(key, usualKind().usualSettings(castle));
    }
    QStringList names = hostNames(castle, key);
    names.append(freeName(kindOf(castle.providers[key]).usualHost, names));
    hostsOf(castle.providers[key]) = names;
    return {key, names.last()};
}

QString mainNetwork(const Castle &castle)
{
    QStringList candidates = castle.networks.keys();
    if (candidates.size() > 1) {
        candidates.removeIf(
            [&castle](const QString &key) { return !castle.networks[key].gateway; });
    }
    return candidates.size() == 1 ? candidates.first() : QString();
}

QString addNetwork(Castle &castle)
{
    Network network;
    network.cidr = freeNetwork(castle);
    // A machine can have only one default gateway.
    if (std::ranges::none_of(
            castle.networks, [](const Network &it) { return it.gateway.has_value(); })) {
        network.gateway = network.cidr.network().advanced(1);
        network.dns = {*network.gateway};
    }
    const QString key = freeName(u"lan"_s, castle.networks.keys());
    castle.networks.insert(key, network);
    return key;
}

QString addGroup(Castle &castle, MachineRole role)
{
    QStringList taken;
    for (const Group &group : castle.groups) {
        taken << group.key << group.id;
    }
    const bool isControlPlane = role == MachineRole::ControlPlane;
    Group group;
    group.key = freeName(isControlPlane ? u"controlplane"_s : u"worker"_s, taken);
    group.id = group.key;
    group.role = role;
    group.count = kUsualCount;
    fitToProviders(castle, group, GroupEdit::Added);
    group.cores = isControlPlane ? 2 : 4;
    group.memory = Mebibytes::fromGibibytes(isControlPlane ? 4 : 8);
    group.systemDisk = Mebibytes::fromGibibytes(isControlPlane ? 32 : 40);
    if (!isControlPlane && castle.components.longhorn) {
        group.dataDisks.insert(kLonghornDisk, kUsualLonghornDisk);
    }
    castle.groups.append(group);
    return group.key;
}

Result<void> connect(Castle &castle, Group &group, const QString &network)
{
    const auto range = freeRange(
        castle, network, std::max(usualAddressCount(group.role), group.count), group.count);
    if (!range) {
        return failure(ErrorCode::Conflict,
            Text::tr("The network “%1” has no free addresses for %n more machine(s); enlarge it, "
                     "or free addresses that other items use",
                nullptr,
                group.count)
                .arg(network));
    }
    group.addresses.insert(network, *range);
    connectProviders(castle, group);
    return {};
}

void fitToProviders(const Castle &castle, Group &group, GroupEdit edit)
{
    for (const ProviderKind *kind : kindsOf(castle, group)) {
        kind->fitGroup(castle, group, edit);
    }
}

void connectProviders(Castle &castle, Group &group)
{
    fitToProviders(castle, group, GroupEdit::Placed);
    QList<HostRef> hosts = group.hosts;
    for (const MachineOverride &difference : group.overrides) {
        if (difference.host) {
            hosts.append(*difference.host);
        }
    }
    for (const HostRef &host : std::as_const(hosts)) {
        const auto provider = castle.providers.find(host.provider);
        for (const QString &network : group.addresses.keys()) {
            if (provider != castle.providers.end()) {
                connectNetwork(*provider, network);
            }
        }
    }
}

void place(Castle &castle, Group &group, const HostRef &host)
{
    group.hosts = {host};
    for (auto it = group.overrides.begin(); it != group.overrides.end();) {
        it->host.reset();
        it = *it == MachineOverride() ? group.overrides.erase(it) : std::next(it);
    }
    connectProviders(castle, group);
}

void setCount(Castle &castle, Group &group, int count)
{
    const int existing = std::min(std::exchange(group.count, count), count);
    group.overrides.removeIf([count](auto entry) { return entry.key() > count; });
    for (const QString &network : group.addresses.keys()) {
        if (count > existing && !hasAddressesFor(castle, group, network, count)) {
            const auto range = fittedAddresses(castle, group, network, existing);
            group.addresses.insert(network, range.value_or(group.addresses.value(network)));
        }
    }
    fitToProviders(castle, group, GroupEdit::Scaled);
}

void addEndpoint(Castle &castle)
{
    const Group *group = firstOfRole(castle, MachineRole::ControlPlane);
    const bool isConnected = group && !group->addresses.isEmpty();
    const QString network
        = isConnected ? networksOf(castle, *group).first() : castle.networks.keys().value(0);
    if (isConnected && machinesOfRole(castle, MachineRole::ControlPlane) == 1) {
        int ordinal = 1;
        while (group->overrides.value(ordinal).absent) {
            ++ordinal;
        }
        castle.cluster.endpoint
            = {{}, group->addresses.value(network).at(quint64(ordinal - 1)), {}};
        return;
    }
    castle.cluster.endpoint = {freeAddress(castle, network), {}, {}};
}

void addLonghornDisks(Castle &castle)
{
    if (longhornMachineCount(castle) > 0) {
        return;
    }
    const bool hasWorkers = firstOfRole(castle, MachineRole::Worker) != nullptr;
    for (Group &group : castle.groups) {
        if (!hasWorkers || group.role == MachineRole::Worker) {
            group.dataDisks.insert(kLonghornDisk, kUsualLonghornDisk);
        }
    }
}

int longhornMachineCount(const Castle &castle)
{
    int count = 0;
    for (const Group &group : castle.groups) {
        count += group.dataDisks.contains(kLonghornDisk) ? machineCount(group) : 0;
    }
    return count;
}

void keepHosts(const Castle &before, Castle &after)
{
    const QList<HostRef> still = after.hosts();
    for (const HostRef &host : before.hosts()) {
        if (!still.contains(host) && after.providers.contains(host.provider)) {
            hostsOf(after.providers[host.provider]).append(host.host);
        }
    }
}

} // namespace castello
