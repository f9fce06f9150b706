// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/remedy.h"
#include "model/volumes/volumelist.h"

namespace castello {

struct Castle;

/// Annotations of a PersistentVolume that Castello made. The first is there until its data is back,
/// and holds the reclaim policy for afterwards; the others name the backup.
inline constexpr QLatin1StringView kRestoringMark {"castello/restoring"};
inline constexpr QLatin1StringView kBackupMark {"castello/backup"};
inline constexpr QLatin1StringView kBackupTimeMark {"castello/backup-time"};

/// A volume of a cluster. Its claim is the one that it is bound to or reserved for; may be empty.
struct LivingVolume : KeptVolume
{
    bool isRestoring = false; ///< its restore is not seen through: a deploy goes on with it
    bool hasData = true; ///< which a last backup must save; also before its restore is seen through
    bool isFaulted = false;
    bool wasRestored = false; ///< made from a backup
    QString backingImage {};

    [[nodiscard]] QString name() const { return claim.isEmpty() ? volume : claim; }
    friend bool operator==(const LivingVolume &, const LivingVolume &) = default;
};

/// By name.
[[nodiscard]] QList<LivingVolume> livingVolumes(const QList<QJsonObject> &persistentVolumes,
    const QList<QJsonObject> &longhornVolumes,
    const QList<QJsonObject> &claimObjects = {});

/// The labels and annotations of a PVC, without those that Kubernetes writes.
[[nodiscard]] QJsonObject ownMetadataOf(const QJsonObject &claim);

/// The list beside the castle, and what the cluster has.
struct ObservedVolumes
{
    VolumeList list {};
    QString cluster {}; ///< as VolumeList::cluster; empty = it could not be asked
    QList<LivingVolume> living {};
    bool isTargetAway = false;
    QString target {}; ///< the URL to which Longhorn sends backups now; may be empty

    /// Null when no volume has that claim.
    [[nodiscard]] const LivingVolume *holderOf(const QString &claim) const;
    /// Of the list, those that this cluster is yet to get. One that it had and that somebody
    /// deleted is not among them.
    [[nodiscard]] QList<KeptVolume> awaited() const;
    /// Of those, the ones whose claim has got a new volume: only a person knows which is to stay.
    [[nodiscard]] QList<KeptVolume> displaced() const;
    /// What is awaited, and every claim with a backup; not final. Precondition: `cluster` is known.
    [[nodiscard]] VolumeList nextList() const;
    /// Whether nextList differs from the list in more than the newest backups, which a restore
    /// finds by itself. False if the cluster could not be asked, or a destroy has closed its list.
    [[nodiscard]] bool isListOutdated() const;
    /// Translated: that Longhorn uses another target than the castle names. Empty if it does not.
    [[nodiscard]] QString targetMismatch(const Castle &castle) const;
    friend bool operator==(const ObservedVolumes &, const ObservedVolumes &) = default;
};

/// Translated: what became of it, and both ways on.
[[nodiscard]] Note displacedNote(
    const Castle &castle, const KeptVolume &volume, const CommandScope &scope);

} // namespace castello
