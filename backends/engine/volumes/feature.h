// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"

namespace castello::steps {

[[nodiscard]] Feature volumesFeature();
[[nodiscard]] QList<StepHandler> backupSteps();
[[nodiscard]] QList<StepHandler> replicaSteps();
[[nodiscard]] QList<StepHandler> longhornNodeSteps();

[[nodiscard]] Async<QString> awaitReplicas(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

/// Adds to the error of a drain the volumes for which Longhorn may hold the machine.
[[nodiscard]] Async<Error> withBlockingVolumes(
    ClusterPointer cluster, QString machine, Error error, std::stop_token stop);

} // namespace castello::steps
