// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "model/text/suggestions.h"

namespace castello {

/// `work`, in whose error the suggested commands mean this place: see suggestedAt.
template <class T>
[[nodiscard]] Async<T> withErrorsAt(QString providerArgument, Async<T> work)
{
    Result<T> result = co_await std::move(work);
    if (!result) {
        result.error().message = suggestedAt(providerArgument, result.error().message);
    }
    co_return result;
}

} // namespace castello
