// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/async/pendingwork.h"
#include "backends/lab/core/scheduler.h"

#include <QAbstractEventDispatcher>
#include <QThreadPool>

#include <coroutine>
#include <functional>
#include <optional>

namespace castello::test {

/// `co_await Nap(scheduler, 3s, stop)`: until the time has come or stop is requested.
class Nap
{
public:
    Nap(lab::Scheduler &scheduler, std::chrono::milliseconds duration, std::stop_token stop)
        : m_scheduler(scheduler)
        , m_duration(duration)
        , m_stop(std::move(stop))
    { }
    Nap(const Nap &) = delete;
    Nap &operator=(const Nap &) = delete;
    ~Nap() { m_scheduler.cancel(m_event); }

    [[nodiscard]] bool await_ready() const { return m_stop.stop_requested(); }
    void await_suspend(std::coroutine_handle<> sleeper)
    {
        const auto resume = [sleeper] { sleeper.resume(); };
        m_event = m_scheduler.after(m_duration, resume);
        m_wake.emplace(m_stop, [this, resume] {
            m_scheduler.cancel(m_event);
            m_event = m_scheduler.after(std::chrono::milliseconds {0}, resume);
        });
    }
    void await_resume() { m_wake.reset(); }

private:
    lab::Scheduler &m_scheduler;
    std::chrono::milliseconds m_duration;
    std::stop_token m_stop;
    lab::Scheduler::EventId m_event = 0;
    std::optional<std::stop_callback<std::function<void()>>> m_wake;
};

/// The lab's virtual time as a castle's clock: nothing waits, see runInVirtualTime.
class VirtualClock : public Clock
{
public:
    explicit VirtualClock(lab::Scheduler &scheduler)
        : m_scheduler(scheduler)
    { }

    [[nodiscard]] std::chrono::system_clock::time_point now() const override
    {
        return m_scheduler.now();
    }

    [[nodiscard]] Async<void> sleepFor(
        std::chrono::milliseconds duration, std::stop_token stop) const override
    {
        return sleep(&m_scheduler, duration, std::move(stop));
    }

    [[nodiscard]] Alarm setAlarm(
        std::chrono::milliseconds duration, std::function<void()> ring) const override
    {
        const auto event = m_scheduler.after(duration, std::move(ring));
        return {nullptr, [scheduler = &m_scheduler, event](void *) { scheduler->cancel(event); }};
    }

private:
    static Async<void> sleep(
        lab::Scheduler *scheduler, std::chrono::milliseconds duration, std::stop_token stop)
    {
        co_await Nap(*scheduler, duration, stop);
        if (stop.stop_requested()) {
            co_return failure(ErrorCode::Cancelled, QStringLiteral("cancelled"));
        }
        co_return {};
    }

    lab::Scheduler &m_scheduler;
};

/// Runs everything that takes no virtual time: the thread pool's work, and the events that are due.
inline void finishImmediateWork()
{
    do {
        if (PendingWork::exists()) {
            QThreadPool::globalInstance()->waitForDone();
        }
    } while (QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents));
}

/// Moves virtual time on until the task is done; nothing when everybody waits for ever.
template <class T>
[[nodiscard]] std::optional<Result<T>> runInVirtualTime(lab::Scheduler &scheduler, Async<T> task)
{
    std::optional<Result<T>> result;
    const auto keep = [](Async<T> awaited, std::optional<Result<T>> *kept) -> QCoro::Task<> {
        kept->emplace(co_await std::move(awaited));
    };
    const QCoro::Task<> keeping = keep(std::move(task), &result);
    for (bool hasMore = true; !result && hasMore;) {
        finishImmediateWork();
        hasMore = result || scheduler.runNext();
    }
    return result;
}

} // namespace castello::test
