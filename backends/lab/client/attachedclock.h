// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"

#include <memory>

namespace castello {

/// The clock of one client of a running lab. It runs at the lab's speed and follows the lab when
/// that skips time, which the lab does only while every attached clock reports that it is idle.
/// Sleep on it only in the thread that created it.
class AttachedClock : public Clock
{
public:
    enum class IdleTime {
        Wait, ///< never reports idleness, so the lab keeps its speed
        Skip, ///< reports idleness while a coroutine sleeps and no PendingWork exists
    };

    AttachedClock(const QString &socketPath, double speed, IdleTime idleTime);

    [[nodiscard]] std::chrono::system_clock::time_point now() const override;
    [[nodiscard]] Async<void> sleepFor(
        std::chrono::milliseconds duration, std::stop_token stop) const override;

private:
    class Link;
    std::shared_ptr<Link> m_link;
};

} // namespace castello
