// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/cluster.h"

#include <memory>
#include <stop_token>

namespace castello {

/// What Talos says on each machine that is ours.
[[nodiscard]] Async<void> observeMachines(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);
/// The names of etcd's members by the first control plane that answers; empty when none does, as
/// before the bootstrap. Errors: Cancelled.
[[nodiscard]] Async<QStringList> etcdMemberNames(ClusterPointer cluster, std::stop_token stop);
/// What the cluster's API says of them; nothing when it does not answer.
[[nodiscard]] Async<void> observeKubernetes(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

} // namespace castello
