// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/sidejob.h"

namespace castello {

SideJob::SideJob(RunController *run)
    : m_run(run)
{ }

SideJob::~SideJob()
{
    abandon();
}

void SideJob::stop()
{
    if (isOn()) { // over there, because whoever waits is woken by the thread that stops
        m_run->engine().post([source = m_stop]() mutable { source.request_stop(); });
    }
}

void SideJob::abandon()
{
    stop();
    std::exchange(m_state, std::make_shared<State>())->isOn = false;
}

} // namespace castello
