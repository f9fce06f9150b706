// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// One for each Service with a selector, with the pods of the Deployments that it selects. Source:
/// Kubernetes API, discovery.k8s.io/v1.
void keepEndpointSlices(
    ObjectStore &objects, const KubernetesCluster &kubernetes, Scheduler::Time now);

[[nodiscard]] bool hasReadyEndpoint(const ObjectStore &objects, const ObjectKey &service);

} // namespace castello::lab
