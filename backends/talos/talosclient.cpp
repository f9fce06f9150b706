// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/talosclient.h"

#include "backends/talos/configdifference.h"
#include "backends/talos/containers.h"
#include "backends/talos/etcdcalls.h"
#include "backends/talos/etcddata.h"
#include "backends/talos/grpccall.h"
#include "backends/talos/kubeconfigarchive.h"
#include "backends/talos/talosstate.h"
#include "backends/talos/talostroubles.h"
#include "machine.pb.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using common::Data;
using common::Empty;
using Connection = TalosConnectionPointer;

// A direct call has exactly one item in its answer; Talos without one has gone astray.
template <class Reply>
auto onlyItem(const Reply &reply) -> Result<std::decay_t<decltype(reply.messages(0))>>
{
    if (reply.messages().empty()) {
        return failure(ErrorCode::Unexpected, Text::tr("Talos sent an empty response; try again."));
    }
    return reply.messages(0);
}

// Free functions: they hold the connection, and need no client any more.
template <class Reply, class Value, class Request>
Async<Value> call(Connection connection,
    Effect effect,
    std::string method,
    Request request,
    Result<Value> (*read)(const Reply &),
    std::stop_token stop)
{
    CASTELLO_CO_TRY(reply, callUnary<Reply>(connection, method, request, effect, stop));
    co_return read(reply);
}

template <class Reply>
Result<void> nothing(const Reply &)
{
    return {};
}

Result<TalosVersion> toVersion(const machine::VersionResponse &reply)
{
    return onlyItem(reply).transform([](const machine::Version &item) {
        return TalosVersion {QString::fromStdString(item.version().tag()),
            QString::fromStdString(item.platform().name())};
    });
}

Result<AppliedConfig> toAppliedConfig(const machine::ApplyConfigurationResponse &reply)
{
    return onlyItem(reply).transform([](const machine::ApplyConfiguration &item) {
        const int mode = int(item.mode());
        const bool isKnown = mode >= 0 && mode < int(AppliedConfig::Mode::Unknown);
        const ConfigDifference difference
            = readConfigDifference(QString::fromStdString(item.mode_details()));
        QStringList warnings;
        std::ranges::transform(
            item.warnings(), std::back_inserter(warnings), QString::fromStdString);
        return AppliedConfig {isKnown ? AppliedConfig::Mode(mode) : AppliedConfig::Mode::Unknown,
            warnings,
            difference.isNone,
            difference.keys};
    });
}

Result<QList<EtcdMember>> toMembers(const machine::EtcdMemberListResponse &reply)
{
    return onlyItem(reply).transform([](const machine::EtcdMembers &item) {
        QList<EtcdMember> members;
        for (const machine::EtcdMember &member : item.members()) {
            members.append(
                {member.id(), QString::fromStdString(member.hostname()), member.is_learner()});
        }
        return members;
    });
}

Result<EtcdStatus> toEtcdStatus(const machine::EtcdStatusResponse &reply)
{
    return onlyItem(reply).transform([](const machine::EtcdStatus &item) {
        return EtcdStatus {
            item.member_status().raft_applied_index(), item.member_status().leader() != 0};
    });
}

Result<QList<TalosContainer>> toContainers(const machine::ContainersResponse &reply)
{
    return onlyItem(reply).transform([](const machine::Container &item) {
        QList<TalosContainer> containers;
        for (const machine::ContainerInfo &info : item.containers()) {
            containers.append(toTalosContainer(
                QString::fromStdString(info.id()), QString::fromStdString(info.status())));
        }
        return containers;
    });
}

Async<QStringList> listFileNames(Connection connection, QString folder, std::stop_token stop)
{
    machine::ListRequest request;
    request.set_root(folder.toStdString());
    CASTELLO_CO_TRY(files,
        callStream<machine::FileInfo>(connection, "/machine.MachineService/List", request, stop));
    QStringList names;
    for (const machine::FileInfo &file : files) {
        names.append(QString::fromStdString(file.relative_name()));
    }
    co_return names;
}

Async<BootstrapOutcome> bootstrapOnce(
    Connection connection, machine::BootstrapRequest request, std::stop_token stop)
{
    auto reply = co_await callUnary<machine::BootstrapResponse>(
        connection, "/machine.MachineService/Bootstrap", request, Effect::Changes, stop);
    if (reply) {
        co_return BootstrapOutcome::Started;
    }
    if (reply.error().status == GrpcStatus::AlreadyExists) {
        co_return BootstrapOutcome::AlreadyDone;
    }
    co_return std::unexpected(std::move(reply).error());
}

Async<QString> readBootId(Connection connection, std::stop_token stop)
{
    machine::ReadRequest request;
    request.set_path("/proc/sys/kernel/random/boot_id");
    CASTELLO_CO_TRY(
        pieces, callStream<Data>(connection, "/machine.MachineService/Read", request, stop));
    QByteArray id;
    for (const Data &piece : pieces) {
        id += QByteArrayView(piece.bytes());
    }
    co_return QString::fromLatin1(id.trimmed());
}

