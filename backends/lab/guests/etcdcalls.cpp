// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/etcdcalls.h"

#include "backends/lab/guests/guestpark.h"
#include "backends/lab/guests/machinecalls.h"

#include <QCryptographicHash>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// The cluster of a machine whose etcd answers.
CallResult<EtcdCluster *> workingEtcd(const TalosMachine &machine, const QString &what)
{
    if (!machine.isControlPlane()) {
        return std::unexpected(CallError {
            CallCode::Unimplemented, u"%1 is only available on control plane nodes"_s.arg(what)});
    }
    if (!machine.isEtcdHealthy()) {
        const bool isUp
            = machine.stage() == TalosMachine::Stage::Running && machine.session().etcd.isOn();
        return std::unexpected(CallError {
            CallCode::Unavailable, isUp ? u"etcdserver: no leader"_s : u"etcd is not running"_s});
    }
    return &machine.disk().cluster->etcd;
}

constexpr qsizetype kHashBytes = 32;

QByteArray hashOf(QByteArrayView database)
{
    return QCryptographicHash::hash(database, QCryptographicHash::Sha256);
}

CallResult<void> removeMember(EtcdCluster &etcd, quint64 id)
{
    if (!etcd.find(id)) {
        return std::unexpected(CallError {CallCode::NotFound, u"etcdserver: member not found"_s});
    }
    if (!etcd.canRemove(id)) {
        return std::unexpected(CallError {CallCode::FailedPrecondition,
            u"etcdserver: re-configuration failed due to not enough started members"_s});
    }
    etcd.remove(id);
    return {};
}

} // namespace

CallResult<QList<EtcdMember>> etcdMembers(const TalosMachine &machine, bool isLocal)
{
    if (machine.isControlPlane() && machine.stage() == TalosMachine::Stage::Running
        && !machine.session().kubelet.isOn() && !machine.session().etcd.isOn()) {
        return std::unexpected(CallError {CallCode::Unknown,
            u"error building etcd client TLS config: open /system/secrets/etcd/admin.crt: no such "
            u"file or directory"_s});
    }
    if (!isLocal && machine.isEtcdHealthy() && !machine.disk().cluster->isServing) {
        return std::unexpected(CallError {CallCode::Unavailable, u"context deadline exceeded"_s});
    }
    return workingEtcd(machine, u"member list"_s).transform([](const EtcdCluster *etcd) {
        return etcd->members();
    });
}

// Source: Talos v1.13 pkg/archiver/walker.go; /var comes with the volume EPHEMERAL, etcd's folder
// with its service.
CallResult<QStringList> listFolder(const TalosMachine &machine, const QString &path)
{
    const bool isMounted
        = machine.stage() == TalosMachine::Stage::Running && machine.session().cri.isOn();
    if (isMounted && path == u"/var/lib/kubelet/pki") {
        QStringList names {u"."_s, u"kubelet.crt"_s, u"kubelet.key"_s};
        if (machine.disk().hasKubeletCertificate) {
            names.append(u"kubelet-client-current.pem"_s);
        }
        return names;
    }
    if (!isMounted || !machine.isControlPlane() || path != u"/var/lib/etcd") {
        return std::unexpected(
            CallError {CallCode::Unknown, u"lstat %1: no such file or directory"_s.arg(path)});
    }
    return machine.disk().hasEtcdData ? QStringList {u"."_s, u"member"_s} : QStringList {u"."_s};
}

CallResult<std::optional<quint64>> forfeitLeadership(TalosMachine &machine)
{
    const auto etcd = workingEtcd(machine, u"etcd forfeit leadership"_s);
    if (!etcd) {
        return std::unexpected(etcd.error());
    }
    const quint64 own = machine.disk().etcdMember;
    if ((*etcd)->leader() != own) {
        return std::nullopt;
    }
    const auto next = (*etcd)->forfeit(own);
    if (!next) {
        return std::unexpected(CallError {
            CallCode::FailedPrecondition, u"cannot forfeit leadership, only one member"_s});
    }
    return next;
}

