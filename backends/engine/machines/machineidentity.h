// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/talos/talostypes.h"
#include "model/base/error.h"
#include "model/castle/machine.h"

#include <QUuid>

namespace castello::steps {

/// What a machine in maintenance tells of itself before it is given anything.
struct MachineFacts
{
    QUuid systemUuid;
    QList<TalosLink> links;
    QList<TalosDisk> disks;
};

/// The config holds the cluster's CA keys: it goes to the planned machine and to no other.
/// Errors: Conflict, naming what differs (SMBIOS UUID, network card, sizes of disks) and the
/// remedy.
[[nodiscard]] Result<void> requirePlannedMachine(const Machine &machine, const MachineFacts &facts);

} // namespace castello::steps
