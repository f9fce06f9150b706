// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/machine.h"

#include "model/castle/dualstack.h"
#include "model/castle/groupnetworks.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

namespace {

// Namespaces for our name-based UUIDs; random, fixed for ever.
constexpr QUuid kRehearsalNamespace {
    0x8d2f6a51, 0x0c3e, 0x4b7d, 0x9a, 0x46, 0x5e, 0x10, 0x7b, 0xc9, 0x22, 0x6f};

} // namespace

QStringList networksOf(const Castle &castle, const Group &group)
{
    const Endpoint &endpoint = castle.cluster.endpoint;
    const std::optional<IpAddress> &address = endpoint.vip ? endpoint.vip : endpoint.address;
    QStringList keys = group.addresses.keys();
    const auto putFirst = [&keys](const auto &isFirst) {
        const auto found = std::ranges::find_if(keys, isFirst);
        if (found != keys.end()) {
            std::rotate(keys.begin(), found, std::next(found));
        }
        return found != keys.end();
    };
    const bool isSettled = address && putFirst([&](const QString &key) {
        return castle.networks.value(key).cidr.contains(*address);
    });
    if (!isSettled) {
        putFirst([&castle](const QString &key) {
            return castle.networks.value(key).gateway.has_value();
        });
    }
    return keys;
}

QList<int> cardNumbers(const QStringList &networks)
{
    QList<int> cards;
    for (const QString &network : networks) {
        int card = cards.isEmpty() ? 0 : 1 + int(qChecksum(network.toUtf8()));
        while (cards.contains(card)) { // two names of one checksum
            ++card;
        }
        cards.append(card);
    }
    return cards;
}

QUuid castleIdOrRehearsalId(const Castle &castle)
{
    const QString &name = castle.replica ? castle.replica->origin : castle.name;
    return castle.id.value_or(QUuid::createUuidV5(kRehearsalNamespace, name.toUtf8()));
}

MachineId machineId(const QUuid &castle, const QString &groupId, int ordinal)
{
    return {
        QUuid::createUuidV5(castle, QStringLiteral("%1/%2").arg(groupId).arg(ordinal).toUtf8())};
}

QList<Machine> machinesOf(const Castle &castle)
{
    const QUuid castleId = castleIdOrRehearsalId(castle);
    QList<Machine> machines;
    for (const Group &group : castle.groups) {
        const QStringList networks = networksOf(castle, group);
        const QList<int> cards = cardNumbers(networks);
        for (int ordinal = 1; ordinal <= group.count; ++ordinal) {
            const std::optional<HostRef> host = hostOf(group, ordinal);
            if (!host) {
                continue;
            }
            const MachineOverride difference = group.overrides.value(ordinal);
            Machine machine;
            static_cast<Hardware &>(machine) = group;
            machine.id = machineId(castleId, group.id, ordinal);
            machine.name = machineName(group, ordinal);
            machine.groupKey = group.key;
            machine.ordinal = ordinal;
            machine.role = group.role;
            machine.host = *host;
            const ProviderKind &kind = kindAt(castle, *host);
            machine.preferredId = kind.preferredId(group, ordinal);
            for (const QString &network :
                kind.platform.assignsAddresses ? QStringList() : networks) {
                if (const auto address = group.addresses.value(network).at(quint64(ordinal - 1))) {
                    const int card = cards.at(networks.indexOf(network));
                    machine.interfaces.append({network,
                        MacAddress::derive(machine.id.uuid, card),
                        *address,
                        ipv6Beside(castle.networks.value(network), *address)});
                }
            }
            machine.cores = difference.cores.value_or(group.cores);
            machine.memory = difference.memory.value_or(group.memory);
            machine.systemDisk = difference.systemDisk.value_or(group.systemDisk);
            machine.dataDisks = group.dataDisks;
            machine.diskOptions = group.diskOptions;
            machine.pciDevices = difference.pciDevices.value_or(group.pciDevices);
            machine.usbDevices = difference.usbDevices.value_or(group.usbDevices);
            machine.patches = castle.cluster.patches + group.patches + difference.patches;
            machines.append(std::move(machine));
        }
    }
    return machines;
}

} // namespace castello
