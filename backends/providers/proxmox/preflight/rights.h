// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/providerview.h"

namespace castello {

/// Privileges that a token must have at one path.
struct RequiredRight
{
    QString path; ///< `/pool/tazlab`
    QStringList privileges;
    /// What our commands call a role with them: `CastelloVm`. One name, one set of privileges: the
    /// commands for one castle must not take anything from another's token.
    QString role;
    friend bool operator==(const RequiredRight &, const RequiredRight &) = default;
};

/// Vnet of the software-defined network → its zone. Empty: not told, which is so where the token
/// may use the vnet and no more.
using VnetZones = QMap<QString, QString>;

/// The zones of the vnets that a provider told of; all other bridges are of the zone
/// `localnetwork`. Source: pve-network, PVE::Network::SDN get_local_vnets: a host lists a vnet
/// to those who may use or audit it, its zone is told to auditors only.
[[nodiscard]] VnetZones vnetZones(const ProviderView &view);

/// Everything that deploying and destroying a castle asks of a provider, and nothing else: with one
/// of these less, a call fails. What a template asks for is rightsOnTemplate's. Precondition: the
/// castle validates. Source: the permissions of each call that ProxmoxClient makes,
/// qemu-server 9.2, pve-storage 9.1, pve-manager 9.2.
[[nodiscard]] QList<RequiredRight> requiredRights(const Castle &castle,
    const QString &provider,
    const ProxmoxCapabilities &server = {},
    const VnetZones &zones = {});

/// The same for a provider that is yet to be used: for machines on these hosts.
[[nodiscard]] QList<RequiredRight> requiredRights(const ProxmoxSettings &provider,
    const QStringList &hosts,
    const ProxmoxCapabilities &server = {},
    const VnetZones &zones = {});

/// Whether a host fetches images for this token.
[[nodiscard]] bool mayFetch(
    const ProxmoxPermissions &permissions, const QString &host, const ProxmoxCapabilities &server);

/// What devices, the groups' own storages and `cpuType: custom-…` ask for; where the release is not
/// known, what any of them asks.
[[nodiscard]] QList<RequiredRight> rightsOfMachines(const Castle &castle,
    const QString &provider,
    const std::optional<ProxmoxCapabilities> &server);

/// What machines on these bridges and vnets ask for.
[[nodiscard]] QList<RequiredRight> rightsOnBridges(QStringList bridges, const VnetZones &zones);

/// What cloning a template asks for besides, once it is known which; the first is on the template.
[[nodiscard]] QList<RequiredRight> rightsOnTemplate(
    const SeenTemplate &seen, bool isLinked, const VnetZones &zones = {});

/// Of these, what the token does not have.
[[nodiscard]] QList<RequiredRight> missingRights(
    const QList<RequiredRight> &required, const ProxmoxPermissions &permissions);

/// What bpg's provider for OpenTofu asks for besides: it sets tags before a VM is in its pool,
/// and deletes the image. It must not ask guest agents: for an imported VM it would wait 15 minutes
/// for a silent one, and only a refusal ends that wait. Source: qemu-server 9.2 PVE::API2::Qemu
/// create_vm; pve-storage 9.1 PVE::API2::Storage::Content delete.
[[nodiscard]] QList<RequiredRight> rightsOfTofu(const ProxmoxSettings &provider);

/// Asked for only when a VM is migrated. Source: qemu-server 9.2 PVE::API2::Qemu migrate_vm.
[[nodiscard]] RequiredRight rightToMigrate(const ProxmoxSettings &provider);

/// To attach or detach `pci/NAME` or `usb/NAME`.
[[nodiscard]] RequiredRight rightOnDevice(const QString &device);

} // namespace castello
