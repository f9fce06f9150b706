// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/machineservice.h"

#include "backends/archive/targz.h"
#include "backends/lab/guests/etcdcalls.h"
#include "backends/lab/guests/face/kubeconfigarchive.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace wire = ::machine;

namespace {

ResetOrder toOrder(const wire::ResetRequest &request)
{
    ResetOrder order;
    order.reboots = request.reboot();
    order.wipesEverything = request.system_partitions_to_wipe().empty();
    order.wipesState = order.wipesEphemeral = order.wipesEverything;
    for (const wire::ResetPartitionSpec &partition : request.system_partitions_to_wipe()) {
        order.wipesState = order.wipesState || (partition.wipe() && partition.label() == "STATE");
        order.wipesEphemeral
            = order.wipesEphemeral || (partition.wipe() && partition.label() == "EPHEMERAL");
    }
    return order;
}

void fillMember(wire::EtcdMember &to, const EtcdMember &member)
{
    const std::string address = member.address.toString().toStdString();
    to.set_id(member.id);
    to.set_hostname(member.hostname.toStdString());
    to.add_peer_urls("https://" + address + ":2380");
    to.add_client_urls("https://" + address + ":2379");
    to.set_is_learner(member.isLearner);
}

/// Source: Talos v1.14 pkg/chunker/stream.
constexpr qsizetype kChunk = 1024;
constexpr qsizetype kChunksBetweenLooks = 256;

} // namespace

grpc::Status MachineService::stream(Context context,
    MachineMethod method,
    const CallResult<QByteArray> &bytes,
    grpc::ServerWriter<::common::Data> *writer)
{
    if (!bytes) {
        return toStatus(bytes.error());
    }
    ::common::Data data;
    for (qsizetype at = 0; at < bytes->size(); at += kChunk) {
        if (at % (kChunksBetweenLooks * kChunk) == 0 && at > 0) {
            const auto isThere = m_access.call(*context,
                method,
                [](GuestPark &, const TalosMachine &) { return CallResult<void>(); });
            if (!isThere) {
                return toStatus(isThere.error());
            }
        }
        data.set_bytes(
            bytes->constData() + at, static_cast<size_t>(std::min(kChunk, bytes->size() - at)));
        if (!writer->Write(data)) {
            return grpc::Status::CANCELLED;
        }
    }
    return grpc::Status::OK;
}

grpc::Status MachineService::ApplyConfiguration(Context context,
    const wire::ApplyConfigurationRequest *request,
    wire::ApplyConfigurationResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::ApplyConfiguration, [&](GuestPark &, TalosMachine &machine) {
            return applyConfiguration(machine,
                QByteArray::fromStdString(request->data()),
                static_cast<ApplyMode>(request->mode()),
                request->dry_run());
        });
    return reply(answer, [&](const ApplyOutcome &outcome) {
        auto *message = response->add_messages();
        message->set_mode(static_cast<wire::ApplyConfigurationRequest::Mode>(outcome.mode));
        message->set_mode_details(outcome.details.toStdString());
    });
}

grpc::Status MachineService::Bootstrap(
    Context context, const wire::BootstrapRequest *request, wire::BootstrapResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Bootstrap, [&](GuestPark &park, TalosMachine &machine) {
            return request->recover_etcd()
                ? restoreEtcd(park, machine, request->recover_skip_hash_check())
                : bootstrap(park, machine);
        });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status MachineService::Copy(
    Context context, const wire::CopyRequest *request, grpc::ServerWriter<::common::Data> *writer)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Copy, [&](GuestPark &park, const TalosMachine &machine) {
            return request->root_path() == "/var/lib/etcd/member/snap/db"
                ? etcdDatabase(park, machine)
                : CallResult<QByteArray>(std::unexpected(
                      CallError {CallCode::Unknown, u"lstat: no such file or directory"_s}));
        });
    const auto archive
        = answer.transform([](const QByteArray &database) { return tarGzOf({{"db", database}}); });
    return stream(context, MachineMethod::Copy, archive, writer);
}

grpc::Status MachineService::EtcdForfeitLeadership(Context context,
    const wire::EtcdForfeitLeadershipRequest *,
    wire::EtcdForfeitLeadershipResponse *response)
{
    const auto answer = m_access.call(*context,
        MachineMethod::EtcdForfeitLeadership,
        [](GuestPark &, TalosMachine &machine) { return forfeitLeadership(machine); });
    return reply(answer, [&](const std::optional<quint64> &leader) {
        auto *message = response->add_messages();
        if (leader) {
            message->set_member(QByteArray::number(*leader, 16).toStdString());
        }
    });
}

grpc::Status MachineService::EtcdLeaveCluster(Context context,
    const wire::EtcdLeaveClusterRequest *,
    wire::EtcdLeaveClusterResponse *response)
{
    const auto answer = m_access.call(*context,
        MachineMethod::EtcdLeaveCluster,
        [](GuestPark &, TalosMachine &machine) { return leaveEtcd(machine); });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status MachineService::EtcdMemberList(Context context,
    const wire::EtcdMemberListRequest *request,
    wire::EtcdMemberListResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::EtcdMemberList, [request](GuestPark &, TalosMachine &machine) {
            return etcdMembers(machine, request->query_local());
        });
    return reply(answer, [&](const QList<EtcdMember> &members) {
        auto *message = response->add_messages();
        for (const EtcdMember &member : members) {
            message->add_legacy_members(member.hostname.toStdString());
            fillMember(*message->add_members(), member);
        }
    });
}