CallResult<void> leaveEtcd(TalosMachine &machine)
{
    const auto etcd = workingEtcd(machine, u"etcd leave"_s);
    if (!etcd) {
        return std::unexpected(etcd.error());
    }
    if (auto removed = removeMember(**etcd, machine.disk().etcdMember); !removed) {
        return removed;
    }
    machine.disk().hasEtcdData = false;
    machine.disk().etcdMember = 0;
    machine.session().isEtcdStopped = true;
    return {};
}

CallResult<void> removeEtcdMember(TalosMachine &machine, quint64 id)
{
    const auto etcd = workingEtcd(machine, u"etcd remove member"_s);
    if (!etcd) {
        return std::unexpected(etcd.error());
    }
    return removeMember(**etcd, id);
}

CallResult<QByteArray> snapshotEtcd(GuestPark &park, const TalosMachine &machine)
{
    const auto etcd = workingEtcd(machine, u"etcd snapshot"_s);
    if (!etcd) {
        return std::unexpected(etcd.error());
    }
    const QByteArray database = park.snapshots.keep(*machine.disk().cluster);
    return database + hashOf(database);
}

CallResult<QByteArray> etcdDatabase(GuestPark &park, const TalosMachine &machine)
{
    if (!machine.disk().cluster) {
        return std::unexpected(CallError {
            CallCode::Unknown, u"lstat /var/lib/etcd/member/snap/db: no such file or directory"_s});
    }
    return park.snapshots.keep(*machine.disk().cluster);
}

CallResult<MemberStatus> etcdStatus(const TalosMachine &machine)
{
    if (!machine.disk().cluster || machine.stage() != TalosMachine::Stage::Running
        || !machine.session().etcd.isOn()) {
        return std::unexpected(CallError {CallCode::Unavailable, u"etcd is not running"_s});
    }
    const TalosCluster &cluster = *machine.disk().cluster;
    return MemberStatus {
        cluster.kubernetes.resourceVersion(), cluster.etcd.hasQuorum() ? cluster.etcd.leader() : 0};
}

CallResult<void> uploadEtcd(TalosMachine &machine, const QByteArray &snapshot)
{
    if (machine.stage() != TalosMachine::Stage::Running || !machine.session().cri.isOn()) {
        return std::unexpected(CallError {
            CallCode::FailedPrecondition, u"etcd service is not ready for recovery yet"_s});
    }
    if (!machine.isControlPlane()) {
        return std::unexpected(CallError {
            CallCode::Unimplemented, u"etcd recover is only available on control plane nodes"_s});
    }
    machine.disk().uploadedEtcd = snapshot;
    return {};
}

CallResult<void> restoreEtcd(GuestPark &park, TalosMachine &machine, bool skipsHashCheck)
{
    if (auto may = mayBootstrap(machine); !may) {
        return may;
    }
    const QByteArray snapshot = machine.disk().uploadedEtcd;
    const bool hasHash = snapshot.size() % 512 == kHashBytes;
    const QByteArray database = hasHash ? snapshot.chopped(kHashBytes) : snapshot;
    const bool isRight = skipsHashCheck || (hasHash && snapshot.endsWith(hashOf(database)));
    const TalosCluster *before = park.snapshots.find(database);
    machine.session().isEtcdStopped = !before || !isRight;
    if (machine.session().isEtcdStopped) {
        machine.disk().hasEtcdData = !snapshot.isEmpty();
        return {};
    }
    park.bootstrap(machine);
    machine.disk().uploadedEtcd.clear();
    TalosCluster restored = *before;
    restored.identity = machine.disk().cluster->identity;
    restored.etcd = machine.disk().cluster->etcd;
    restored.isServing = false;
    restored.vipHolder = 0;
    *machine.disk().cluster = restored;
    return {};
}

} // namespace castello::lab
