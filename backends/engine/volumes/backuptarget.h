// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

namespace castello {

/// Gives the cluster the keys of the castle's bucket, if it has one. Errors: NotFound when neither
/// the key store nor the cluster has them; InvalidInput.
[[nodiscard]] Async<void> plantBackupKeys(VolumeAccess access);
/// The same errors, before there is a cluster.
[[nodiscard]] Async<void> requireBackupKeys(ClusterPointer cluster);

/// Has Longhorn read its target now, and waits until it has. Errors: Unreachable, in Longhorn's
/// words.
[[nodiscard]] Async<void> syncBackupTarget(VolumeAccess access);

/// A backup that is whole and was read back from the target.
struct VolumeBackup
{
    QString name;
    QString volume;
    QString claim; ///< that the volume had then; may be empty
    QDateTime time; ///< of its snapshot
    qint64 bytes = 0; ///< of the volume
    QString url;
};

/// Of Longhorn's Backup; nothing for one that is not such.
[[nodiscard]] std::optional<VolumeBackup> wholeBackup(const QJsonObject &object);
/// All that Longhorn knows of, newest first.
[[nodiscard]] Async<QList<VolumeBackup>> volumeBackups(VolumeAccess access);

} // namespace castello
