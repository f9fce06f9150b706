// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthitem.h"
#include "model/health/workloads.h"

namespace castello {

/// How everything is. `since` is set only where the thing itself tells it: see healthreport.h.
[[nodiscard]] QList<HealthItem> assessHealth(const ObservedCastle &seen);

[[nodiscard]] HealthItem healthOf(const ObservedCastle &seen, const Workload &workload);

/// What it means that these machines are away, or would be: for etcd, workloads and volumes.
/// Translated.
[[nodiscard]] QString consequenceOfLosing(const ObservedCastle &seen, const QStringList &machines);
/// The part of it that is about workloads, a sentence each.
[[nodiscard]] QStringList consequencesForWorkloads(
    const ObservedCastle &seen, const QStringList &machines);

/// The part that is about volumes.
[[nodiscard]] QStringList consequencesForVolumes(
    const ObservedCastle &seen, const QStringList &machines);

// The layers of assessHealth.

[[nodiscard]] QList<HealthItem> machineHealth(const ObservedCastle &seen);
[[nodiscard]] QList<HealthItem> storageHealth(const ObservedCastle &seen);
[[nodiscard]] QList<HealthItem> backupHealth(const ObservedCastle &seen);
[[nodiscard]] QList<HealthItem> workloadHealth(const ObservedCastle &seen);
[[nodiscard]] QList<HealthItem> fluxHealth(const ObservedCastle &seen);

/// The control planes that are there, and those of them on which etcd is well.
struct EtcdVotes
{
    QStringList members;
    QStringList well;
    QStringList unheard; ///< of which nothing is known, not even that they are off

    [[nodiscard]] bool hasQuorum() const { return well.size() * 2 > members.size(); }
    [[nodiscard]] bool mayHaveQuorum() const
    {
        return (well.size() + unheard.size()) * 2 > members.size();
    }
    [[nodiscard]] QString toText() const; ///< translated: what follows from it
};
[[nodiscard]] EtcdVotes etcdVotes(const ObservedCastle &seen);

/// By Longhorn's name of a volume, the machines that have a replica of it.
[[nodiscard]] QMap<QString, QStringList> replicaPlaces(const ObservedCastle &seen);
/// `NAMESPACE/CLAIM`; one that nobody claims has only Longhorn's name.
[[nodiscard]] QString nameOfVolume(const QJsonObject &volume);

/// What is not ready is taken to be on its way for so long, as a Deployment's rollout is.
inline constexpr qint64 kProgressSeconds = 600;

/// `a, b, c and 4 more`
[[nodiscard]] QString someOf(QStringList names);

} // namespace castello
