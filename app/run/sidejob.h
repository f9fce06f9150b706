// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/enginethread.h"
#include "app/run/runcontroller.h"

namespace castello {

/// Something that goes on in the engine's thread beside the run controller's jobs. Used from the
/// interface's thread; nothing is heard of it after abandon() or its own end.
class SideJob
{
public:
    /// `run` must outlive it.
    explicit SideJob(RunController *run);
    ~SideJob();
    Q_DISABLE_COPY_MOVE(SideJob)

    [[nodiscard]] bool isOn() const { return m_state->isOn; }

    /// Calls `work` over there, and `then` here. Precondition: it is not on.
    template <class T>
    void start(std::function<Async<T>(std::stop_token)> work, std::function<void(Result<T>)> then)
    {
        m_state->isOn = true;
        m_stop = {};
        m_run->engine().start<T>([work, token = m_stop.get_token()] { return work(token); },
            m_run,
            [state = m_state, then](const Result<T> &result) {
                if (std::exchange(state->isOn, false)) {
                    then(result);
                }
            });
    }

    template <class T>
    using SiteWork = std::function<Async<T>(SitePointer, std::stop_token)>;
    /// The same where the castle lives. Errors: also those of openLivingSite.
    template <class T>
    void startAt(SiteRequest job, SiteWork<T> work, std::function<void(Result<T>)> then)
    {
        start<T>([=](const std::stop_token &stop) { return atSite<T>(job, work, stop); }, then);
    }

    /// For the work that is started next: what it calls over there, `handler` gets here.
    template <class T>
    [[nodiscard]] std::function<void(const T &)> relay(std::function<void(const T &)> handler) const
    {
        return [run = m_run, state = m_state, handler](const T &value) {
            EngineThread::tell(run, [state, handler, value] {
                if (state->isOn) {
                    handler(value);
                }
            });
        };
    }

    /// Asks it to end; `then` tells how it did.
    void stop();
    void abandon();

private:
    struct State
    {
        bool isOn = false;
    };

    template <class T>
    static Async<T> atSite(SiteRequest job, SiteWork<T> work, std::stop_token stop)
    {
        CASTELLO_CO_TRY(site, openLivingSite(job, stop));
        co_return co_await work(site, stop);
    }

    RunController *m_run;
    std::shared_ptr<State> m_state = std::make_shared<State>();
    std::stop_source m_stop;
};

} // namespace castello
