// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/kubernetes/kubernetesobjects.h"

/// The Longhorn that a castle brought to its cluster, and what it keeps there.
/// Source: longhorn-manager 1.12.1, k8s/pkg/apis/longhorn/v1beta2.

namespace castello {

[[nodiscard]] KubernetesRef longhornRelease();

/// Whether a release is the castle's, and not one that a person brought: also long after its lines
/// went from Git, since Flux's labels stay.
[[nodiscard]] bool isOfCastle(const QJsonObject &release);

/// Longhorn lets itself be uninstalled, with every volume, only where a person said so. Does
/// nothing where there is none. Source: controller/uninstall_controller.go, checkPreconditions.
[[nodiscard]] Async<void> allowLonghornsEnd(
    KubernetesObjects objects, bool isAllowed, std::stop_token stop);

/// Whether one of its definitions stores v1beta1 or converts by a webhook, at which an upgrade to
/// 1.10 stops. Source: longhorn/longhorn#11886 and #12812.
[[nodiscard]] Async<bool> hasOldLonghornApi(KubernetesObjects objects, std::stop_token stop);

/// Those that are degraded or faulted, by claim and size; none where there is no Longhorn.
[[nodiscard]] Async<QStringList> volumesLackingReplicas(
    KubernetesObjects objects, std::stop_token stop);

/// Everything that is lost without it, by claim and size, translated.
[[nodiscard]] Async<QString> longhornVolumes(KubernetesObjects objects, std::stop_token stop);

} // namespace castello
