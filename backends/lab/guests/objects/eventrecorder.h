// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

#include <QSet>

namespace castello::lab {

/// Writes the Events that kubelets, Flux and Longhorn would, and forgets them after an hour.
/// Source: reasons and words of kubelet and kube-controller-manager 1.34, Flux 2.9 (its Ready
/// conditions), longhorn-manager 1.12; the API server's --event-ttl.
class EventRecorder
{
public:
    void tick(ObjectStore &objects, const KubernetesCluster &kubernetes, Scheduler::Time now);

private:
    QSet<QString> m_said; ///< what held at the last tick
    quint64 m_versions = 0; ///< of both, added, at the last tick
    QList<std::pair<Scheduler::Time, ObjectKey>> m_written; ///< oldest first
};

} // namespace castello::lab
