// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/engine/etcd/etcdbackups.h"

#include <functional>

/// How etcd gets from a machine into a file that only the castle's operators open. It is encrypted
/// on its way, piece by piece: nothing of it is ever on a disk in clear.

namespace castello {

/// What a backup came to.
struct KeptEtcd
{
    EtcdBackup backup;
    QStringList deleted; ///< file names of older ones that were too many
};

/// Told which machine sends, and how much came of it until now.
using EtcdProgress = std::function<void(const QString &machine, qint64 bytes)>;

/// A snapshot of now, by a member that is well. `run` as EtcdBackup::run. Errors: as loadAccess and
/// encryptionOf; NotFound (no secrets yet); Unreachable (no member is well), PermissionDenied and
/// Unexpected (the folder, the disk), Cancelled.
[[nodiscard]] Async<KeptEtcd> backUpEtcd(ClusterPointer cluster,
    std::optional<QDateTime> run,
    EtcdProgress progress,
    std::stop_token stop);

/// The same of what lies on the disk of a machine whose etcd has no majority any more. Errors: also
/// NotFound (there is nothing). Precondition: access is set.
[[nodiscard]] Async<KeptEtcd> saveEtcdData(ClusterPointer cluster,
    Machine machine,
    QDateTime run,
    EtcdProgress progress,
    std::stop_token stop);

} // namespace castello
