// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/health/publishing.h"

namespace castello {

/// Reads only what publishingOf needs. Empty if no application follows a branch, or if the
/// Kubernetes API was not reached. Errors: those of the API.
[[nodiscard]] Async<QList<Publishing>> observePublishing(
    ClusterPointer cluster, std::stop_token stop);

} // namespace castello
