// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/loglines.h"
#include "model/health/observedcastle.h"

namespace castello {

/// Pods with what controls them.
struct Workload
{
    /// `Deployment`, `StatefulSet`, `DaemonSet`, the kind of another owner, or `Pod` for a static
    /// one and one that has no owner.
    QString type;
    QString space;
    QString name;
    QJsonObject object {}; ///< of the first three kinds
    QList<QJsonObject> pods {}; ///< that have not ended, and are not about to

    [[nodiscard]] QString fullName() const { return space + u'/' + name; }
    [[nodiscard]] int wantedReplicas() const;
};

[[nodiscard]] QList<Workload> workloadsOf(const ObservedCastle &seen);

/// By `NAMESPACE/NAME` of it or of one of its pods (then with that pod alone),
/// `KIND/NAMESPACE/NAME`, or a name that only one has. Errors: NotFound, InvalidInput (several);
/// both list what there is.
[[nodiscard]] Result<Workload> findWorkload(const ObservedCastle &seen, const QString &name);

/// A container that runs: `NAMESPACE/POD/CONTAINER`, or the first of a pod of what findWorkload
/// knows, a ready pod if there is one. Errors: also NotFound when none runs.
[[nodiscard]] Result<LogSource> findContainer(const ObservedCastle &seen, const QString &name);
/// Of those that its pod declares for TCP; nought when there is none.
[[nodiscard]] quint16 firstPortOf(const ObservedCastle &seen, const LogSource &container);
[[nodiscard]] QString machineOfPod(const QJsonObject &pod);
/// One for each container; those of init containers last.
[[nodiscard]] QList<LogSource> logsOfPod(const QJsonObject &pod);

} // namespace castello
