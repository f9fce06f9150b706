// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

namespace castello {

/// Gives the cluster the keys of the castle's bucket, if it has one. Errors: NotFound when neither
/// the key store nor the cluster has them; InvalidInput.
[[nodiscard]] Async<void> plantBackupKeys(VolumeAccess access);
/// Has Longhorn read its target now, and waits until it has. Errors: Unreachable, in Longhorn's
/// words.
[[nodiscard]] Async<void> syncBackupTarget(VolumeAccess access);

/// Whose backup it is, by its labels.
struct BackupOwner
{
    QString claim; ///< may be empty
    QUuid castle; ///< null for a backup of an earlier release, or one made by hand

    [[nodiscard]] bool isOtherThan(const Castle &own) const
    {
        return !castle.isNull() && castle != castleIdOrRehearsalId(own);
    }
};
[[nodiscard]] BackupOwner ownerOfBackup(const QJsonValue &labels);

/// A backup that is whole and was read back from the target.
struct VolumeBackup
{
    QString name;
    QString volume;
    BackupOwner owner; ///< at that time
    QDateTime time; ///< of its snapshot
    qint64 bytes = 0; ///< of the volume
    QString url;
};

/// Of Longhorn's Backup; nothing for one that is not such.
[[nodiscard]] std::optional<VolumeBackup> wholeBackup(const QJsonObject &object);
/// All that Longhorn knows of, newest first.
[[nodiscard]] Async<QList<VolumeBackup>> volumeBackups(VolumeAccess access);

} // namespace castello