Async<Secret> fetchKubeconfig(Connection connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(
        pieces, callStream<Data>(connection, "/machine.MachineService/Kubeconfig", Empty(), stop));
    QByteArray archive;
    for (const Data &piece : pieces) {
        archive += QByteArrayView(piece.bytes());
    }
    auto kubeconfig = readKubeconfigArchive(archive);
    wipe(archive);
    co_return kubeconfig;
}

// A folder that is not there yet is an error of the call, of which nothing follows.
Async<std::optional<bool>> hasFiles(Connection connection, QString folder, std::stop_token stop)
{
    machine::ListRequest request;
    request.set_root(folder.toStdString());
    const auto files = co_await callStream<machine::FileInfo>(
        connection, "/machine.MachineService/List", request, stop);
    if (!files && files.error().error.code == ErrorCode::Unexpected) {
        co_return std::nullopt;
    }
    if (!files) {
        co_return std::unexpected(files.error().error);
    }
    const auto isRead = [](const machine::FileInfo &file) { return file.error().empty(); };
    if (files->isEmpty() || !std::ranges::all_of(*files, isRead)) {
        co_return std::nullopt;
    }
    co_return files->size() > 1; // the first is the folder itself
}

Async<std::optional<bool>> askForEtcdData(Connection connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(reply,
        callUnary<machine::ServiceListResponse>(
            connection, "/machine.MachineService/ServiceList", Empty(), Effect::Reads, stop));
    const auto list = onlyItem(reply);
    if (!list) {
        co_return std::unexpected(list.error());
    }
    const auto &services = list->services();
    const auto etcd = std::ranges::find(services, "etcd", &machine::ServiceInfo::id);
    const QString state
        = etcd == services.cend() ? QString() : QString::fromStdString(etcd->state());
    CASTELLO_CO_TRY(files, hasFiles(connection, kEtcdDataFolder, stop));
    co_return castello::hasEtcdData(state, files);
}

} // namespace

TalosClient::TalosClient(SocketAddress endpoint,
    TalosEntry entry,
    std::shared_ptr<const AddressMap> addresses,
    TalosPatience patience)
    : m_connection(std::make_shared<const TalosConnection>(
          std::move(endpoint), std::move(entry), std::move(addresses), patience))
{ }

Async<TalosVersion> TalosClient::version(std::stop_token stop) const
{
    return call(
        m_connection, Effect::Reads, "/machine.MachineService/Version", Empty(), toVersion, stop);
}

Async<TalosStage> TalosClient::stage(std::stop_token stop) const
{
    return inspectStage(m_connection, stop);
}

Async<QList<Trouble>> TalosClient::troubles(std::stop_token stop) const
{
    return findTroubles(std::make_shared<const TalosClient>(*this), std::move(stop));
}

Async<QList<TalosContainer>> TalosClient::containers(std::stop_token stop) const
{
    machine::ContainersRequest request;
    request.set_namespace_("k8s.io");
    request.set_driver(1);
    return call(m_connection,
        Effect::Reads,
        "/machine.MachineService/Containers",
        request,
        toContainers,
        stop);
}

Async<QList<TalosResource>> TalosClient::resources(
    TalosResourceType type, std::stop_token stop) const
{
    return inspectAll(m_connection, type, std::move(stop));
}

Async<QStringList> TalosClient::fileNames(QString folder, std::stop_token stop) const
{
    return listFileNames(m_connection, std::move(folder), std::move(stop));
}

Async<QList<TalosService>> TalosClient::services(std::stop_token stop) const
{
    return askForServices(m_connection, std::move(stop));
}

Async<void> TalosClient::log(
    LogSource source, int tail, bool follows, TakePiece take, std::stop_token stop) const
{
    return streamLog(
        m_connection, std::move(source), tail, follows, std::move(take), std::move(stop));
}

Async<QString> TalosClient::bootId(std::stop_token stop) const
{
    return readBootId(m_connection, stop);
}

Async<QUuid> TalosClient::systemUuid(std::stop_token stop) const
{
    return inspectUuid(m_connection, stop);
}

Async<QList<TalosDisk>> TalosClient::disks(std::stop_token stop) const
{
    return inspectDisks(m_connection, stop);
}

Async<QList<TalosLink>> TalosClient::links(std::stop_token stop) const
{
    return inspectLinks(m_connection, stop);
}

Async<bool> TalosClient::isTimeSynced(std::stop_token stop) const
{
    return inspectTime(m_connection, stop);
}

Async<bool> TalosClient::isServiceHealthy(QString service, std::stop_token stop) const
{
    return inspectService(m_connection, service, stop);
}

