// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/quickfixes.h"

#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/edit/castlechange.h"
#include "model/edit/freeplaces.h"
#include "model/edit/gestures.h"
#include "model/versions/locks.h"
#include "model/yaml/yamlpath.h"

namespace castello::quickfix {

namespace {

using namespace Qt::StringLiterals;

} // namespace

Fix ifChanged(const QString &title, const Castle &before, const Castle &after)
{
    return before == after ? Fix() : changeBetween(title, before, after);
}

Fix addControlPlanes(const Castle &castle)
{
    if (const auto added = addFromPalette(castle, PaletteKind::ControlPlanes)) {
        return added->change;
    }
    Castle after = castle;
    for (Group &group : after.groups) {
        if (group.role == MachineRole::ControlPlane) {
            group.overrides.clear();
            setCount(after, group, 3);
            return ifChanged(
                Text::tr("Set the machine count of %1 to %2").arg(group.key).arg(group.count),
                castle,
                after);
        }
    }
    return {};
}

Fix makeControlPlanesOdd(const Castle &castle, const QString &group)
{
    Castle after = castle;
    Group *changed = groupAt(after, group);
    setCount(after, *changed, changed->count + 1);
    return ifChanged(Text::tr("Set the machine count of %1 to %2").arg(group).arg(changed->count),
        castle,
        after);
}

Fix placeGroup(const Castle &castle, const QString &group)
{
    Castle after = castle;
    const QList<HostRef> hosts = castle.hosts();
    const HostRef host = hosts.isEmpty() ? addHost(after) : hosts.first();
    place(after, *groupAt(after, group), host);
    return ifChanged(hosts.isEmpty()
            ? Text::tr("Add host %2 and place %1 there").arg(group, host.host)
            : Text::tr("Place %1 on host %2").arg(group, host.host),
        castle,
        after);
}

QList<HostRef> hostsBeside(const Castle &castle, const Group &group)
{
    QList<HostRef> hosts = castle.hosts();
    hosts.removeIf([&group](const HostRef &host) {
        return group.hosts.isEmpty() || host.provider != group.hosts.first().provider;
    });
    return hosts;
}

Fix spreadGroup(const Castle &castle, const QString &group)
{
    Castle after = castle;
    Group &spread = *groupAt(after, group);
    spread.hosts = hostsBeside(castle, spread);
    for (MachineOverride &difference : spread.overrides) {
        difference.host.reset();
    }
    spread.overrides.removeIf([](auto entry) { return entry.value() == MachineOverride(); });
    connectProviders(after, spread);
    return ifChanged(
        Text::tr("Spread the machines of %1 over all hosts").arg(group), castle, after);
}

Fix connectGroup(const Castle &castle, const QString &group)
{
    Castle after = castle;
    if (after.networks.isEmpty()) {
        const QString network = addNetwork(after);
        const auto done = connect(after, *groupAt(after, group), network);
        return done
            ? ifChanged(
                  Text::tr("Add network %2 and connect %1").arg(group, network), castle, after)
            : Fix();
    }
    for (const QString &network : castle.networks.keys()) {
        if (connect(after, *groupAt(after, group), network)) {
            return ifChanged(Text::tr("Connect %1 to %2").arg(group, network), castle, after);
        }
    }
    return {};
}

Fix addEndpoint(const Castle &castle)
{
    Castle after = castle;
    castello::addEndpoint(after);
    const Endpoint &endpoint = after.cluster.endpoint;
    const auto &address = endpoint.vip ? endpoint.vip : endpoint.address;
    return address
        ? ifChanged(Text::tr("Set the value to %1").arg(address->toString()), castle, after)
        : Fix();
}

Fix addVersion(const Castle &castle, Product product)
{
    Castle after = castle;
    lockVersion(after, product);
    return ifChanged(Text::tr("Set the value to %1").arg(versionOf(after, product)), castle, after);
}

Fix takeFreeAddresses(const Castle &castle, const QString &group, const QString &network)
{
    Castle after = castle;
    Group &changed = *groupAt(after, group);
    const auto fitted = fittedAddresses(castle, changed, network);
    if (!fitted) {
        return {};
    }
    const AddressList before = std::exchange(changed.addresses[network], *fitted);
    QStringList moved;
    for (int ordinal = 1; ordinal <= changed.count; ++ordinal) {
        const auto address = before.at(quint64(ordinal - 1));
        if (address && address != fitted->at(quint64(ordinal - 1))
            && !changed.overrides.value(ordinal).absent) {
            moved.append(machineName(changed, ordinal));
        }
    }
    return ifChanged(moved.isEmpty() ? Text::tr("Set the value to %1").arg(fitted->toString())
            : moved.size() == 1
            ? Text::tr("Change the address of %1").arg(moved.first())
            : Text::tr("Change the addresses of %n machine(s)", nullptr, int(moved.size())),
        castle,
        after);
}

Fix moveAway(const Castle &castle, const AddressUse &use)
{
    if (use.path.first() == u"groups") {
        // Spare addresses of another group are given up before any machine moves.
        for (const Group &other : castle.groups) {
            const AddressList list = other.addresses.value(use.network);
            AddressList needed;
            for (quint64 i = 0; i < std::min(list.size(), quint64(std::max(other.count, 1))); ++i) {
                needed.append(singleAddress(*list.at(i)));
            }
            const auto overlaps = [&use](const AddressRange &it) { return it.overlaps(use.range); };
            if (other.key != use.path.at(1) && std::ranges::any_of(list.ranges(), overlaps)
                && std::ranges::none_of(needed.ranges(), overlaps)) {
                Castle after = castle;
                groupAt(after, other.key)->addresses.insert(use.network, needed);
                return ifChanged(
                    Text::tr("Release the spare addresses of %1").arg(other.key), castle, after);
            }
        }
        return takeFreeAddresses(castle, use.path.at(1), use.network);
    }
    return use.path.first() == u"cluster" ? addEndpoint(castle) : Fix();
}

Fix addLonghornDisks(const Castle &castle)
{
    Castle after = castle;
    castello::addLonghornDisks(after);
    return ifChanged(Text::tr("Add data disks for Longhorn"), castle, after);
}

Fix write(const QStringList &path, const QString &yaml)
{
    return DocumentChange {Text::tr("Set the value to %1").arg(yaml), {{joinYamlPath(path), yaml}}};
}

Fix remove(const QStringList &path, const QString &title)
{
    return DocumentChange {title, {{joinYamlPath(path), {}}}};
}

} // namespace castello::quickfix
