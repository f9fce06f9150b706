// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/idleclients.h"

#include <algorithm>
#include <ranges>

namespace castello::lab {

using namespace std::chrono_literals;

void IdleClients::report(Client client, std::chrono::milliseconds idleFor, SkipListener listener)
{
    m_clients[client] = {std::max(idleFor, 0ms), std::move(listener)};
}

void IdleClients::elapse(std::chrono::milliseconds time)
{
    for (State &state : std::views::values(m_clients)) {
        state.idleFor = std::max(state.idleFor - time, 0ms);
    }
}

std::chrono::milliseconds IdleClients::skip()
{
    const auto states = std::views::values(m_clients);
    const auto time = states.empty() ? 0ms : std::ranges::min(states, {}, &State::idleFor).idleFor;
    if (time > 0ms) {
        elapse(time);
        for (const State &state : states) {
            state.listener(time);
        }
    }
    return time;
}

} // namespace castello::lab
