// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/callresult.h"
#include "backends/lab/guests/etcdcluster.h"
#include "backends/lab/guests/talosmachine.h"

#include <QList>

#include <optional>

namespace castello::lab {

/// Errors of all: Unimplemented on a worker, Unavailable when etcd does not answer.
/// The member list also fails with Unknown right after a start. Unless `isLocal`, Talos dials the
/// control planes that it knows; without the discovery service, which the lab does not play, it
/// knows them only while an API server runs. Source: recorded from Talos v1.13.9.
[[nodiscard]] CallResult<QList<EtcdMember>> etcdMembers(
    const TalosMachine &machine, bool isLocal = true);

/// What lies in a folder, as far as the lab's machines have files: etcd's and the kubelet's.
/// Errors: Unknown (no such folder).
[[nodiscard]] CallResult<QStringList> listFolder(const TalosMachine &machine, const QString &path);

/// Returns the new leader's id; nothing when this machine does not lead.
/// Errors: FailedPrecondition (nobody else can lead).
[[nodiscard]] CallResult<std::optional<quint64>> forfeitLeadership(TalosMachine &machine);

/// Takes the machine's own member out and wipes its data. Errors: FailedPrecondition (the others
/// could not decide any more).
[[nodiscard]] CallResult<void> leaveEtcd(TalosMachine &machine);

/// Errors: NotFound, FailedPrecondition as above.
[[nodiscard]] CallResult<void> removeEtcdMember(TalosMachine &machine, quint64 id);

/// What etcd holds, as its own member tells it: the database, and its SHA-256 behind it.
[[nodiscard]] CallResult<QByteArray> snapshotEtcd(GuestPark &park, const TalosMachine &machine);

/// The database as it lies on the disk, whether etcd works or not. Errors: Unknown (there is none).
[[nodiscard]] CallResult<QByteArray> etcdDatabase(GuestPark &park, const TalosMachine &machine);

struct MemberStatus
{
    quint64 index = 0; ///< how far the member's data go
    quint64 leader = 0;
};

/// Errors: Unavailable when its etcd does not run.
[[nodiscard]] CallResult<MemberStatus> etcdStatus(const TalosMachine &machine);

/// Errors: FailedPrecondition right after a start, Unimplemented on a worker.
/// Source: Talos v1.9 to v1.14 machined, EtcdRecover.
[[nodiscard]] CallResult<void> uploadEtcd(TalosMachine &machine, const QByteArray &snapshot);

/// Begins a cluster with what was uploaded; whether that can be read shows only in whether etcd
/// comes up. Errors: as bootstrap.
/// Source: Talos v1.14 machined services/etcd.go recoverFromSnapshot; etcd v3.5 v3_snapshot.go,
/// which makes its folder before it compares the hash.
[[nodiscard]] CallResult<void> restoreEtcd(
    GuestPark &park, TalosMachine &machine, bool skipsHashCheck);

} // namespace castello::lab
