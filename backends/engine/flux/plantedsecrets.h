// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

namespace castello {

/// Compares the Secrets that Castello creates from the key store with those in the cluster: the DNS
/// token, the webhook for alerts and the keys of the backup bucket. If one differs, Flux counts as
/// not connected, so that the deploy applies them again. Errors: Cancelled.
[[nodiscard]] Async<void> observePlantedSecrets(
    ClusterPointer cluster, ObservedGitOps *seen, std::stop_token stop);

} // namespace castello
