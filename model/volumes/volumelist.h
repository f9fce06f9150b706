// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QDateTime>
#include <QJsonObject>
#include <QUuid>

namespace castello {

/// In the castle's folder.
inline constexpr QLatin1StringView kVolumeListFile {"bootstrap/volumes.yaml"};
inline constexpr QLatin1StringView kLonghornDriver {"driver.longhorn.io"};
/// Label of a Longhorn volume that no recurring job is to back up: a group without jobs.
inline constexpr QLatin1StringView kNoJobsLabel {"recurring-job-group.longhorn.io/castello-none"};

/// What it takes to make a volume again and to bind it to its claim.
struct KeptVolume
{
    QString claim; ///< `NAMESPACE/NAME`
    QString volume; ///< Longhorn's name for it
    qint64 bytes = 0;
    QString backup {}; ///< the newest that is known; of another volume after it was taken back
    QDateTime backedUpAt {};
    bool isWaiting = false; ///< no cluster has had it since that backup
    QString persistentVolume {}; ///< its name
    QJsonObject persistentVolumeSpec {};
    QJsonObject volumeSpec {};
    QJsonObject volumeLabels {}; ///< that choose its recurring jobs
    /// `labels` and `annotations` of a PVC that an operator owns; empty for other PVCs. An operator
    /// such as CloudNativePG adopts a PVC with these, and initialises any other as empty.
    QJsonObject claimMetadata {};

    /// The name of the BackupTarget object that its backups go to.
    [[nodiscard]] QString targetName() const
    {
        return volumeSpec.value(u"backupTargetName").toString(QStringLiteral("default"));
    }
    friend bool operator==(const KeptVolume &, const KeptVolume &) = default;
};

struct VolumeList
{
    QUuid castle {};
    QString cluster {}; ///< that wrote it: the uid of its namespace kube-system
    /// When a destroy had backed up everything; invalid while the cluster lives on.
    QDateTime finalAt {};
    QList<KeptVolume> volumes {}; ///< by claim
    QString target {}; ///< the URL of the backup target; empty in lists of earlier releases
    friend bool operator==(const VolumeList &, const VolumeList &) = default;
};

/// Without what belongs to one cluster, and what would make it anything but a volume of Longhorn.
[[nodiscard]] KeptVolume portable(KeptVolume volume);

[[nodiscard]] bool isStrictLocal(const KeptVolume &volume);
/// Turns a strict-local volume into a best-effort one. Longhorn restores onto any machine and would
/// pin the replica there, while the PersistentVolume pins the pod to the old machine. Source:
/// longhorn-manager 1.12.1, volume_restore_controller.go.
[[nodiscard]] KeptVolume unpinned(KeptVolume volume);

/// Ignores a trailing slash.
[[nodiscard]] bool isSameTarget(QString one, QString other);

[[nodiscard]] QByteArray writeVolumeList(const VolumeList &list);
/// Errors: InvalidInput, naming the line.
[[nodiscard]] Result<VolumeList> readVolumeList(QByteArrayView text);

} // namespace castello
