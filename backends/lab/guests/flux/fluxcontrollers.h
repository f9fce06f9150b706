// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/flux/gitsource.h"
#include "backends/lab/guests/flux/helmcontroller.h"
#include "backends/lab/guests/flux/kustomizecontroller.h"
#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/flux/sourcecontroller.h"
#include "backends/lab/guests/objects/conditions.h"

namespace castello::lab {

/// A Flux that reads the repository and brings about what stands there, as far as its Deployments
/// run. Not played: patches and substitution, notifications, and the
/// correction of drift.
class FluxControllers
{
public:
    std::optional<QStringList> house; ///< as of SourceController::tick
    bool isGitAway = false; ///< what was fetched before stays

    /// `git` may be null: then no repository is reached. `machines`: those that run pods.
    void tick(ObjectStore &objects,
        const GitSource *git,
        Scheduler::Time now,
        const QList<LabelledMachine> &machines = {})
    {
        const auto runs = [&objects](const QString &controller) {
            const QJsonObject *found = objects.find({QStringLiteral("apps/v1"),
                QStringLiteral("Deployment"),
                QStringLiteral("flux-system"),
                controller});
            return found != nullptr && isTrue(*found, QStringLiteral("Available"));
        };
        if (runs(QStringLiteral("source-controller"))) {
            m_sources.tick(objects, isGitAway ? nullptr : git, house, now);
        }
        if (runs(QStringLiteral("kustomize-controller"))) {
            m_kustomizations.tick(objects, git, now);
        }
        if (runs(QStringLiteral("helm-controller"))) {
            m_releases.tick(objects, now);
        }
        placeLonghornDisks(objects, machines, now);
    }

    [[nodiscard]] Timers timers() const
    {
        return m_sources.timers() + m_kustomizations.timers() + m_releases.timers();
    }

private:
    SourceController m_sources;
    KustomizeController m_kustomizations;
    HelmController m_releases;
};

} // namespace castello::lab
