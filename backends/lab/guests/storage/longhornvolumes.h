// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/kubernetescluster.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Of a claim that names no size.
inline constexpr qint64 kVolumeBytes = qint64(2) << 30;

[[nodiscard]] ObjectKey longhornKey(const QString &kind, const QString &name);
[[nodiscard]] QList<QJsonObject> longhornObjects(const ObjectStore &objects, const QString &kind);
[[nodiscard]] ObjectKey backupVolumeKey(const QString &volume);
[[nodiscard]] bool isReadyThere(const KubernetesCluster &kubernetes, const QString &machine);

struct StoredBackup
{
    QString name;
    QString volume;
    qint64 bytes = 0;
    QByteArray content;
    Scheduler::Time time {}; ///< of its snapshot
    QJsonObject labels {};
};

/// By the URL of their target, oldest first.
using BackupStores = QMap<QString, QList<StoredBackup>>;

/// What a tick of Longhorn works on.
struct StorageWorld
{
    ObjectStore &objects;
    KubernetesCluster &kubernetes;
    BackupStores &stores;
    const Mishaps &mishaps;
    Scheduler::Time now;

    /// What goes to or comes from the target for one volume, in that time.
    [[nodiscard]] qint64 bytesMovedIn(std::chrono::milliseconds time) const;
};

/// What a volume holds, and who has it.
struct VolumeData
{
    /// A block that stands for all of it; empty until something is written.
    QByteArray content {};
    QString claim {}; ///< that it is bound to
    QString attachedTo {};
    Scheduler::Time wroteAt {};
    /// Machines that have it mounted: also one from which it was taken, and that has not heard of
    /// that.
    QStringList writers {};
    bool isCorrupt = false; ///< two have written at once
    qint64 bytesToRestore = 0;
    bool hasRestoreFailed = false;
    QJsonObject kubernetesStatus {};
};

/// The contents of Longhorn's volumes: they are attached to the machine of their pod, which writes
/// every ten seconds, and restored from backups. One stays with a machine that is not Ready until
/// that is out of service. A ReadWriteMany volume has no share manager pod: its first user stands
/// in for that. Source: longhorn-manager 1.12.1, volume_controller.go and
/// kubernetes_pv_controller.go; Kubernetes 1.34, attachdetach/reconciler.
class LonghornVolumes
{
public:
    /// `running`: the machines that run, whatever Kubernetes knows of them.
    void tick(const StorageWorld &world, const QStringList &running);
    /// Replaces a tick at which no object would change. Pods still write to their volumes.
    void skipTick(Scheduler::Time now);
    [[nodiscard]] Timers timers() const;

    /// By name.
    [[nodiscard]] const QMap<QString, VolumeData> &all() const { return m_volumes; }
    /// Null when it is bound to none.
    [[nodiscard]] const VolumeData *ofClaim(const QString &claim) const;

private:
    QMap<QString, VolumeData> m_volumes;
    Scheduler::Time m_last {};
};

} // namespace castello::lab
