// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/cluster.h"

#include <stop_token>

namespace castello {

/// What a machine whose Kubernetes node is Ready still needs to be ready itself: a translated
/// condition, empty when nothing is missing. Asks Talos: for a while the Kubernetes API says Ready
/// of a machine that was just switched off, and of a control plane before its own API server runs;
/// and Longhorn needs its service and its volumes. Errors: as MachineApi.
[[nodiscard]] Async<QString> missingOnMachine(
    ClusterPointer cluster, MachineId machine, std::stop_token stop);

} // namespace castello
