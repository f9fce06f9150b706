// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/opening/setup/setupchecks.h"

namespace castello {

/// Whether this computer can push to the castle's repositories. Precondition: findTokens has run.
[[nodiscard]] Async<SetupCheck> checkRepositories(
    SitePointer site, bool isRequested, std::stop_token stop);

/// Whether the workloads repository accepts Flux's key. Precondition: its URL is `ssh://`.
[[nodiscard]] Async<SetupCheck> checkDeployKey(SitePointer site, std::stop_token stop);

} // namespace castello
