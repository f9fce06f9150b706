// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/base/diagnostic.h"
#include "model/plan/plan.h"

#include <memory>
#include <stop_token>

namespace castello {

/// Whether the secrets of the castle can be encrypted to somebody, and opened here again. A
/// rehearsal needs nothing. Errors: of the key store.
[[nodiscard]] Async<QList<Diagnostic>> checkSecrets(
    ClusterPointer cluster, Plan plan, std::stop_token stop);

} // namespace castello
