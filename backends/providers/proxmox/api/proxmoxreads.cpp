// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The reading half of ProxmoxClient, but for VMs: proxmoxvmreads.cpp.
#include "backends/providers/proxmox/api/hostaddresses.h"
#include "backends/providers/proxmox/api/overview.h"
#include "backends/providers/proxmox/api/propertystring.h"
#include "backends/providers/proxmox/api/proxmoxclient.h"
#include "backends/providers/proxmox/api/proxmoxpower.h"
#include "backends/providers/proxmox/api/vmwire.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

template <class T>
Async<QList<T>> readList(ProxmoxWire wire,
    QStringList path,
    FormParameters query,
    T (*convert)(const QJsonValue &),
    std::stop_token stop)
{
    CASTELLO_CO_TRY(data, wire.read(std::move(path), std::move(query), std::move(stop)));
    QList<T> list;
    for (const QJsonValue &item : data.toArray()) {
        list.append(convert(item));
    }
    co_return list;
}

ProxmoxStorage toStorage(const QJsonValue &item)
{
    QStringList content = item[u"content"].toString().split(u',', Qt::SkipEmptyParts);
    content.sort();
    return {item[u"storage"].toString(),
        item[u"type"].toString(),
        content,
        isTrue(item[u"active"]),
        item[u"avail"].toInteger(),
        item[u"total"].toInteger(),
        isTrue(item[u"shared"]),
        item[u"enabled"].isUndefined() || isTrue(item[u"enabled"])};
}

ProxmoxVolume toVolume(const QJsonValue &item)
{
    const qint64 created = item[u"ctime"].toInteger();
    return {item[u"volid"].toString(),
        item[u"size"].toInteger(),
        created == 0 ? QDateTime() : QDateTime::fromSecsSinceEpoch(created)};
}

QString toPool(const QJsonValue &item)
{
    return item[u"poolid"].toString();
}

Async<ProxmoxRelease> readRelease(ProxmoxWire wire, std::stop_token stop)
{
    const QStringList path {u"version"_s};
    CASTELLO_CO_TRY(answer, wire.readDated(path, {}, std::move(stop)));
    co_return ProxmoxRelease {
        answer.data[u"version"].toString(), answer.data[u"release"].toString(), answer.date()};
}

Async<ProxmoxPermissions> readPermissions(ProxmoxWire wire, std::stop_token stop)
{
    const QStringList path {u"access"_s, u"permissions"_s};
    CASTELLO_CO_TRY(data, wire.read(path, {}, std::move(stop)));
    ProxmoxPermissions permissions;
    const QJsonObject paths = data.toObject();
    for (auto entry = paths.begin(); entry != paths.end(); ++entry) {
        const QJsonObject privileges = entry.value().toObject();
        auto &known = permissions[entry.key()];
        for (auto privilege = privileges.begin(); privilege != privileges.end(); ++privilege) {
            known.insert(privilege.key(), isTrue(privilege.value()));
        }
    }
    co_return permissions;
}

Async<QMap<QString, QString>> readVnets(ProxmoxWire wire, std::stop_token stop)
{
    const QStringList path {u"cluster"_s, u"sdn"_s, u"vnets"_s};
    const auto data = co_await wire.read(path, {}, std::move(stop));
    // 8.0 has the path only with libpve-network-perl. Source: pve-manager 8.0.3
    // PVE/API2/Cluster.pm.
    if (!data && !data.error().detail.contains(u"not implemented")) {
        co_return std::unexpected(data.error());
    }
    QMap<QString, QString> zones;
    for (const QJsonValue &vnet : data.value_or(QJsonValue()).toArray()) {
        zones.insert(vnet[u"vnet"].toString(), vnet[u"zone"].toString());
    }
    co_return zones;
}

Async<QMap<QString, DeviceMapping>> readMappings(
    ProxmoxWire wire, QString host, QString bus, std::stop_token stop)
{
    const QStringList path {u"cluster"_s, u"mapping"_s, bus};
    const FormParameters parameters {{u"check-node"_s, host}};
    CASTELLO_CO_TRY(data, wire.read(path, parameters, std::move(stop)));
    QMap<QString, DeviceMapping> mappings;
    for (const QJsonValue &listed : data.toArray()) {
        DeviceMapping &mapping = mappings[bus + u'/' + listed[u"id"].toString()];
        mapping.isMediated = isTrue(listed[u"mdev"]);
        for (const QJsonValue &entry : listed[u"map"].toArray()) {
            mapping.devices
                += PropertyString::parse(entry.toString()).value(u"node"_s) == host ? 1 : 0;
        }
        for (const QJsonValue &check :
            listed[bus == u"pci" ? u"checks"_s : u"errors"_s].toArray()) {
            if (check[u"severity"] == "error"_L1) {
                mapping.errors.append(check[u"message"].toString().trimmed());
            }
        }
    }
    co_return mappings;
}

