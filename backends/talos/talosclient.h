// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/talos/machineapi.h"
#include "backends/talos/talosaccess.h"

#include <memory>

namespace castello {

/// Talks to one Talos machine over gRPC, directly (never through another one).
///
/// Each call opens its own connection, so that a machine that restarts or changes from maintenance
/// to running between two calls needs no care. A value: copies share what they know, and calls do
/// not need the client to live on.
class TalosClient : public MachineApi
{
public:
    TalosClient(SocketAddress endpoint,
        TalosEntry entry,
        std::shared_ptr<const AddressMap> addresses,
        TalosPatience patience = {});

    [[nodiscard]] const SocketAddress &endpoint() const { return m_connection->endpoint; }

    [[nodiscard]] Async<TalosVersion> version(std::stop_token stop) const override;
    [[nodiscard]] Async<TalosStage> stage(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<Trouble>> troubles(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<TalosService>> services(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<TalosContainer>> containers(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<TalosResource>> resources(
        TalosResourceType type, std::stop_token stop) const override;
    [[nodiscard]] Async<QStringList> fileNames(QString folder, std::stop_token stop) const override;
    [[nodiscard]] Async<void> log(LogSource source,
        int tail,
        bool follows,
        TakePiece take,
        std::stop_token stop) const override;
    [[nodiscard]] Async<QString> bootId(std::stop_token stop) const override;
    [[nodiscard]] Async<QUuid> systemUuid(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<TalosDisk>> disks(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<TalosLink>> links(std::stop_token stop) const override;
    [[nodiscard]] Async<bool> isTimeSynced(std::stop_token stop) const override;
    [[nodiscard]] Async<bool> isServiceHealthy(
        QString service, std::stop_token stop) const override;
    [[nodiscard]] Async<bool> isVolumeReady(QString volume, std::stop_token stop) const override;
    [[nodiscard]] Async<bool> isVolumeEncrypted(
        QString volume, std::stop_token stop) const override;
    [[nodiscard]] Async<InstalledImage> image(std::stop_token stop) const override;
    [[nodiscard]] Async<AppliedConfig> applyConfiguration(
        Secret config, ApplyTime when, std::stop_token stop) const override;
    [[nodiscard]] Async<BootstrapOutcome> bootstrap(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<EtcdMember>> etcdMembers(std::stop_token stop) const override;
    [[nodiscard]] Async<std::optional<bool>> hasEtcdData(std::stop_token stop) const override;
    [[nodiscard]] Async<void> etcdForfeitLeadership(std::stop_token stop) const override;
    [[nodiscard]] Async<void> etcdLeave(std::stop_token stop) const override;
    [[nodiscard]] Async<void> etcdRemoveMember(quint64 id, std::stop_token stop) const override;
    [[nodiscard]] Async<void> etcdSnapshot(TakePiece take, std::stop_token stop) const override;
    [[nodiscard]] Async<void> etcdDatabase(TakePiece take, std::stop_token stop) const override;
    [[nodiscard]] Async<EtcdStatus> etcdStatus(std::stop_token stop) const override;
    [[nodiscard]] Async<void> uploadEtcd(GivePiece give, std::stop_token stop) const override;
    [[nodiscard]] Async<BootstrapOutcome> restoreEtcd(std::stop_token stop) const override;
    [[nodiscard]] Async<Secret> kubeconfig(std::stop_token stop) const override;
    [[nodiscard]] Async<void> wipeEphemeral(std::stop_token stop) const override;

    [[nodiscard]] Async<void> pullImage(
        QString image, ImageSpace space, std::stop_token stop) const override;
    [[nodiscard]] Async<QString> pullInstaller(QString image, std::stop_token stop) const override;
    [[nodiscard]] Async<InstallerOutcome> install(
        QString pulled, std::stop_token stop) const override;
    [[nodiscard]] Async<void> installAndReboot(QString image, std::stop_token stop) const override;
    [[nodiscard]] Async<void> reboot(std::stop_token stop) const override;
    [[nodiscard]] Async<KubernetesVersions> kubernetesVersions(std::stop_token stop) const override;
    [[nodiscard]] Async<QString> tokenIssuer(std::stop_token stop) const override;
    [[nodiscard]] Async<QList<QJsonObject>> bootstrapManifests(std::stop_token stop) const override;

private:
    std::shared_ptr<const TalosConnection> m_connection;
};

} // namespace castello
