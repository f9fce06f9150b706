// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "backends/kubernetes/kubernetesobjects.h"
#include "model/plan/observed.h"

namespace castello {

/// How what lives on the cluster differs from what the workloads repository says now, for the named
/// Kustomizations: not `isReady` when in something, with a line for each object as the message.
/// Where that cannot be told, the message says why. The API is asked what would become of each
/// object of Git, and keeps nothing of that, so that its own defaults and fields that others added
/// count for no difference. Values that are encrypted in Git are neither compared nor told.
/// Errors: Site::workloadsTrouble; those of fetchBranch and of KubernetesObjects.
[[nodiscard]] Async<QList<ObservedKustomization>> compareWithGit(
    SitePointer site, KubernetesObjects objects, QStringList parts, std::stop_token stop);

} // namespace castello
