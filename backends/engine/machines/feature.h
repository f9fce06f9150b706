// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"

namespace castello::steps {

[[nodiscard]] Feature machinesFeature();
[[nodiscard]] QList<StepHandler> talosSteps();
[[nodiscard]] QList<StepHandler> kubernetesSteps();
[[nodiscard]] QList<StepHandler> controlPlaneSteps();

/// The same with these versions of Kubernetes, and not those that the machine has.
[[nodiscard]] Async<QString> sendConfig(ClusterPointer cluster,
    Step step,
    KubernetesVersions kubernetes,
    StepNotes *context,
    std::stop_token stop);

[[nodiscard]] Async<QString> cordonAndDrain(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

[[nodiscard]] Async<QString> uncordon(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

[[nodiscard]] Async<QString> awaitControlPlane(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

/// Every kind of step that a provider carries out.
[[nodiscard]] Async<QString> byProvider(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

/// Writes on the VM which config it is about to be given: from then on it may be configured, and so
/// have data and be an etcd member, also when it does not answer.
[[nodiscard]] Async<void> noteConfig(
    ClusterPointer cluster, Step step, Secret config, StepNotes *context, std::stop_token stop);

/// Where TalosPlatform::startsFromOfficialImage: installs the castle's image of the release that
/// runs, and reboots.
[[nodiscard]] Async<void> installExtensions(
    ClusterPointer cluster, Step step, QString talos, StepNotes *context, std::stop_token stop);

} // namespace castello::steps
