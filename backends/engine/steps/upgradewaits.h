// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/steps/steps.h"

/// What the steps of an upgrade share.

namespace castello::steps {

/// What is still missing, translated as the end of “waiting for …”; empty = nothing.
using LookForObstacle = std::function<Async<QString>()>;

/// Looks until nothing is missing; errors that may pass count as missing. Errors: after `limit`
/// Timeout, with `remedy`, which has a `%1` for what is missing.
[[nodiscard]] Async<void> awaitNoObstacle(ClusterPointer cluster,
    LookForObstacle look,
    std::chrono::minutes limit,
    QString remedy,
    StepNotes *context,
    std::stop_token stop);

/// Until every machine is Ready, etcd is healthy on every control plane, and no Longhorn volume
/// lacks a replica. Errors: Timeout.
[[nodiscard]] Async<void> awaitHealthyCluster(
    ClusterPointer cluster, StepNotes *context, std::stop_token stop);

[[nodiscard]] Async<UpgradeMark> readUpgradeMark(
    ClusterPointer cluster, QString machine, std::stop_token stop);
[[nodiscard]] Async<void> writeUpgradeMark(
    ClusterPointer cluster, QString machine, UpgradeMark mark, std::stop_token stop);

/// A failed pull, with what to do about it.
[[nodiscard]] Error failedPull(const Error &error, const QString &machine, const QString &image);

} // namespace castello::steps
