// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <chrono>
#include <functional>
#include <map>

namespace castello::lab {

/// Knows how long each attached client will sleep, and so how much time the lab may skip.
/// All durations are simulated time.
class IdleClients
{
public:
    using Client = const void *;
    using SkipListener = std::function<void(std::chrono::milliseconds skipped)>;

    /// Attaches the client if it is new. It counts as busy once `idleFor` has passed.
    void report(Client client, std::chrono::milliseconds idleFor, SkipListener listener);
    void detach(Client client) { m_clients.erase(client); }
    void elapse(std::chrono::milliseconds time);
    /// Skips to the moment when the first client wakes, tells all clients, and returns the time
    /// skipped. Returns zero if a client is busy or none is attached.
    [[nodiscard]] std::chrono::milliseconds skip();

private:
    struct State
    {
        std::chrono::milliseconds idleFor;
        SkipListener listener;
    };
    std::map<Client, State> m_clients;
};

} // namespace castello::lab
