// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/locate.h"

#include <stop_token>

namespace castello {

/// Looks at everything that matters to the castle: VMs first, then Talos and Kubernetes on the
/// machines whose VMs are ours. The workloads repository is not looked at (fluxstate.h does).
/// Changes nothing. Errors: those of the providers. A machine or cluster that does not answer is no
/// error but an observation.
///
/// With `before`, for a display: two requests a provider however many VMs there are, and two more
/// for each that the provider lists otherwise than then. What no list tells (descriptions, images)
/// stays as it was: nothing is to be decided on this.
[[nodiscard]] Async<ClusterPointer> observe(
    SitePointer site, std::optional<ObservedWorld> before, std::stop_token stop);

} // namespace castello
