// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/engine/stage.h"

namespace castello::test {

/// The machines whose present disk has the data of a volume. It compares the lab's disks with
/// Longhorn's objects, and uses none of the client's code.
[[nodiscard]] inline QStringList machinesWithData(
    const Stage &stage, const lab::TalosCluster &cluster, const QString &volume)
{
    QStringList machines;
    for (const QJsonObject &replica :
        lab::longhornObjects(cluster.objects, QStringLiteral("Replica"))) {
        const QJsonValue spec = replica[u"spec"];
        if (spec[u"volumeName"] != volume || spec[u"healthyAt"].toString().isEmpty()) {
            continue;
        }
        for (const auto &[vmid, machine] : stage.universe.guests.machines()) {
            if (spec[u"diskID"] == machine->disk().longhornDiskUuid) {
                machines.append(spec[u"nodeID"].toString());
            }
        }
    }
    machines.sort();
    return machines;
}

} // namespace castello::test
