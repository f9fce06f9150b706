// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

namespace castello {

/// What only the plan of an upgrade needs: the boot ids of machines that an installer was called
/// on, and objects that are written by APIs which the castle's Kubernetes lacks. Asks nothing where
/// no upgrade is due. A machine that does not answer is left out: its step looks again. Errors: as
/// KubernetesObjects.
[[nodiscard]] Async<void> observeUpgrade(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

} // namespace castello
