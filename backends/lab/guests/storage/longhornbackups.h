// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/storage/longhornvolumes.h"

namespace castello::lab {

/// Longhorn's backup target, snapshots, backups and recurring jobs, of whose cron lines minute and
/// hour are played. What a target holds becomes known in stages, as there. Source:
/// longhorn-manager 1.12.1, the controllers of those kinds, and app/recurringjob.
class LonghornBackups
{
public:
    void tick(const StorageWorld &world, const LonghornVolumes &volumes);
    /// Replaces a tick at which no object would change.
    void skipTick(Scheduler::Time now) { m_last = now; }
    [[nodiscard]] Timers timers() const;

private:
    struct Upload
    {
        qint64 bytes = 0;
        qint64 sent = 0;
    };

    void readTarget(const StorageWorld &world, const QJsonObject &target, const QString &trouble);
    void takeSnapshots(const StorageWorld &world, const LonghornVolumes &volumes);
    void upload(const StorageWorld &world,
        const QJsonObject &backup,
        const QString &url,
        const QString &trouble);

    QMap<QString, StoredBackup> m_snapshots; ///< by name
    QMap<QString, Upload> m_uploads;
    Scheduler::Time m_last {};
    Scheduler::Time m_readAt {};
    int m_stagesLeft = 0; ///< of telling what was read
};

} // namespace castello::lab
