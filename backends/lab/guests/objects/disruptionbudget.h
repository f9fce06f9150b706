// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Whether a PodDisruptionBudget lets no pod of an app go.
[[nodiscard]] bool isGuarded(
    const ObjectStore &objects, const KubernetesCluster &kubernetes, const QString &app);

} // namespace castello::lab
