// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/opening.h"

namespace castello {

/// `castle` is a replica (model/providers/porting.h).
[[nodiscard]] ProviderPointer makeAws(
    const aws::Client &client, const Castle &castle, std::shared_ptr<const Clock> clock);

/// With the credentials that the castle names. An entry of the key store that was never used is
/// tried, and then belongs to AWS. Errors: those of findLogin, mayBeUsed and, for that trial, of
/// the client.
[[nodiscard]] Async<ProviderPointer> connectTo(
    AwsSettings settings, ProviderOpening opening, std::stop_token stop);

} // namespace castello
