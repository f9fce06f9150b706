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
#include "machine.qpb.h"
#include "machine_client.grpc.qpb.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

namespace machine = talosapi::machine;
using talosapi::common::Data;
using talosapi::common::Empty;
using Machine = machine::MachineService::Client;
using Connection = std::shared_ptr<const TalosConnection>;

// A direct call has exactly one item in its answer; Talos without one has gone astray.
template <class Reply>
auto onlyItem(const Reply &reply) -> Result<std::decay_t<decltype(reply.messages().first())>>
{
    if (reply.messages().isEmpty()) {
        return failure(ErrorCode::Unexpected, Text::tr("Talos gave an empty answer; try again."));
    }
    return reply.messages().first();
}

// Free functions: they hold the connection, and need no client any more.
template <class Reply, class Value, class Request>
Async<Value> call(Connection connection,
    Effect effect,
    UnaryMethod<Machine, Request> method,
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
        return TalosVersion {item.version().tag(), item.platform().name()};
    });
}

Result<AppliedConfig> toAppliedConfig(const machine::ApplyConfigurationResponse &reply)
{
    return onlyItem(reply).transform([](const machine::ApplyConfiguration &item) {
        const int mode = int(item.mode());
        const bool isKnown = mode >= 0 && mode < int(AppliedConfig::Mode::Unknown);
        const ConfigDifference difference = readConfigDifference(item.modeDetails());
        return AppliedConfig {isKnown ? AppliedConfig::Mode(mode) : AppliedConfig::Mode::Unknown,
            item.warnings(),
            difference.isNone,
            difference.keys};
    });
}

Result<QList<EtcdMember>> toMembers(const machine::EtcdMemberListResponse &reply)
{
    return onlyItem(reply).transform([](const machine::EtcdMembers &item) {
        QList<EtcdMember> members;
        for (const machine::EtcdMember &member : item.members()) {
            members.append({member.id_proto(), member.hostname(), member.isLearner()});
        }
        return members;
    });
}

Result<EtcdStatus> toEtcdStatus(const machine::EtcdStatusResponse &reply)
{
    return onlyItem(reply).transform([](const machine::EtcdStatus &item) {
        return EtcdStatus {
            item.memberStatus().raftAppliedIndex(), item.memberStatus().leader() != 0};
    });
}

Result<QList<TalosContainer>> toContainers(const machine::ContainersResponse &reply)
{
    return onlyItem(reply).transform([](const machine::Container &item) {
        QList<TalosContainer> containers;
        for (const machine::ContainerInfo &info : item.containers()) {
            containers.append(toTalosContainer(info.id_proto(), info.status()));
        }
        return containers;
    });
}

Async<QStringList> listFileNames(Connection connection, QString folder, std::stop_token stop)
{
    machine::ListRequest request;
    request.setRoot(folder);
    CASTELLO_CO_TRY(
        files, callStream<machine::FileInfo>(connection, &Machine::List, request, stop));
    QStringList names;
    for (const machine::FileInfo &file : files) {
        names.append(file.relativeName());
    }
    co_return names;
}

Async<BootstrapOutcome> bootstrapOnce(
    Connection connection, machine::BootstrapRequest request, std::stop_token stop)
{
    auto reply = co_await callUnary<machine::BootstrapResponse>(
        connection, &Machine::Bootstrap, request, Effect::Changes, stop);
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
    request.setPath(QStringLiteral("/proc/sys/kernel/random/boot_id"));
    CASTELLO_CO_TRY(pieces, callStream<Data>(connection, &Machine::Read, request, stop));
    QByteArray id;
    for (const Data &piece : pieces) {
        id += piece.bytes();
    }
    co_return QString::fromLatin1(id.trimmed());
}

Async<Secret> fetchKubeconfig(Connection connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(pieces, callStream<Data>(connection, &Machine::Kubeconfig, Empty(), stop));
    QByteArray archive;
    for (const Data &piece : pieces) {
        archive += piece.bytes();
    }
    auto kubeconfig = readKubeconfigArchive(archive);
    wipe(archive);
    co_return kubeconfig;
}

// A folder that is not there yet is an error of the call, of which nothing follows.
Async<std::optional<bool>> hasFiles(Connection connection, QString folder, std::stop_token stop)
{
    machine::ListRequest request;
    request.setRoot(folder);
    const auto files
        = co_await callStream<machine::FileInfo>(connection, &Machine::List, request, stop);
    if (!files && files.error().error.code == ErrorCode::Unexpected) {
        co_return std::nullopt;
    }
    if (!files) {
        co_return std::unexpected(files.error().error);
    }
    const auto isRead = [](const machine::FileInfo &file) { return file.error().isEmpty(); };
    if (files->isEmpty() || !std::ranges::all_of(*files, isRead)) {
        co_return std::nullopt;
    }
    co_return files->size() > 1; // the first is the folder itself
}

