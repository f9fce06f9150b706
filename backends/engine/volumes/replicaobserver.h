// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

namespace castello {

/// Asks once. A cluster without Longhorn has no replicas. Errors: those of the Kubernetes API.
[[nodiscard]] Async<ObservedReplicas> askForReplicas(ClusterPointer cluster, std::stop_token stop);

/// The same, repeated while the API is unavailable.
[[nodiscard]] Async<ObservedReplicas> lookAtReplicas(VolumeAccess access);

/// For a plan: a cluster that does not answer is an observation. Errors: Cancelled.
[[nodiscard]] Async<void> observeReplicas(
    ClusterPointer cluster, ObservedWorld *world, std::stop_token stop);

} // namespace castello
