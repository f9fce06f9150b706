// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"
#include "model/versions/catalogue.h"

/// Over which releases a living cluster comes to the castle's Talos and Kubernetes.

namespace castello {

struct UpgradeStage
{
    Product product = Product::Talos; ///< or Kubernetes
    QString version;
    friend bool operator==(const UpgradeStage &, const UpgradeStage &) = default;
};

/// The oldest that a part of the cluster runs or is told to run, and at most the castle's.
[[nodiscard]] QString livingKubernetes(const Castle &castle, const ObservedWorld &world);
/// The same for each part. A new machine begins with these.
[[nodiscard]] KubernetesVersions livingParts(const Castle &castle, const ObservedWorld &world);

/// What an upgrade would begin with on this machine; empty for one that gets none: it is born with
/// the castle's Talos, or was adopted, and nobody knows what its image holds.
[[nodiscard]] QString livingTalos(const PlanDraft &draft, const Machine &machine);

/// Whether the machine is upgraded for its extensions or kernel arguments, whatever its version.
[[nodiscard]] bool needsImage(const PlanDraft &draft, const Machine &machine);

/// No minor version is skipped, and every Talos on the way runs the Kubernetes that is there.
/// Errors: Conflict when there is no such way, or none that is safe.
[[nodiscard]] Result<QList<UpgradeStage>> upgradeRoute(const PlanDraft &draft);

/// Of a machine that runs `versions` after Talos `installed` was installed on it.
[[nodiscard]] Error rolledBack(const QString &machine,
    const QString &installed,
    const QString &talos,
    const QString &kubernetes,
    const CommandScope &scope);

} // namespace castello
