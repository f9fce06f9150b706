// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"

namespace castello::steps {

[[nodiscard]] Feature etcdFeature();

/// Before a control plane goes down for a while: until etcd is healthy on all the others.
[[nodiscard]] Async<void> awaitEtcdElsewhere(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

[[nodiscard]] Async<QString> snapshotEtcd(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

/// The names of etcd's members by the first control plane that answers; empty when none does, as
/// before the bootstrap. Errors: Cancelled.
[[nodiscard]] Async<QStringList> etcdMemberNames(ClusterPointer cluster, std::stop_token stop);

} // namespace castello::steps
