// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthitem.h"

#include <QDateTime>

namespace castello {

/// A problem that no other problem explains, and the problems that it explains.
struct RootCause
{
    HealthItem cause;
    QList<HealthItem> effects {};
    friend bool operator==(const RootCause &, const RootCause &) = default;
};

/// Groups by observed facts only: a failed host explains its failed machines, a failed machine the
/// pods, replicas and etcd members on it, a lost quorum the Kubernetes API, and a failed workload
/// the health check of its Kustomization. Every item of `troubles` occurs once, and their order is
/// kept.
[[nodiscard]] QList<RootCause> rootCausesOf(const QList<HealthItem> &troubles);

/// A few translated words on what is wrong. Reasons that Kubernetes, Talos or Flux gave, such as
/// `CrashLoopBackOff`, are kept, because users search for them.
[[nodiscard]] QString reasonText(const HealthItem &item);

/// Whether `NAMESPACE/NAME` is one of the user's objects, and not of a system namespace.
[[nodiscard]] bool isUsersOwn(const QString &name);

/// The state of the Longhorn volumes' backups.
struct BackupSummary
{
    QStringList volumes {}; ///< their names
    QStringList unprotected {}; ///< those that have no backup
    int backedUp = 0;
    QDateTime oldest {}; ///< of the volumes' last backups; invalid = there is none
};
[[nodiscard]] BackupSummary backupSummaryOf(const QList<HealthItem> &items);

/// Translated: “3 h 5 min ago”.
[[nodiscard]] QString agoText(const QDateTime &time, const QDateTime &now);

/// Translated phrases about etcd, Flux and the backups, as far as the items tell.
[[nodiscard]] QStringList healthPhrases(const QList<HealthItem> &items, const QDateTime &now);

} // namespace castello
