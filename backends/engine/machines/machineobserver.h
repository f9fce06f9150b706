// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <memory>
#include <stop_token>

namespace castello {

/// What Talos says on each machine that is ours.
[[nodiscard]] Async<void> observeMachines(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);
/// What the cluster's API says of them; nothing when it does not answer.
[[nodiscard]] Async<void> observeKubernetes(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

} // namespace castello
