// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <memory>
#include <stop_token>

namespace castello {

/// Looks past providers at VMs whose hosts do not answer: what Talos says of their machines. One
/// that answers runs, and that is what a VM's `trouble` says then. Members of etcd among them are
/// added to world->machines, so that nobody counts on a majority that is not there. To be called
/// last; does nothing while all hosts answer. Errors: Cancelled.
[[nodiscard]] Async<void> observeCutOffHosts(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

/// Names of the castle's machines whose VMs are on hosts that do not answer, as they were
/// last seen there.
[[nodiscard]] QStringList machinesOnLostHosts(const Cluster &cluster);

} // namespace castello
