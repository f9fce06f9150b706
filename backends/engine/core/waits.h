// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/run/stepexecutor.h"

#include <functional>
#include <stop_token>

/// What the steps of all features share.

namespace castello::steps {

/// Between two looks at a machine that something is awaited of.
constexpr Backoff kPoll {std::chrono::seconds(1), std::chrono::seconds(2), 1.2};

/// Names what is waited for, translated.
using Say = std::function<void(const QString &)>;

/// The manager of what a deploy gives the cluster: Flux takes over what this one set, and from then
/// on Git alone decides.
inline constexpr QLatin1StringView kHandedOver {"kubectl"};

constexpr int kUsualAttempts = 30; ///< a minute: then the machine's own words are shown

/// Whether an error is one that waiting may cure while a machine comes up.
[[nodiscard]] bool mayPass(const Error &error);
/// Names the condition that a machine is waited for; from the time on when that takes longer than
/// usual, with what Talos itself says is missing.
[[nodiscard]] Async<void> reportWait(ClusterPointer cluster,
    Step step,
    StepNotes *context,
    QString condition,
    int attempt,
    std::stop_token stop);
/// The address of the step's machine. Errors: NotFound.
[[nodiscard]] Result<IpAddress> addressOf(const Cluster &cluster, const Step &step);
/// Errors: NotFound.
[[nodiscard]] Result<Machine> plannedMachine(const Cluster &cluster, const Step &step);

/// Asks again while the error may pass, for some three minutes.
template <class T>
[[nodiscard]] Async<T> persist(
    ClusterPointer cluster, std::function<Async<T>()> ask, std::stop_token stop)
{
    constexpr int kMostAttempts = 90;
    for (int attempt = 0;; ++attempt) {
        auto answer = co_await ask();
        if (answer || !mayPass(answer.error()) || attempt == kMostAttempts) {
            co_return answer;
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

/// What is still missing, as a translated phrase such as “waiting for etcd”; empty = nothing.
using LookForObstacle = std::function<Async<QString>()>;

/// Looks until nothing is missing; errors that may pass count as missing. Errors: after `limit`
/// Timeout, with `timeout`, whose text has a `%1` for what is missing.
[[nodiscard]] Async<void> awaitNoObstacle(ClusterPointer cluster,
    LookForObstacle look,
    std::chrono::minutes limit,
    Note timeout,
    StepNotes *context,
    std::stop_token stop);

/// A failed pull, with what to do about it.
[[nodiscard]] Error failedPull(const Error &error, const QString &machine, const QString &image);

} // namespace castello::steps
