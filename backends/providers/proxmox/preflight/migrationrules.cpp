// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/migrationrules.h"

#include "backends/providers/proxmox/api/proxmoxclient.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Source: qemu-server 9.2 PVE::QemuMigrate scan_local_volumes.
bool migratesWithSnapshots(const QString &volume, const QList<ProxmoxStorage> &storages)
{
    const auto storage
        = std::ranges::find(storages, volume.section(u':', 0, 0), &ProxmoxStorage::name);
    return volume.endsWith(u".qcow2")
        || (storage != storages.cend()
            && (storage->type == u"zfspool" || storage->type == u"btrfs"));
}

} // namespace

Async<QList<Diagnostic>> checkMigrationOf(
    ProxmoxPointer cluster, ObservedVm vm, QString target, std::stop_token stop)
{
    QList<Diagnostic> findings;
    const auto add = [&](Severity severity, const QString &summary, const QString &remedy) {
        findings.append({severity,
            u"preflight-migration"_s,
            u"providers."_s + cluster->key,
            {},
            summary,
            remedy,
            {}});
    };
    const auto answer
        = co_await cluster->client->migrationPreconditions(vm.host, vmidOf(vm), target, stop);
    if (!answer && answer.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(answer.error());
    }
    if (!answer) {
        add(Severity::Warning,
            Text::tr("Proxmox did not say whether %1 can migrate").arg(vm.name),
            answer.error().message);
        co_return findings;
    }
    QStringList stuck = answer->snapshotVolumes;
    stuck.removeIf([storages = cluster->inventory.storages.value(vm.host.host)](
                       const QString &it) { return migratesWithSnapshots(it, storages); });
    if (!stuck.isEmpty()) {
        add(Severity::Error,
            Text::tr("%1 has snapshots on a storage that cannot migrate them (%2)")
                .arg(vm.name, stuck.join(u", ")),
            Text::tr("delete the snapshots of VM %1 in Proxmox first").arg(vm.id));
    }
    if (!answer->blockingResources.isEmpty()) {
        add(Severity::Error,
            Text::tr("an HA rule keeps %1 apart from %2, which is on %3")
                .arg(vm.name, answer->blockingResources.join(u", "), target),
            Text::tr(
                "choose another host, or change the rule under Datacenter, HA, Affinity Rules"));
    }
    if (!answer->dependentResources.isEmpty()) {
        add(Severity::Warning,
            Text::tr("an HA rule migrates %1 together with %2")
                .arg(answer->dependentResources.join(u", "), vm.name),
            {});
    }
    co_return findings;
}

} // namespace castello
