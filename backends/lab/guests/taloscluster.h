// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/config/machineconfig.h"
#include "backends/lab/guests/controllerschedule.h"
#include "backends/lab/guests/etcdcluster.h"
#include "backends/lab/guests/flux/certmanager.h"
#include "backends/lab/guests/flux/fluxcontrollers.h"
#include "backends/lab/guests/flux/imagecontrollers.h"
#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/eventrecorder.h"
#include "backends/lab/guests/objects/workloadcontrollers.h"
#include "backends/lab/guests/storage/longhornbackups.h"
#include "backends/lab/guests/storage/longhornreplicas.h"

namespace castello::lab {

/// What one bootstrap began: an etcd and the Kubernetes that lives in it.
struct TalosCluster
{
    ClusterIdentity identity;
    EtcdCluster etcd;
    KubernetesCluster kubernetes;
    /// Some API server runs and etcd answers it.
    bool isServing = false;
    int vipHolder = 0; ///< VMID; 0 = nobody holds the address
    ObjectStore objects = ObjectStore(); ///< everything that is kept as it is written
    WorkloadControllers workloads {};
    FluxControllers flux {};
    ImageControllers images {};
    CertManager certificates {};
    EventRecorder events {};
    LonghornVolumes volumes {};
    LonghornBackups backups {};
    LonghornReplicas replicas {};
    ControllerSchedule schedule {};
};

} // namespace castello::lab
