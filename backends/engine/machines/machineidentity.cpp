// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/machineidentity.h"

#include "model/base/text.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kExtent = 64; ///< MiB; storages round a size up to whole extents of their own

/// The planned sizes that no disk of the machine has; each disk counts once.
QStringList missingDisks(const Machine &machine, const QList<TalosDisk> &disks)
{
    QList<qint64> present; // MiB
    for (const TalosDisk &disk : disks) {
        if (!disk.isReadOnly && !disk.isOptical) {
            present.append(qint64(disk.bytes >> 20));
        }
    }
    std::ranges::sort(present);
    QList<Mebibytes> wanted = machine.dataDisks.values();
    wanted.append(machine.systemDisk);
    QStringList missing;
    for (const Mebibytes planned : std::as_const(wanted)) {
        const auto it = std::ranges::lower_bound(present, planned.count);
        const qint64 made = (planned.count + 1023) / 1024 * 1024; // providers count whole GiB
        if (it == present.end() || *it > made + kExtent) {
            missing.append(planned.toString());
        } else {
            present.erase(it);
        }
    }
    return missing;
}

} // namespace

Result<void> requirePlannedMachine(const Machine &machine, const MachineFacts &facts)
{
    if (facts.systemUuid != machine.id.uuid) {
        return failure(ErrorCode::Conflict,
            Text::tr("another machine responds at %1: its SMBIOS UUID is %2, not %3. Free the "
                     "address, then deploy again")
                .arg(machine.address().toString(),
                    facts.systemUuid.toString(QUuid::WithoutBraces),
                    machine.id.toString()));
    }
    const MacAddress mac = machine.interfaces.first().mac;
    const bool hasMac = std::ranges::any_of(facts.links, [&](const TalosLink &link) {
        return link.permanentAddress == mac || link.hardwareAddress == mac;
    });
    if (!hasMac) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 has no network interface with the planned MAC address %2; destroy the "
                     "machine and deploy again")
                .arg(machine.name, mac.toString()));
    }
    if (const QStringList missing = missingDisks(machine, facts.disks); !missing.isEmpty()) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 lacks a planned disk of size %2; destroy the machine and deploy again")
                .arg(machine.name, missing.join(u", "_s)));
    }
    return {};
}

} // namespace castello::steps
