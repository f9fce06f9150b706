// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QMap>
#include <QStringList>

/// Which machines hold the data of which Longhorn volumes. Source: longhorn-manager 1.12.1,
/// k8s/pkg/apis/longhorn/v1beta2 and controller/node_controller.go.

namespace castello {

/// Annotation of a Longhorn Node whose eviction Castello has requested.
inline constexpr QLatin1StringView kEvictionMark {"castello/evicting"};
/// Annotation of a Longhorn Node: when the VM was created for which its disks were replaced.
inline constexpr QLatin1StringView kDisksMark {"castello/disks-replaced-for"};

struct LonghornNode
{
    QString name;
    bool isReady = false;
    bool isEvictedByUs = false;
    QJsonObject disks {}; ///< spec.disks
    bool areDisksReady = false;
    /// It is older than the machine's VM, so its disks may be those of an earlier VM.
    bool predatesVm = false;
    /// The disks that are known to be those of an earlier VM. Longhorn never uses them again.
    QStringList lostDisks {};

    [[nodiscard]] bool mayHaveLostDisks() const { return predatesVm && !areDisksReady; }
    friend bool operator==(const LonghornNode &, const LonghornNode &) = default;
};

struct VolumeReplica
{
    QString name;
    QString machine;
    /// It has the volume's newest data, if its disk still exists. This includes the failed replicas
    /// that Longhorn salvages when no healthy one is left.
    bool hasData = false;
    bool isAvailable = false; ///< it is healthy, and its VM and disk are up
    QDateTime failedAt {}; ///< it lacks what was written afterwards; invalid if it has not failed
    friend bool operator==(const VolumeReplica &, const VolumeReplica &) = default;
};

struct ReplicatedVolume
{
    QString volume; ///< Longhorn's name
    QString name; ///< its PVC, or Longhorn's name if it has none
    qint64 bytes = 0;
    QDateTime backedUpAt {};
    int wantedReplicas = 0;
    bool isPinned = false; ///< strict-local: Longhorn does not move its replica
    bool isUnschedulable = false; ///< Longhorn finds no disk for another replica
    bool needsOfflineRebuilding = false; ///< it is detached, and follows the global setting
    QList<VolumeReplica> replicas {};

    /// The machines that have its data.
    [[nodiscard]] QStringList holders() const;
    [[nodiscard]] int availableOutside(const QString &machine) const;
    friend bool operator==(const ReplicatedVolume &, const ReplicatedVolume &) = default;
};

struct ObservedReplicas
{
    bool isUnknown = false; ///< Longhorn may hold data and could not be asked
    QList<LonghornNode> longhornNodes {};
    QList<ReplicatedVolume> volumes {}; ///< by name

    /// Null if Longhorn does not know the machine.
    [[nodiscard]] const LonghornNode *find(const QString &machine) const;
    /// The machine's replicas that Longhorn can do without. A volume's last replica is never among
    /// them: Longhorn would give the volume new, empty replicas.
    [[nodiscard]] QStringList dispensableOn(const QString &machine) const;
    [[nodiscard]] qsizetype countOn(const QString &machine) const;
    friend bool operator==(const ObservedReplicas &, const ObservedReplicas &) = default;
};

struct LonghornObjects
{
    QList<QJsonObject> volumes;
    QList<QJsonObject> replicas;
    QList<QJsonObject> longhornNodes;
};

/// `vms` has the creation time of each machine's VM by name; the time may be invalid.
[[nodiscard]] ObservedReplicas readReplicas(
    const LonghornObjects &objects, const QMap<QString, QDateTime> &vms, const QDateTime &now);

} // namespace castello
