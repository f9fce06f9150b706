// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "model/plan/observed.h"

#include <QDateTime>
#include <QUuid>

/// The copies of etcd that lie beside a castle: `backups/etcd/NAME-20261223T064500Z.snapshot.age`,
/// which its operators open, and what it is in a `.json` of the same name. Not in Git: they are
/// long and many.

namespace castello {

struct EtcdBackup
{
    QString path; ///< absolute, of the encrypted file
    QUuid castle;
    QString castleName;
    QDateTime takenAt; ///< UTC, whole seconds
    QString talos; ///< `v1.13.9`; empty = not known
    QString kubernetes;
    qint64 bytes = 0; ///< of the encrypted file
    QString sha256; ///< the same, hex
    /// When the run began that it was taken for, before a change; nothing = a person wanted it.
    std::optional<QDateTime> run {};
    friend bool operator==(const EtcdBackup &, const EtcdBackup &) = default;
};

[[nodiscard]] QString etcdBackupFolder(const Site &site);

/// Makes the folder, and has Git leave it alone. Errors: PermissionDenied.
[[nodiscard]] Result<void> prepareEtcdBackupFolder(const Site &site);

/// Where one of this moment goes; none is there yet.
[[nodiscard]] QString newEtcdBackupPath(const Site &site, const QDateTime &takenAt);

/// Writes what the file is beside it. Errors: PermissionDenied, Unexpected.
[[nodiscard]] Result<void> describeEtcdBackup(const EtcdBackup &backup);

/// Those of this castle that are whole, newest first.
[[nodiscard]] QList<EtcdBackup> etcdBackups(const Site &site);

/// Those that were taken since the oldest of these VMs was created. Older ones may be of a cluster
/// that was destroyed.
[[nodiscard]] QList<EtcdBackup> etcdBackupsOf(const Site &site, const QList<ObservedVm> &vms);

/// Which of them are too many: kept are the ten newest, the last one of each of the last seven days
/// that have one, and the last one of each run. `backups` are newest first.
[[nodiscard]] QList<EtcdBackup> superfluousEtcdBackups(const QList<EtcdBackup> &backups);

/// Where one lies, as people are told: below the castle's folder.
[[nodiscard]] QString shownPath(const Site &site, const EtcdBackup &backup);

/// Deletes those, and what killed programs left half-written. Returns their file names. What cannot
/// be deleted stays.
QStringList pruneEtcdBackups(const Site &site);

} // namespace castello