Async<bool> TalosClient::isVolumeReady(QString volume, std::stop_token stop) const
{
    return inspectVolume(m_connection, volume, stop);
}

Async<bool> TalosClient::isVolumeEncrypted(QString volume, std::stop_token stop) const
{
    return inspectEncryption(m_connection, volume, stop);
}

Async<InstalledImage> TalosClient::image(std::stop_token stop) const
{
    return inspectImage(m_connection, stop);
}

Async<AppliedConfig> TalosClient::applyConfiguration(
    Secret config, ApplyTime when, std::stop_token stop) const
{
    using Mode = machine::ApplyConfigurationRequest;
    machine::ApplyConfigurationRequest request;
    request.set_data(config.reveal().data(), std::size_t(config.reveal().size()));
    // 0, the default, is REBOOT, which a running machine of v1.14 refuses.
    request.set_mode(when == ApplyTime::NextStart ? Mode::STAGED
            : when == ApplyTime::Never            ? Mode::TRY
                                                  : Mode::AUTO);
    request.set_dry_run(isDryRun(when));
    return withRestartAsAnswer(call(m_connection,
        isDryRun(when) ? Effect::Reads : Effect::Changes,
        "/machine.MachineService/ApplyConfiguration",
        request,
        toAppliedConfig,
        stop));
}

Async<BootstrapOutcome> TalosClient::bootstrap(std::stop_token stop) const
{
    return bootstrapOnce(m_connection, {}, stop);
}

Async<QList<EtcdMember>> TalosClient::etcdMembers(std::stop_token stop) const
{
    machine::EtcdMemberListRequest request;
    // Otherwise Talos dials the control planes that it knows. Without discovery and without an API
    // server it knows only the VIP, and the call hangs.
    request.set_query_local(true);
    return call(m_connection,
        Effect::Reads,
        "/machine.MachineService/EtcdMemberList",
        request,
        toMembers,
        stop);
}

Async<std::optional<bool>> TalosClient::hasEtcdData(std::stop_token stop) const
{
    return askForEtcdData(m_connection, stop);
}

Async<void> TalosClient::etcdForfeitLeadership(std::stop_token stop) const
{
    return call(m_connection,
        Effect::Changes,
        "/machine.MachineService/EtcdForfeitLeadership",
        machine::EtcdForfeitLeadershipRequest(),
        nothing<machine::EtcdForfeitLeadershipResponse>,
        stop);
}

Async<void> TalosClient::etcdLeave(std::stop_token stop) const
{
    return call(m_connection,
        Effect::Changes,
        "/machine.MachineService/EtcdLeaveCluster",
        machine::EtcdLeaveClusterRequest(),
        nothing<machine::EtcdLeaveClusterResponse>,
        stop);
}

Async<void> TalosClient::etcdRemoveMember(quint64 id, std::stop_token stop) const
{
    machine::EtcdRemoveMemberByIDRequest request;
    request.set_member_id(id);
    return call(m_connection,
        Effect::Changes,
        "/machine.MachineService/EtcdRemoveMemberByID",
        request,
        nothing<machine::EtcdRemoveMemberByIDResponse>,
        stop);
}

Async<void> TalosClient::etcdSnapshot(TakePiece take, std::stop_token stop) const
{
    return fetchEtcdSnapshot(m_connection, std::move(take), stop);
}

Async<void> TalosClient::etcdDatabase(TakePiece take, std::stop_token stop) const
{
    return fetchEtcdDatabase(m_connection, std::move(take), stop);
}

Async<EtcdStatus> TalosClient::etcdStatus(std::stop_token stop) const
{
    return call(m_connection,
        Effect::Reads,
        "/machine.MachineService/EtcdStatus",
        Empty(),
        toEtcdStatus,
        stop);
}

Async<void> TalosClient::uploadEtcd(GivePiece give, std::stop_token stop) const
{
    return sendEtcdSnapshot(m_connection, std::move(give), stop);
}

Async<BootstrapOutcome> TalosClient::restoreEtcd(std::stop_token stop) const
{
    machine::BootstrapRequest request;
    request.set_recover_etcd(true);
    return bootstrapOnce(m_connection, request, stop);
}

Async<Secret> TalosClient::kubeconfig(std::stop_token stop) const
{
    return fetchKubeconfig(m_connection, stop);
}

Async<void> TalosClient::wipeEphemeral(std::stop_token stop) const
{
    machine::ResetRequest request;
    machine::ResetPartitionSpec &ephemeral = *request.add_system_partitions_to_wipe();
    ephemeral.set_label("EPHEMERAL");
    ephemeral.set_wipe(true);
    request.set_reboot(true);
    request.set_mode(machine::ResetRequest::SYSTEM_DISK);
    return call(m_connection,
        Effect::Changes,
        "/machine.MachineService/Reset",
        request,
        nothing<machine::ResetResponse>,
        stop);
}

} // namespace castello
