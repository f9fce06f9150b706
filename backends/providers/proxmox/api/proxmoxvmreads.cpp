// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// How ProxmoxClient reads VMs: one, or every one that may concern us.
#include "backends/providers/proxmox/api/overview.h"
#include "backends/providers/proxmox/api/proxmoxclient.h"
#include "backends/providers/proxmox/api/vmwire.h"
#include "model/base/text.h"

#include <QJsonArray>

#include <algorithm>
#include <vector>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<bool> askWhetherFree(ProxmoxWire wire, int vmid, std::stop_token stop)
{
    const QStringList path {u"cluster"_s, u"nextid"_s};
    const FormParameters query {{u"vmid"_s, QString::number(vmid)}};
    const auto next = co_await wire.read(path, query, std::move(stop));
    if (!next && next.error().code != ErrorCode::Conflict) {
        co_return std::unexpected(next.error());
    }
    co_return next.has_value();
}

Async<std::optional<ObservedVm>> readOneVm(
    ProxmoxWire wire, HostRef host, int vmid, std::stop_token stop)
{
    const QStringList path {u"nodes"_s, host.host, u"qemu"_s, QString::number(vmid)};
    const QStringList configPath = path + QStringList {u"config"_s};
    const QStringList currentPath = path + QStringList {u"status"_s, u"current"_s};
    // The configuration last: whoever acts upon what it says does so right afterwards.
    const auto current = co_await wire.read(currentPath, {}, stop);
    auto config = current;
    if (current) {
        config = co_await wire.read(configPath, {}, stop);
    }
    if (!config) {
        const Error error = config.error();
        if (error.code == ErrorCode::PermissionDenied || error.code == ErrorCode::NotFound) {
            // A token limited to a pool is told the same of a VM that is gone and of one that is
            // not its business.
            CASTELLO_CO_TRY(isFree, askWhetherFree(wire, vmid, stop));
            if (isFree) {
                co_return std::optional<ObservedVm>();
            }
        }
        co_return std::unexpected(
            Error(error).within(Text::tr("VM %1 on %2").arg(vmid).arg(host.toString())));
    }
    ObservedVm vm;
    vm.host = host;
    vm.id = QString::number(vmid);
    readVmConfig(config->toObject(), &vm);
    vm.isRunning = (*current)[u"status"].toString() == u"running"_s;
    vm.proxmox.isUnderHa = isTrue((*current)[u"ha"][u"managed"]);
    vm.hasFailedUnderHa = (*current)[u"ha"][u"state"] == u"error"_s;
    static const QStringList pauses {
        u"paused"_s, u"suspended"_s, u"io-error"_s, u"internal-error"_s};
    vm.isPaused = pauses.contains((*current)[u"qmpstatus"].toString());
    // The config shows pending values as if they were set; the status does not.
    const bool mayHavePending = !vm.proxmox.hotplugsDisks
        || (*current)[u"cpus"].toInt(vm.cores) != vm.cores
        || (*current)[u"maxmem"].toInteger(vm.memory.count << 20) != vm.memory.count << 20;
    if (vm.isRunning && mayHavePending) {
        const FormParameters query {{u"current"_s, u"1"_s}};
        CASTELLO_CO_TRY(inUse, wire.read(configPath, query, stop));
        ObservedVm running;
        readVmConfig(inUse.toObject(), &running);
        vm.proxmox.hasPendingHardware
            = running.cores != vm.cores || running.memory != vm.memory || running.disks != vm.disks;
    }
    co_return std::optional(std::move(vm));
}

/// Shared by the few coroutines that read many VMs.
struct Observation
{
    QList<VmSummary> left;
    QList<ObservedVm> found;
    QMap<HostRef, Error> silentHosts; ///< each is waited for once, not for every VM
    std::optional<Error> error;
};

ObservedVm asListed(const VmSummary &summary)
{
    ObservedVm vm;
    vm.host = summary.host;
    vm.id = QString::number(summary.vmid);
    vm.name = summary.name;
    vm.pool = summary.pool;
    return vm;
}

/// It is there, whatever stands in the way of reading it.
ObservedVm unread(const VmSummary &summary, const Error &error)
{
    ObservedVm vm = asListed(summary);
    vm.tags = summary.tags;
    vm.trouble = error.message;
    vm.isFenced = summary.isFenced;
    return vm;
}

bool isSilence(const Error &error)
{
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::Timeout;
}

Async<void> observeSome(
    ProxmoxWire wire, std::shared_ptr<Observation> observation, std::stop_token stop)
{
    while (!observation->left.isEmpty() && !observation->error) {
        const VmSummary summary = observation->left.takeFirst();
        const auto silent = observation->silentHosts.constFind(summary.host);
        if (silent != observation->silentHosts.cend()) {
            observation->found.append(unread(summary, *silent));
            continue;
        }
        auto vm = co_await readOneVm(wire, summary.host, summary.vmid, stop);
        if (!vm && isSilence(vm.error())) { // one lost answer is no silent host
            vm = co_await readOneVm(wire, summary.host, summary.vmid, stop);
        }
        if (!vm && vm.error().code == ErrorCode::Cancelled) {
            observation->error = std::move(vm).error();
        } else if (!vm) {
            observation->found.append(unread(summary, vm.error()));
            if (isSilence(vm.error())) {
                observation->silentHosts.insert(summary.host, vm.error());
            }
        } else if (*vm) { // else it went meanwhile
            (*vm)->pool = summary.pool;
            (*vm)->listedAs = configurationIn(summary);
            observation->found.append(std::move(**vm));
        }
    }
    co_return {};
}

