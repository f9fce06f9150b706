// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/site.h"
#include "backends/providers/credentials.h"
#include "backends/providers/providerlogins.h"

/// Credentials that a castle names besides its providers'.

namespace castello {

/// Those of the repositories and of the DNS provider. What is wrong with one stands in the site and
/// bars neither the others nor the castle. Errors: Cancelled; those of the key store.
[[nodiscard]] Async<void> findTokens(
    std::shared_ptr<Site> site, ProviderLogins logins, std::stop_token stop);

} // namespace castello
