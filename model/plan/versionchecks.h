// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

/// What sending a config alone cannot do to a machine that runs: another Talos, another Kubernetes,
/// another network of the pods, or other keys for its disks.

namespace castello {

/// Errors: Conflict when the castle wants an older Kubernetes, a contract that a machine cannot
/// read, or a system extension that a machine's Talos lacks.
[[nodiscard]] Result<void> requireReachableVersions(const PlanDraft &draft);

/// Errors: Conflict when Longhorn or Cilium would skip a minor version, which neither supports.
[[nodiscard]] Result<void> requireStepwiseCharts(const PlanDraft &draft);

/// Errors: Conflict when the castle wants another pod network than the cluster began with: every
/// pod would lose its address, and both networks would be there.
[[nodiscard]] Result<void> requireSamePodNetwork(const PlanDraft &draft);

/// Errors: Conflict when the castle wants disks to be encrypted otherwise than those of a machine
/// that lives are.
[[nodiscard]] Result<void> requireSameEncryption(const PlanDraft &draft);

/// Another address of the server that keeps the keys of disks.
void addEncryptionNote(PlanDraft &draft);
/// Says what a changed API endpoint means for running pods and for exported kubeconfigs.
void addEndpointNote(PlanDraft &draft);

/// Machines that run another Talos than the castle names, and are not upgraded: newer or adopted
/// ones.
void addVersionNotes(PlanDraft &draft);

/// Errors: Conflict if `secureBoot` was changed for a machine that exists.
[[nodiscard]] Result<void> requireSameSecureBoot(const PlanDraft &draft);

/// Errors: InvalidInput if a machine would get an extension whose service lacks its config.
[[nodiscard]] Result<void> requireExtensionConfigs(const PlanDraft &draft);

} // namespace castello