/// What was known of a VM, when its line gives no reason to read its configuration anew.
std::optional<ObservedVm> stillKnown(const QList<ObservedVm> &known, const VmSummary &summary)
{
    const QString listedAs = configurationIn(summary);
    const auto it = std::ranges::find_if(known, [&](const ObservedVm &seen) {
        QStringList tags = seen.tags;
        tags.sort();
        return vmidOf(seen) == summary.vmid && seen.host == summary.host && seen.trouble.isEmpty()
            && seen.listedAs == listedAs
            && tags == summary.tags; // may have changed between the line and the reading
    });
    if (it == known.end()) {
        return std::nullopt;
    }
    ObservedVm vm = *it;
    if (summary.isPowerKnown) {
        vm.isRunning = summary.isRunning;
    }
    return vm;
}

Async<QList<ObservedVm>> observe(ProxmoxWire wire,
    QList<VmSummary> summaries,
    QString pool,
    QList<VmidRange> ranges,
    QList<ObservedVm> known,
    std::stop_token stop)
{
    const auto observation = std::make_shared<Observation>();
    for (const VmSummary &summary : std::as_const(summaries)) {
        const bool isInRange = std::ranges::any_of(
            ranges, [&summary](const VmidRange &range) { return range.contains(summary.vmid); });
        if (!isInRange && (pool.isEmpty() || summary.pool != pool)) {
            continue;
        }
        if (const auto vm = stillKnown(known, summary)) {
            observation->found.append(*vm);
        } else if (summary.kind == VmSummary::Kind::Vm) {
            observation->left.append(summary);
        } else {
            observation->found.append(asListed(summary));
        }
    }
    std::vector<Async<void>> readers;
    for (int i = 0; i < kRequestsAtOnce; ++i) {
        readers.push_back(observeSome(wire, observation, stop));
    }
    for (Async<void> &reader : readers) {
        co_await reader;
    }
    if (observation->error) {
        co_return std::unexpected(*observation->error);
    }
    std::ranges::sort(observation->found, {}, [](const ObservedVm &vm) { return vmidOf(vm); });
    co_return observation->found;
}

Async<ProxmoxTemplate> readTemplateConfig(
    ProxmoxWire wire, HostRef host, int vmid, std::stop_token stop)
{
    const QStringList path {u"nodes"_s, host.host, u"qemu"_s, QString::number(vmid), u"config"_s};
    CASTELLO_CO_TRY(config, wire.read(path, {}, std::move(stop)));
    co_return toTemplate(config.toObject());
}

// Source: qemu-server 9.2 PVE::API2::Qemu migrate_vm_precondition.
Async<MigrationPreconditions> readPreconditions(
    ProxmoxWire wire, HostRef host, int vmid, QString target, std::stop_token stop)
{
    const QStringList path {u"nodes"_s, host.host, u"qemu"_s, QString::number(vmid), u"migrate"_s};
    const FormParameters query {{u"target"_s, target}};
    CASTELLO_CO_TRY(data, wire.read(path, query, std::move(stop)));
    MigrationPreconditions found;
    for (const QJsonValue resource :
        data[u"not_allowed_nodes"][target][u"blocking-ha-resources"].toArray()) {
        found.blockingResources.append(resource[u"sid"].toString());
    }
    for (const QJsonValue resource : data[u"dependent-ha-resources"].toArray()) {
        found.dependentResources.append(resource.toString());
    }
    for (const QJsonValue disk : data[u"local_disks"].toArray()) {
        if (disk[u"referenced_in_snapshot"].isObject() && !isTrue(disk[u"is_cloudinit"])) {
            found.snapshotVolumes.append(disk[u"volid"].toString());
        }
    }
    co_return found;
}

} // namespace

Async<MigrationPreconditions> ProxmoxClient::migrationPreconditions(
    HostRef host, int vmid, QString target, std::stop_token stop) const
{
    return readPreconditions(m_wire, std::move(host), vmid, std::move(target), std::move(stop));
}

Async<std::optional<ObservedVm>> ProxmoxClient::readVm(
    HostRef host, int vmid, std::stop_token stop) const
{
    return readOneVm(m_wire, std::move(host), vmid, std::move(stop));
}

Async<ProxmoxTemplate> ProxmoxClient::readTemplate(
    HostRef host, int vmid, std::stop_token stop) const
{
    return readTemplateConfig(m_wire, std::move(host), vmid, std::move(stop));
}

Async<QList<ObservedVm>> ProxmoxClient::observeVms(QList<VmSummary> listed,
    QString pool,
    QList<VmidRange> ranges,
    QList<ObservedVm> known,
    std::stop_token stop) const
{
    return observe(m_wire,
        std::move(listed),
        std::move(pool),
        std::move(ranges),
        std::move(known),
        std::move(stop));
}

Async<bool> ProxmoxClient::isVmidFree(int vmid, std::stop_token stop) const
{
    return askWhetherFree(m_wire, vmid, std::move(stop));
}

} // namespace castello
