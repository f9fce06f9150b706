// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/async/deadline.h"

#include <QCoreApplication>

namespace castello {

Deadline::Deadline(std::chrono::milliseconds duration, const std::stop_token &caller)
    : m_duration(duration)
    , m_call(std::in_place)
    , m_alarm(setRealTimeAlarm(duration, [this] { expire(); }))
    , m_caller(caller, RequestStop {&m_source})
{ }

Deadline::Deadline(
    const Clock &clock, std::chrono::milliseconds duration, const std::stop_token &caller)
    : m_duration(duration)
    , m_alarm(clock.setAlarm(duration, [this] { expire(); }))
    , m_caller(caller, RequestStop {&m_source})
{ }

void Deadline::expire()
{
    m_hasExpired = true;
    m_source.request_stop();
}

Error Deadline::explain(Error error) const
{
    if (error.code == ErrorCode::Cancelled && m_hasExpired) {
        error.code = ErrorCode::Timeout;
        const auto seconds = std::chrono::ceil<std::chrono::seconds>(m_duration).count();
        error.message = QCoreApplication::translate(
            "castello::Deadline", "no response within %n second(s)", nullptr, int(seconds));
    }
    return error;
}

} // namespace castello
