// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/base/diagnostic.h"
#include "model/plan/plan.h"

namespace castello {

/// An error for each VM that the plan destroys and that its provider protects from that.
[[nodiscard]] QList<Diagnostic> findProtectedVms(const Cluster &cluster, const Plan &plan);

/// A note for each machine without a visible VM whose usual id is taken by a VM that the token
/// cannot see. Asks only if this computer has deployed the castle and not destroyed it since.
/// Errors: those of the providers.
[[nodiscard]] Async<QStringList> describeHiddenMachines(
    ClusterPointer cluster, std::stop_token stop);

} // namespace castello
