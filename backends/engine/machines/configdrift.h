// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <stop_token>

namespace castello {

/// Finds which machines have another config than the castle describes by now, and in what. Those
/// that answer are asked themselves, so that a change made by hand is seen as well; of the others
/// their VMs tell what they were last given. Precondition: cluster.access is set.
[[nodiscard]] Async<void> compareConfigs(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

/// Sets `world.tokenIssuer` of the cluster if this control plane uses a former endpoint for tokens.
[[nodiscard]] Async<void> keepTokenIssuer(
    ClusterPointer cluster, Machine machine, std::stop_token stop);

} // namespace castello
