// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/waits.h"

/// What the steps of an upgrade share.

namespace castello::steps {

[[nodiscard]] Remedy checkHealthAndDeploy(const Cluster &cluster);

/// Until every machine is Ready, etcd is healthy on every control plane, and no Longhorn volume
/// lacks a replica. Errors: Timeout.
[[nodiscard]] Async<void> awaitHealthyCluster(
    ClusterPointer cluster, StepNotes *context, std::stop_token stop);

[[nodiscard]] Async<UpgradeMark> readUpgradeMark(
    ClusterPointer cluster, QString machine, std::stop_token stop);
[[nodiscard]] Async<void> writeUpgradeMark(
    ClusterPointer cluster, QString machine, UpgradeMark mark, std::stop_token stop);

} // namespace castello::steps
