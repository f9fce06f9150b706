// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Kubernetes' controller of PersistentVolumes with Longhorn's provisioner behind it: a claim gets
/// the one that names it and is large enough, else a new one; one whose claim is gone is released,
/// and deleted if its policy says so. A claim stays while a pod has it. Source: Kubernetes 1.34
/// pkg/controller/volume, persistentvolume and pvcprotection; tst_realvolumes asks the real ones.
void bindClaims(ObjectStore &objects, const KubernetesCluster &kubernetes, Scheduler::Time now);

} // namespace castello::lab
