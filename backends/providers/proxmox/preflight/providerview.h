// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

/// What one provider told about itself; what it would not tell is left out.
struct ProviderView
{
    QString token; ///< USER@REALM!ID
    ProxmoxRelease release;
    std::chrono::seconds clockAhead {0}; ///< the server's clock before ours
    ProxmoxPermissions permissions;
    QList<ProxmoxHost> hosts;
    QMap<QString, Error> troubles; ///< hosts that could not be asked
    QMap<QString, QList<ProxmoxStorage>> storages; ///< by host
    QMap<QString, QStringList> bridges; ///< by host; vnets, too
    QMap<QString, QList<IpAddress>> addresses; ///< by host
    QMap<QString, QString> vnets; ///< name → zone, of those that the token may audit
    QMap<QString, QStringList> processorFlags; ///< by host
    QList<SeenTemplate> templates; ///< that the castle can mean; of a provider that names one
    bool hasPool = true;
    TagPolicy tags;
    QMap<QString, QMap<QString, DeviceMapping>>
        mappings; ///< by host; only where machines need devices
    QList<ObservedVm> runningVms; ///< on those hosts

    /// What the release can do; of one that Castello cannot use, what the newest can.
    [[nodiscard]] ProxmoxCapabilities capabilities() const
    {
        return ProxmoxCapabilities::of(release).value_or(ProxmoxCapabilities());
    }
};

/// Whether a provider can take these machines: release, clock, rights, pool, hosts and what they
/// have to spare, storages and their content, bridges, templates. Pure; errors stand in the way,
/// warnings do not. `machines` are those that are to be created at this provider.
[[nodiscard]] QList<Diagnostic> judgeProvider(const Castle &castle,
    const QString &provider,
    const QList<Machine> &machines,
    const ProviderView &view);

/// The same for one that no machine lives on yet, as it is to be written into the castle: whether
/// these hosts could take machines.
[[nodiscard]] QList<Diagnostic> judgeProvider(const QString &key,
    const ProxmoxSettings &provider,
    const QStringList &hosts,
    const ProviderView &view);

/// What the castle's own machines ask beyond that: their tags, custom CPU models. The first one
/// includes it.
[[nodiscard]] QList<Diagnostic> judgeMachineRights(
    const Castle &castle, const QString &provider, const ProviderView &view);

/// Whether existing VMs can run as these machines on their hosts. The machines have only the memory
/// and the disks that the host must provide in addition.
[[nodiscard]] QList<Diagnostic> judgeExistingVms(const Castle &castle,
    const QString &provider,
    const QList<Machine> &machines,
    const ProviderView &view,
    bool areMigrated);

} // namespace castello