Async<TagPolicy> readTagPolicy(ProxmoxWire wire, std::stop_token stop)
{
    const QStringList path {u"cluster"_s, u"options"_s};
    const auto answer = co_await wire.read(path, {}, std::move(stop));
    if (!answer && answer.error().code != ErrorCode::PermissionDenied) {
        co_return std::unexpected(answer.error());
    }
    const QJsonValue data = answer.value_or(QJsonValue());
    co_return TagPolicy {data[u"user-tag-access"][u"user-allow"].toString(u"free"_s) == u"free",
        data[u"allowed-tags"].toVariant().toStringList(),
        data[u"registered-tags"].toVariant().toStringList()};
}

Async<QStringList> readProcessorFlags(ProxmoxWire wire, QString host, std::stop_token stop)
{
    const QStringList path {u"nodes"_s, host, u"status"_s};
    CASTELLO_CO_TRY(data, wire.read(path, {}, std::move(stop)));
    co_return data[u"cpuinfo"][u"flags"].toString().split(u' ', Qt::SkipEmptyParts);
}

/// `kind` of lines; empty = all.
Async<ProxmoxInventory> readInventory(
    ProxmoxWire wire, QString provider, QString kind, std::stop_token stop)
{
    const QStringList path {u"cluster"_s, u"resources"_s};
    const FormParameters query
        = kind.isEmpty() ? FormParameters() : FormParameters {{u"type"_s, kind}};
    CASTELLO_CO_TRY(lines, wire.read(path, query, std::move(stop)));
    co_return toInventory(provider, lines);
}

Async<QList<VmSummary>> readSummaries(ProxmoxWire wire, QString provider, std::stop_token stop)
{
    CASTELLO_CO_TRY(inventory, readInventory(wire, provider, u"vm"_s, std::move(stop)));
    co_return inventory.vms;
}

/// Where the running tasks stand: a host lists them as they are, the cluster also old ones.
static QStringList tasksPath(const QStringList &hosts)
{
    return hosts.size() == 1 ? QStringList {u"nodes"_s, hosts.first(), u"tasks"_s}
                             : QStringList {u"cluster"_s, u"tasks"_s};
}

Async<QList<ObservedTask>> readRunningTasks(
    ProxmoxWire wire, QString provider, QStringList hosts, std::stop_token stop)
{
    FormParameters query;
    if (hosts.size() == 1) {
        query = {{u"source"_s, u"active"_s}};
    }
    CASTELLO_CO_TRY(lines, wire.read(tasksPath(hosts), query, std::move(stop)));
    QList<ObservedTask> tasks = toRunningTasks(provider, lines);
    tasks.removeIf([&hosts](const ObservedTask &task) { return !hosts.contains(task.host.host); });
    co_return tasks;
}

Async<QList<EndedTask>> readEndedTasks(
    ProxmoxWire wire, QList<HostRef> hosts, QDateTime since, std::stop_token stop)
{
    const FormParameters query {
        {u"since"_s, QString::number(since.toSecsSinceEpoch())}, {u"limit"_s, u"500"_s}};
    QList<EndedTask> tasks;
    for (const HostRef &host : std::as_const(hosts)) {
        const QStringList path {u"nodes"_s, host.host, u"tasks"_s};
        CASTELLO_CO_TRY(lines, wire.read(path, query, stop));
        tasks += toEndedTasks(host, lines);
    }
    co_return tasks;
}

Async<QList<Upid>> readRunningTaskIds(ProxmoxWire wire, QString host, std::stop_token stop)
{
    const QStringList path {u"nodes"_s, host, u"tasks"_s};
    const FormParameters query {{u"source"_s, u"active"_s}};
    CASTELLO_CO_TRY(data, wire.read(path, query, std::move(stop)));
    QList<Upid> tasks;
    for (const QJsonValue &item : data.toArray()) {
        if (const auto task = Upid::parse(item[u"upid"].toString())) {
            tasks.append(*task);
        }
    }
    co_return tasks;
}

Async<QList<ProxmoxVolume>> readImages(
    ProxmoxWire wire, QString host, QString storage, ImagePath way, std::stop_token stop)
{
    return readList<ProxmoxVolume>(std::move(wire),
        {u"nodes"_s, host, u"storage"_s, storage, u"content"_s},
        {{u"content"_s, contentType(way)}},
        toVolume,
        std::move(stop));
}

Async<std::optional<QString>> findVolume(
    ProxmoxWire wire, QString host, QString storage, QString fileName, std::stop_token stop)
{
    const ImagePath way = imageWay(fileName);
    const QString id = storage + u':' + contentType(way) + u'/' + fileName;
    CASTELLO_CO_TRY(volumes, readImages(std::move(wire), host, storage, way, std::move(stop)));
    const auto volume = std::ranges::find(volumes, id, &ProxmoxVolume::id);
    co_return volume == volumes.end() ? std::nullopt : std::optional(volume->id);
}

Async<QStringList> readPools(ProxmoxWire wire, std::stop_token stop)
{
    const QStringList path {u"pools"_s};
    CASTELLO_CO_TRY(names, readList<QString>(wire, path, {}, toPool, std::move(stop)));
    names.sort();
    co_return names;
}

