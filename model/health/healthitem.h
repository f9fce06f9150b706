// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/loglines.h"
#include "model/plan/diagnosis.h"

#include <QDateTime>
#include <QJsonObject>

namespace castello {

/// From good to bad.
enum class HealthState { Healthy, Progressing, Suspended, Unknown, Degraded, Failed };

/// From the ground up: of two troubles, the earlier one more likely causes the other.
enum class HealthKind {
    Provider,
    Host,
    Machine,
    Disk,
    Etcd,
    KubernetesApi,
    Service,
    Volume,
    Workload,
    Flux,
    Certificate,
};

/// One line of a castle's health.
struct HealthItem
{
    HealthKind kind = HealthKind::Machine;
    QString name; ///< `worker-1`, `worker-1/kubelet`, `NAMESPACE/NAME`
    QString type {}; ///< its kind in Kubernetes, where HealthKind has several: `Deployment`
    /// Items of the castle (model/edit/itempath.h) that it concerns, its own first.
    QStringList items {};
    HealthState state = HealthState::Healthy;
    QString reason {}; ///< in one word, untranslated: `CrashLoopBackOff`
    QString words {}; ///< its own, on one line and without secrets
    Diagnosis diagnosis {};
    QString consequence {}; ///< translated
    QDateTime since {};
    bool isSinceExact = true; ///< else it was first seen so then
    QList<LogSource> logs {}; ///< the most telling one first
    int replicas = 0; ///< that a workload asks for
    bool isBeingChecked = false; ///< healthy only if it was so before
    QStringList downMachines {}; ///< the names of the failed machines that explain its state
    QDateTime lastBackup {}; ///< of a volume; invalid = it has none
    QString caption {}; ///< translated, for the canvas: “Runs 1a2b3c4, the newest”
    std::optional<int> usedPercent {}; ///< of a Longhorn disk

    /// `deployment/blog/blog`; no other item has it.
    [[nodiscard]] QString id() const;
    [[nodiscard]] bool needsAttention() const { return state > HealthState::Progressing; }
    /// Marks it as not healthy. `said` is somebody else's text.
    void set(HealthState newState, const QString &why, const QString &said, Diagnosis likely = {});

    friend bool operator==(const HealthItem &, const HealthItem &) = default;
};

/// Somebody else's text as we show and keep it: one printable line without secrets.
[[nodiscard]] QString quoted(const QString &text);

[[nodiscard]] QString stableName(HealthState state); ///< `degraded`
[[nodiscard]] QString stableName(HealthKind kind); ///< `kubernetes-api`
[[nodiscard]] QString toText(HealthState state); ///< translated
[[nodiscard]] QString kindText(const HealthItem &item); ///< translated
/// Translated: “3 h 5 min”, “at least 2 d”.
[[nodiscard]] QString ageText(const HealthItem &item, const QDateTime &now);
/// Its words, cause, consequence and remedy, as far as it has them; a translated line each.
[[nodiscard]] QStringList explanationOf(const HealthItem &item);
[[nodiscard]] QJsonObject toJson(const HealthItem &item);

/// Whether one of these items is the selected one, or lies in it. The castle holds everything.
[[nodiscard]] bool concerns(const QStringList &items, const QString &selected);

} // namespace castello
