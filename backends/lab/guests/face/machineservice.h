// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/face/talosaccess.h"

namespace castello::lab {

/// machine.MachineService of one machine.
class MachineService final : public ::machine::MachineService::Service
{
public:
    explicit MachineService(TalosAccess &access)
        : m_access(access)
    { }

    using Context = grpc::ServerContext *;
    using Empty = ::common::Empty;

    grpc::Status ApplyConfiguration(Context context,
        const ::machine::ApplyConfigurationRequest *request,
        ::machine::ApplyConfigurationResponse *response) override;
    grpc::Status Bootstrap(Context context,
        const ::machine::BootstrapRequest *request,
        ::machine::BootstrapResponse *response) override;
    grpc::Status Containers(Context context,
        const ::machine::ContainersRequest *request,
        ::machine::ContainersResponse *response) override;
    grpc::Status Copy(Context context,
        const ::machine::CopyRequest *request,
        grpc::ServerWriter<::common::Data> *writer) override;
    grpc::Status Dmesg(Context context,
        const ::machine::DmesgRequest *request,
        grpc::ServerWriter<::common::Data> *writer) override;
    grpc::Status EtcdForfeitLeadership(Context context,
        const ::machine::EtcdForfeitLeadershipRequest *request,
        ::machine::EtcdForfeitLeadershipResponse *response) override;
    grpc::Status EtcdLeaveCluster(Context context,
        const ::machine::EtcdLeaveClusterRequest *request,
        ::machine::EtcdLeaveClusterResponse *response) override;
    grpc::Status EtcdMemberList(Context context,
        const ::machine::EtcdMemberListRequest *request,
        ::machine::EtcdMemberListResponse *response) override;
    grpc::Status EtcdRecover(Context context,
        grpc::ServerReader<::common::Data> *reader,
        ::machine::EtcdRecoverResponse *response) override;
    grpc::Status EtcdRemoveMemberByID(Context context,
        const ::machine::EtcdRemoveMemberByIDRequest *request,
        ::machine::EtcdRemoveMemberByIDResponse *response) override;
    grpc::Status EtcdSnapshot(Context context,
        const ::machine::EtcdSnapshotRequest *request,
        grpc::ServerWriter<::common::Data> *writer) override;
    grpc::Status EtcdStatus(
        Context context, const Empty *request, ::machine::EtcdStatusResponse *response) override;
    grpc::Status Events(Context context,
        const ::machine::EventsRequest *request,
        grpc::ServerWriter<::machine::Event> *writer) override;
    grpc::Status Hostname(
        Context context, const Empty *request, ::machine::HostnameResponse *response) override;
    grpc::Status Kubeconfig(
        Context context, const Empty *request, grpc::ServerWriter<::common::Data> *writer) override;
    grpc::Status Read(Context context,
        const ::machine::ReadRequest *request,
        grpc::ServerWriter<::common::Data> *writer) override;
    grpc::Status List(Context context,
        const ::machine::ListRequest *request,
        grpc::ServerWriter<::machine::FileInfo> *writer) override;
    grpc::Status Logs(Context context,
        const ::machine::LogsRequest *request,
        grpc::ServerWriter<::common::Data> *writer) override;
    grpc::Status Reset(Context context,
        const ::machine::ResetRequest *request,
        ::machine::ResetResponse *response) override;
    grpc::Status ServiceList(
        Context context, const Empty *request, ::machine::ServiceListResponse *response) override;
    grpc::Status Version(
        Context context, const Empty *request, ::machine::VersionResponse *response) override;
    grpc::Status ImagePull(Context context,
        const ::machine::ImagePullRequest *request,
        ::machine::Acknowledgements *response) override;
    grpc::Status Reboot(Context context,
        const ::machine::RebootRequest *request,
        ::machine::Acknowledgements *response) override;
    grpc::Status Upgrade(Context context,
        const ::machine::UpgradeRequest *request,
        ::machine::Acknowledgements *response) override;

private:
    /// Of a machine that goes down meanwhile only the first part arrives.
    grpc::Status stream(Context context,
        MachineMethod method,
        const CallResult<QByteArray> &bytes,
        grpc::ServerWriter<::common::Data> *writer);

    TalosAccess &m_access;
};

} // namespace castello::lab
