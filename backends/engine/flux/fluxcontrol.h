// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/engine/flux/fluxrequests.h"

namespace castello {

/// What a person tells Flux to do now, besides what it does by itself.
enum class FluxOrder {
    Reconcile, ///< look at Git at once, and bring about what stands there
    Suspend, ///< leave it as it is, whatever changes in Git or on the cluster
    Resume,
    Compare, ///< say how the cluster differs from Git; changes nothing: see compareWithGit
};

/// Steers one part of what Flux brings about, or all of it when `part` is empty. A part is named as
/// in the castle (`longhorn`, `blog`) or by its Kustomization. Returns the parts as they are then.
/// Errors: NotFound, naming those that there are; what keeps Flux from it; those of
/// KubernetesObjects. Limited to ten minutes.
[[nodiscard]] Async<QList<ObservedKustomization>> orderFlux(
    ClusterPointer cluster, FluxOrder order, QString part, steps::Say say, std::stop_token stop);

} // namespace castello