grpc::Status MachineService::EtcdRecover(Context context,
    grpc::ServerReader<::common::Data> *reader,
    wire::EtcdRecoverResponse *response)
{
    const auto take = [&](const QByteArray &snapshot) {
        return m_access.call(*context,
            MachineMethod::EtcdRecover,
            [&](GuestPark &, TalosMachine &machine) { return uploadEtcd(machine, snapshot); });
    };
    const auto isReady = take({}); // asked before anything is read
    if (!isReady) {
        return toStatus(isReady.error());
    }
    QByteArray snapshot;
    ::common::Data piece;
    while (reader->Read(&piece)) {
        snapshot += QByteArrayView(piece.bytes().data(), qsizetype(piece.bytes().size()));
    }
    return reply(take(snapshot), [&] { response->add_messages(); });
}

grpc::Status MachineService::EtcdRemoveMemberByID(Context context,
    const wire::EtcdRemoveMemberByIDRequest *request,
    wire::EtcdRemoveMemberByIDResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::EtcdRemoveMember, [&](GuestPark &, TalosMachine &machine) {
            return removeEtcdMember(machine, request->member_id());
        });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status MachineService::EtcdSnapshot(
    Context context, const wire::EtcdSnapshotRequest *, grpc::ServerWriter<::common::Data> *writer)
{
    const auto answer = m_access.call(*context,
        MachineMethod::EtcdSnapshot,
        [](GuestPark &park, const TalosMachine &machine) { return snapshotEtcd(park, machine); });
    return stream(context, MachineMethod::EtcdSnapshot, answer, writer);
}

grpc::Status MachineService::EtcdStatus(
    Context context, const Empty *, wire::EtcdStatusResponse *response)
{
    const auto answer = m_access.call(*context,
        MachineMethod::EtcdStatus,
        [](GuestPark &, const TalosMachine &machine) { return etcdStatus(machine); });
    return reply(answer, [&](const MemberStatus &status) {
        auto *member = response->add_messages()->mutable_member_status();
        member->set_raft_applied_index(status.index);
        member->set_leader(status.leader);
    });
}

grpc::Status MachineService::Hostname(
    Context context, const Empty *, wire::HostnameResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Hostname, [](GuestPark &, const TalosMachine &machine) {
            return CallResult<QString>(machine.hostname());
        });
    return reply(answer, [&](const QString &hostname) {
        response->add_messages()->set_hostname(hostname.toStdString());
    });
}

grpc::Status MachineService::Kubeconfig(
    Context context, const Empty *, grpc::ServerWriter<::common::Data> *writer)
{
    const auto answer = m_access.call(*context,
        MachineMethod::Kubeconfig,
        [](GuestPark &, const TalosMachine &machine) { return kubeconfigArchive(machine); });
    return stream(context,
        MachineMethod::Kubeconfig,
        answer.transform([](const Secret &archive) { return archive.reveal().toByteArray(); }),
        writer);
}

grpc::Status MachineService::Read(
    Context context, const wire::ReadRequest *request, grpc::ServerWriter<::common::Data> *writer)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Read, [&](GuestPark &, const TalosMachine &machine) {
            return readFile(machine, QString::fromStdString(request->path()));
        });
    return stream(context, MachineMethod::Read, answer, writer);
}

grpc::Status MachineService::List(
    Context context, const wire::ListRequest *request, grpc::ServerWriter<wire::FileInfo> *writer)
{
    const QString root = QString::fromStdString(request->root());
    const auto answer = m_access.call(*context,
        MachineMethod::List,
        [&root](GuestPark &, const TalosMachine &machine) { return listFolder(machine, root); });
    return reply(answer, [&](const QStringList &names) {
        for (const QString &name : names) {
            wire::FileInfo file;
            file.set_name((name == u"." ? root : root + u'/' + name).toStdString());
            file.set_relative_name(name.toStdString());
            writer->Write(file);
        }
    });
}

grpc::Status MachineService::Reset(
    Context context, const wire::ResetRequest *request, wire::ResetResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Reset, [&](GuestPark &park, TalosMachine &machine) {
            return reset(park, machine, request->graceful(), toOrder(*request));
        });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status MachineService::Version(
    Context context, const Empty *, wire::VersionResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Version, [](GuestPark &, const TalosMachine &machine) {
            return CallResult<TalosImage>(machine.image());
        });
    return reply(answer, [&](const TalosImage &image) {
        auto *message = response->add_messages();
        message->mutable_version()->set_tag(image.version.toStdString());
        message->mutable_version()->set_os("linux");
        message->mutable_version()->set_arch("amd64");
        message->mutable_platform()->set_name(image.platform.toStdString());
        message->mutable_platform()->set_mode("cloud");
    });
}

} // namespace castello::lab
