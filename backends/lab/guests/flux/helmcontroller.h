// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Installs charts: after a while their definitions are there and they are ready. A chart that
/// wants a load balancer waits for an address pool. Nothing of a chart's own objects is made, but
/// for what Longhorn keeps (longhorn.h). A release that is deleted is uninstalled, unless it is
/// suspended, and stays until that succeeds. Source: Flux helm-controller 1.6,
/// internal/controller/helmrelease_controller.go, reconcileDelete.
class HelmController
{
public:
    void tick(ObjectStore &objects, Scheduler::Time now);
    [[nodiscard]] Timers timers() const;

private:
    struct Install
    {
        qint64 generation = 0;
        Delayed done;
        Delayed uninstalled {};
        bool isThere = false; ///< also while it is upgraded
    };
    void uninstall(ObjectStore &objects, const QJsonObject &release, Scheduler::Time now);

    QMap<ObjectKey, Install> m_installs;
};

} // namespace castello::lab
