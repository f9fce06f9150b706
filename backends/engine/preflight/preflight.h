// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/base/diagnostic.h"
#include "model/plan/plan.h"

#include <memory>
#include <stop_token>

/// What can be known to fail before anything is touched: each finding names its remedy.

namespace castello {

/// Asks every provider at which the plan creates machines, all at once. Knocks at every address
/// that the plan will take; asks the Image Factory for the version when an image has to be fetched,
/// and the key store for the operator's identity. Changes nothing. Errors: those of the providers
/// and of the key store.
[[nodiscard]] Async<QList<Diagnostic>> preflight(
    ClusterPointer cluster, Plan plan, std::stop_token stop);

} // namespace castello
