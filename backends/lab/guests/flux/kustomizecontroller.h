// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/flux/gitsource.h"
#include "backends/lab/guests/objects/conditions.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Applies what Kustomizations say, in the order in which they need each other, and waits until it
/// is well. What one no longer says goes, and all of it goes with the Kustomization itself, if that
/// prunes. Source: Flux kustomize-controller 1.9, its conditions and their reasons; `prune` and
/// `finalize` in internal/controller/kustomization_controller.go.
class KustomizeController
{
public:
    void tick(ObjectStore &objects, const GitSource *git, Scheduler::Time now);
    [[nodiscard]] Timers timers() const;

private:
    /// What was last made of a Kustomization.
    struct Run
    {
        QString request {}; ///< that it answers
        QString revision {};
        qint64 generation = 0;
        bool isApplied = false;
        /// When its health checks fail; not set while it waits for a dependency.
        Scheduler::Time lateAt {};
        Scheduler::Time next {}; ///< when it is tried again after it failed
        QList<ObjectKey> applied {};
        Scheduler::Time dependenciesCheckedAt {}; ///< for the next time, after one was not ready
    };
    /// What a Kustomization is told about itself now.
    Condition reconcile(ObjectStore &objects,
        const GitSource *git,
        const QJsonObject &kustomization,
        Run &run,
        Scheduler::Time now);
    const QMap<QString, QByteArray> &filesOf(
        const GitSource *git, const QString &url, const QString &revision);

    QMap<ObjectKey, Run> m_runs;
    QString m_revision; ///< whose files are kept
    QMap<QString, QByteArray> m_files;
};

} // namespace castello::lab
