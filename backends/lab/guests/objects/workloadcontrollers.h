// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// What Kubernetes itself makes of the objects: definitions are established, and the pods of
/// Deployments come up once there is a machine that takes them. They stay available while pods
/// move.
class WorkloadControllers
{
public:
    void tick(ObjectStore &objects,
        KubernetesCluster &kubernetes,
        const Mishaps &mishaps,
        Scheduler::Time now);
    [[nodiscard]] Timers timers() const;

private:
    struct Rollout
    {
        qint64 generation = 0;
        Delayed running;
        PodTemplate pods {};
    };
    QMap<ObjectKey, Rollout> m_rollouts;
};

} // namespace castello::lab
