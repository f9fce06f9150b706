// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/castle.h"

#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

QString Endpoint::host() const
{
    return vip          ? vip->toString()
        : address       ? address->toString()
        : dns.isEmpty() ? loadBalancer
                        : dns;
}

QString machineKey(const QString &group, int ordinal)
{
    return group + u'-' + QString::number(ordinal);
}

QString machineName(const Group &group, int ordinal)
{
    const QString own = group.overrides.value(ordinal).hostname;
    return own.isEmpty() ? machineKey(group.key, ordinal) : own;
}

std::optional<GroupPlace> placeNamed(const Castle &castle, const QString &name)
{
    for (const Group &group : castle.groups) {
        for (const auto &[ordinal, difference] : group.overrides.asKeyValueRange()) {
            if (!name.isEmpty() && difference.hostname == name) {
                return GroupPlace {&group, ordinal};
            }
        }
    }
    const Group *group = castle.findGroup(name.section(u'-', 0, -2));
    const int ordinal = name.section(u'-', -1).toInt();
    // The way back must give the same text: no `worker-04`, no `worker-+4`.
    return group != nullptr && ordinal > 0 && machineName(*group, ordinal) == name
        ? std::optional(GroupPlace {group, ordinal})
        : std::nullopt;
}

std::optional<HostRef> hostOf(const Group &group, int ordinal)
{
    const MachineOverride difference = group.overrides.value(ordinal);
    if (difference.absent || group.hosts.isEmpty()) {
        return std::nullopt;
    }
    return difference.host.value_or(group.hosts.at((ordinal - 1) % group.hosts.size()));
}

const Group *Castle::findGroup(QStringView key) const
{
    const auto it = std::ranges::find(groups, key, &Group::key);
    return it == groups.end() ? nullptr : &*it;
}

int machineCount(const Group &group)
{
    const auto absent = std::count_if(group.overrides.keyValueBegin(),
        group.overrides.keyValueEnd(),
        [&group](const auto &entry) { return entry.first <= group.count && entry.second.absent; });
    return group.count - int(absent);
}

QList<HostRef> Castle::hosts() const
{
    QList<HostRef> all;
    const auto add = [this, &all](const HostRef &host) {
        if (providers.contains(host.provider) && !all.contains(host)) {
            all.append(host);
        }
    };
    for (const auto &[key, provider] : providers.asKeyValueRange()) {
        for (const QString &host : hostsOf(provider)) {
            add({key, host});
        }
    }
    for (const Group &group : groups) {
        std::ranges::for_each(group.hosts, add);
        for (const MachineOverride &difference : group.overrides) {
            if (difference.host) {
                add(*difference.host);
            }
        }
    }
    return all;
}

} // namespace castello
