// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/kubernetes/kubernetesobjects.h"

namespace castello {

/// Sets or lifts the taint by which Kubernetes ends the pods of a dead machine at once and gives
/// their volumes to others. Does nothing when it is so already. Errors: as KubernetesObjects;
/// Conflict when the object changed meanwhile. Source: Kubernetes, “Node Shutdowns”, non-graceful
/// node shutdown handling.
[[nodiscard]] Async<void> setOutOfService(
    KubernetesObjects objects, QString kubernetesNode, bool isOut, std::stop_token stop);

} // namespace castello
