// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <stop_token>

namespace castello {

/// Looks for a machine of ours where the castle says that it is, and where its VM was first put: it
/// stays there until it is changed. Notes where it answers (Cluster::livingAddresses). Sets stage
/// and address. Precondition: cluster.access is set. Errors: as probeTalos.
[[nodiscard]] Async<ObservedMachine> findLivingMachine(
    ClusterPointer cluster, MachineId machine, std::stop_token stop);

/// Asks a machine that runs by which UUID it knows itself, where its provider chose that and does
/// not tell. Errors: Cancelled.
[[nodiscard]] Async<void> learnSystemUuid(
    ClusterPointer cluster, MachineId machine, std::stop_token stop);

} // namespace castello
