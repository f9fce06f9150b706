// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/mishaps.h"

#include <algorithm>
#include <utility>

namespace castello::lab {

/// Everything outside their own state that a cluster's controllers react to, except the time.
struct ControllerInputs
{
    quint64 objectsVersion = 0;
    quint64 kubernetesVersion = 0;
    std::optional<QMap<QString, BoundClaim>> claims;
    Mishaps mishaps;
    QList<LabelledMachine> labelled;
    QStringList running; ///< the hostnames of the machines that run
    std::optional<QStringList> reachableHosts; ///< all hosts, if not set
    QStringList images {};
    friend bool operator==(const ControllerInputs &, const ControllerInputs &) = default;
};

/// Decides at which ticks a cluster's controllers run. They compare many JSON objects, and at most
/// ticks they would change nothing.
class ControllerSchedule
{
public:
    /// After a changed input or an expired timer, the controllers run at this tick and the next.
    /// The second run starts the timers that the first one has reset.
    [[nodiscard]] bool isDue(ControllerInputs inputs, Scheduler::Time now)
    {
        const bool hasReason = now >= m_nextTimer || inputs != m_inputs;
        m_inputs = std::move(inputs);
        return std::exchange(m_hadReason, hasReason) || hasReason;
    }

    /// Takes the times at which the controllers act by themselves. Those up to `now` are ignored.
    void setTimers(const Timers &timers, Scheduler::Time now)
    {
        m_nextTimer = Scheduler::Time::max();
        for (const Scheduler::Time time : timers) {
            m_nextTimer = time > now ? std::min(m_nextTimer, time) : m_nextTimer;
        }
    }

private:
    ControllerInputs m_inputs;
    Scheduler::Time m_nextTimer {};
    bool m_hadReason = false;
};

} // namespace castello::lab
