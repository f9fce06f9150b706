// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"

namespace castello {

/// Wakes one coroutine that sleeps until there is something to do. A ring while it is awake ends
/// its next sleep at once.
class Bell
{
public:
    void ring() { m_source.request_stop(); }

    /// Until it rings, at most for so long. Bell and clock outlive the wait. Errors: Cancelled.
    [[nodiscard]] Async<void> wait(
        const Clock *clock, std::chrono::milliseconds longest, std::stop_token stop)
    {
        const std::stop_callback link(stop, [this] { ring(); });
        const auto slept = co_await clock->sleepFor(longest, m_source.get_token());
        m_source = {};
        co_return stop.stop_requested() ? slept : Result<void>();
    }

private:
    std::stop_source m_source;
};

} // namespace castello
