// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/opening.h"

namespace castello {

/// By the `connectTo` of its kind. Changes nothing there. Errors: those of that.
[[nodiscard]] Async<ProviderPointer> openProvider(
    const ProviderOpening &opening, const std::stop_token &stop);

} // namespace castello
