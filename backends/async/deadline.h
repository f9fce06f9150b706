// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/async/pendingwork.h"

#include <chrono>
#include <optional>
#include <stop_token>

namespace castello {

/// Limits a call: stops its token when time is up or when the caller's token stops.
/// Lives in the coroutine frame of the call it limits.
class Deadline
{
public:
    /// For one network call. It runs in real time, and the call counts as PendingWork.
    Deadline(std::chrono::milliseconds duration, const std::stop_token &caller);
    /// For an operation of the engine, which tests also run in virtual time.
    Deadline(const Clock &clock, std::chrono::milliseconds duration, const std::stop_token &caller);
    Deadline(const Deadline &) = delete;
    Deadline &operator=(const Deadline &) = delete;

    [[nodiscard]] std::stop_token token() const { return m_source.get_token(); }
    [[nodiscard]] bool hasExpired() const { return m_hasExpired; }
    /// Cancelled because of the deadline becomes Timeout; anything else stays as it is.
    [[nodiscard]] Error explain(Error error) const;

private:
    void expire();

    struct RequestStop
    {
        std::stop_source *source;
        void operator()() const { source->request_stop(); }
    };
    std::stop_source m_source;
    bool m_hasExpired = false;
    std::chrono::milliseconds m_duration;
    std::optional<PendingWork> m_call;
    Alarm m_alarm;
    std::stop_callback<RequestStop> m_caller;
};

} // namespace castello