Async<std::optional<bool>> askForEtcdData(Connection connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(reply,
        callUnary<machine::ServiceListResponse>(
            connection, &Machine::ServiceList, Empty(), Effect::Reads, stop));
    const auto list = onlyItem(reply);
    if (!list) {
        co_return std::unexpected(list.error());
    }
    const auto &services = list->services();
    const auto etcd = std::ranges::find(services, u"etcd"_s, &machine::ServiceInfo::id_proto);
    const QString state = etcd == services.cend() ? QString() : etcd->state();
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
    return call(m_connection, Effect::Reads, &Machine::Version, Empty(), toVersion, stop);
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
    request.setNamespace_(u"k8s.io"_s);
    request.setDriver(1);
    return call(m_connection, Effect::Reads, &Machine::Containers, request, toContainers, stop);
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

Async<bool> TalosClient::hasExtension(QString extension, std::stop_token stop) const
{
    return inspectExtension(m_connection, extension, stop);
}

Async<AppliedConfig> TalosClient::applyConfiguration(
    Secret config, ApplyTime when, std::stop_token stop) const
{
    using Mode = machine::ApplyConfigurationRequest::Mode;
    machine::ApplyConfigurationRequest request;
    request.setData(config.reveal().toByteArray());
    // 0, the default, is REBOOT, which a running machine of v1.14 refuses.
    request.setMode(when == ApplyTime::NextStart ? Mode::STAGED
            : when == ApplyTime::Never           ? Mode::TRY
                                                 : Mode::AUTO);
    request.setDryRun(isDryRun(when));
    return withRestartAsAnswer(call(m_connection,
        isDryRun(when) ? Effect::Reads : Effect::Changes,
        &Machine::ApplyConfiguration,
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
    request.setQueryLocal(true);
    return call(m_connection, Effect::Reads, &Machine::EtcdMemberList, request, toMembers, stop);
}

Async<std::optional<bool>> TalosClient::hasEtcdData(std::stop_token stop) const
{
    return askForEtcdData(m_connection, stop);
}

Async<void> TalosClient::etcdForfeitLeadership(std::stop_token stop) const
{
    return call(m_connection,
        Effect::Changes,
        &Machine::EtcdForfeitLeadership,
        machine::EtcdForfeitLeadershipRequest(),
        nothing<machine::EtcdForfeitLeadershipResponse>,
        stop);
}

Async<void> TalosClient::etcdLeave(std::stop_token stop) const
{
    return call(m_connection,
        Effect::Changes,
        &Machine::EtcdLeaveCluster,
        machine::EtcdLeaveClusterRequest(),
        nothing<machine::EtcdLeaveClusterResponse>,
        stop);
}

Async<void> TalosClient::etcdRemoveMember(quint64 id, std::stop_token stop) const
{
    machine::EtcdRemoveMemberByIDRequest request;
    request.setMemberId(id);
    return call(m_connection,
        Effect::Changes,
        &Machine::EtcdRemoveMemberByID,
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
    return call(m_connection, Effect::Reads, &Machine::EtcdStatus, Empty(), toEtcdStatus, stop);
}

Async<void> TalosClient::uploadEtcd(GivePiece give, std::stop_token stop) const
{
    return sendEtcdSnapshot(m_connection, std::move(give), stop);
}

Async<BootstrapOutcome> TalosClient::restoreEtcd(std::stop_token stop) const
{
    machine::BootstrapRequest request;
    request.setRecoverEtcd(true);
    return bootstrapOnce(m_connection, request, stop);
}

Async<Secret> TalosClient::kubeconfig(std::stop_token stop) const
{
    return fetchKubeconfig(m_connection, stop);
}

Async<void> TalosClient::wipeEphemeral(std::stop_token stop) const
{
    machine::ResetPartitionSpec ephemeral;
    ephemeral.setLabel(QStringLiteral("EPHEMERAL"));
    ephemeral.setWipe(true);
    machine::ResetRequest request;
    request.setReboot(true);
    request.setSystemPartitionsToWipe({ephemeral});
    request.setMode(machine::ResetRequest::WipeMode::SYSTEM_DISK);
    return call(m_connection,
        Effect::Changes,
        &Machine::Reset,
        request,
        nothing<machine::ResetResponse>,
        stop);
}

} // namespace castello