// Also told to a token without any rights.
Async<QByteArray> readAuthority(ProxmoxWire wire, QString host, std::stop_token stop)
{
    const QStringList path {u"nodes"_s, host, u"certificates"_s, u"info"_s};
    CASTELLO_CO_TRY(data, wire.read(path, {}, std::move(stop)));
    for (const QJsonValue &certificate : data.toArray()) {
        if (certificate[u"filename"].toString() == u"pve-root-ca.pem"_s) {
            co_return certificate[u"pem"].toString().toLatin1();
        }
    }
    co_return QByteArray();
}

} // namespace

bool isGranted(const ProxmoxPermissions &permissions, const QString &path, const QString &privilege)
{
    for (QString at = path;; at = at.left(at.lastIndexOf(u'/'))) {
        const auto known = permissions.constFind(at.isEmpty() ? u"/"_s : at);
        if (known != permissions.cend()) {
            const auto found = known->constFind(privilege);
            return found != known->cend() && (*found || at == path);
        }
        if (at.isEmpty()) {
            return false;
        }
    }
}

Async<ProxmoxRelease> ProxmoxClient::release(std::stop_token stop) const
{
    return readRelease(m_wire, std::move(stop));
}

Async<ProxmoxPermissions> ProxmoxClient::permissions(std::stop_token stop) const
{
    return readPermissions(m_wire, std::move(stop));
}

Async<QList<ProxmoxHost>> ProxmoxClient::hosts(std::stop_token stop) const
{
    return readList<ProxmoxHost>(m_wire, {u"nodes"_s}, {}, toHost, std::move(stop));
}

Async<QList<ProxmoxStorage>> ProxmoxClient::storages(HostRef host, std::stop_token stop) const
{
    return readList<ProxmoxStorage>(m_wire,
        {u"nodes"_s, host.host, u"storage"_s},
        {{u"enabled"_s, u"1"_s}},
        toStorage,
        std::move(stop));
}

Async<HostBridges> ProxmoxClient::bridges(HostRef host, std::stop_token stop) const
{
    return readBridges(m_wire, host.host, std::move(stop));
}

Async<QMap<QString, QString>> ProxmoxClient::vnets(std::stop_token stop) const
{
    return readVnets(m_wire, std::move(stop));
}

Async<QMap<QString, DeviceMapping>> ProxmoxClient::mappings(
    HostRef host, QString bus, std::stop_token stop) const
{
    return readMappings(m_wire, host.host, std::move(bus), std::move(stop));
}

Async<TagPolicy> ProxmoxClient::tagPolicy(std::stop_token stop) const
{
    return readTagPolicy(m_wire, std::move(stop));
}

Async<QStringList> ProxmoxClient::processorFlags(HostRef host, std::stop_token stop) const
{
    return readProcessorFlags(m_wire, host.host, std::move(stop));
}

Async<ProxmoxInventory> ProxmoxClient::inventory(std::stop_token stop) const
{
    return readInventory(m_wire, m_provider, {}, std::move(stop));
}

Async<QList<ObservedTask>> ProxmoxClient::runningTasks(
    QStringList hosts, std::stop_token stop) const
{
    return readRunningTasks(m_wire, m_provider, std::move(hosts), std::move(stop));
}

Async<QList<EndedTask>> ProxmoxClient::endedTasks(
    QList<HostRef> hosts, QDateTime since, std::stop_token stop) const
{
    return readEndedTasks(m_wire, std::move(hosts), std::move(since), std::move(stop));
}

Async<QList<VmSummary>> ProxmoxClient::listVms(std::stop_token stop) const
{
    return readSummaries(m_wire, m_provider, std::move(stop));
}

Async<VmPower> ProxmoxClient::power(HostRef host, int vmid, std::stop_token stop) const
{
    return readVmPower(m_wire, host.host, vmid, std::move(stop));
}

Async<QList<ProxmoxVolume>> ProxmoxClient::volumesOf(
    HostRef host, QString storage, int vmid, std::stop_token stop) const
{
    return readList<ProxmoxVolume>(m_wire,
        {u"nodes"_s, host.host, u"storage"_s, storage, u"content"_s},
        {{u"vmid"_s, QString::number(vmid)}},
        toVolume,
        std::move(stop));
}

Async<QList<Upid>> ProxmoxClient::runningTaskIds(HostRef host, std::stop_token stop) const
{
    return readRunningTaskIds(m_wire, host.host, std::move(stop));
}

Async<QList<ProxmoxVolume>> ProxmoxClient::images(
    HostRef host, QString storage, ImagePath way, std::stop_token stop) const
{
    return readImages(m_wire, host.host, std::move(storage), way, std::move(stop));
}

Async<std::optional<QString>> ProxmoxClient::findImage(
    HostRef host, QString storage, QString fileName, std::stop_token stop) const
{
    return findVolume(m_wire, host.host, std::move(storage), std::move(fileName), std::move(stop));
}

Async<QStringList> ProxmoxClient::pools(std::stop_token stop) const
{
    return readPools(m_wire, std::move(stop));
}

Async<QByteArray> ProxmoxClient::authority(HostRef host, std::stop_token stop) const
{
    return readAuthority(m_wire, host.host, std::move(stop));
}

} // namespace castello
