// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/overview.h"

#include "backends/providers/proxmox/api/proxmoxwire.h"
#include "backends/providers/proxmox/api/tasktext.h"
#include "backends/providers/proxmox/api/upid.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>
#include <tuple>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Mebibytes toMebibytes(const QJsonValue &bytes)
{
    return {bytes.toInteger() / (1024 * 1024)};
}

QStringList toTags(const QJsonValue &tags)
{
    static const QRegularExpression separators(u"[;, ]"_s);
    QStringList list = tags.toString().split(separators, Qt::SkipEmptyParts);
    list.sort();
    return list;
}

VmSummary toVm(const QString &provider, const QJsonValue &line)
{
    const QString status = line[u"status"].toString();
    VmSummary vm;
    vm.kind
        = line[u"type"].toString() == u"qemu"_s ? VmSummary::Kind::Vm : VmSummary::Kind::Container;
    vm.host = {provider, line[u"node"].toString()};
    vm.vmid = line[u"vmid"].toVariant().toInt();
    vm.name = line[u"name"].toString();
    vm.pool = line[u"pool"].toString();
    vm.isRunning = status == u"running"_s;
    vm.isPowerKnown = vm.isRunning || status == u"stopped"_s;
    vm.cores = line[u"maxcpu"].toInt();
    vm.memory = toMebibytes(line[u"maxmem"]);
    vm.disk = toMebibytes(line[u"maxdisk"]);
    vm.tags = toTags(line[u"tags"]);
    vm.lock = line[u"lock"].toString();
    // In `fence` it still waits for that. Source: pve-ha-manager 5.2 PVE::HA::Manager manage.
    vm.isFenced = line[u"hastate"] == u"recovery"_s;
    vm.isHeldUp = line[u"hastate"] == u"error"_s
        || (!vm.isPowerKnown && status != u"unknown"_s && !status.isEmpty());
    vm.isTemplate = isTrue(line[u"template"]);
    return vm;
}

ProxmoxStorage storageOfResource(const QJsonValue &line)
{
    QStringList content = line[u"content"].toString().split(u',', Qt::SkipEmptyParts);
    content.sort();
    const qint64 total = line[u"maxdisk"].toInteger();
    return {line[u"storage"].toString(),
        line[u"plugintype"].toString(),
        content,
        line[u"status"].toString() == u"available"_s,
        total - line[u"disk"].toInteger(),
        total,
        isTrue(line[u"shared"])};
}

} // namespace

ProxmoxHost toHost(const QJsonValue &line)
{
    return {line[u"node"].toString(),
        line[u"status"].toString() == u"online"_s,
        line[u"maxcpu"].toInt(),
        toMebibytes(line[u"maxmem"]),
        toMebibytes(line[u"mem"])};
}

ProxmoxInventory toInventory(const QString &provider, const QJsonValue &lines)
{
    ProxmoxInventory inventory;
    for (const QJsonValue &line : lines.toArray()) {
        const QString type = line[u"type"].toString();
        if (type == u"node"_s) {
            inventory.hosts.append(toHost(line));
        } else if (type == u"qemu"_s || type == u"lxc"_s) {
            inventory.vms.append(toVm(provider, line));
        } else if (type == u"storage"_s) {
            inventory.storages[line[u"node"].toString()].append(storageOfResource(line));
        }
    }
    std::ranges::sort(inventory.vms, {}, &VmSummary::vmid);
    return inventory;
}

QList<ObservedTask> toRunningTasks(const QString &provider, const QJsonValue &lines)
{
    QList<ObservedTask> tasks;
    for (const QJsonValue &line : lines.toArray()) {
        const auto upid = Upid::parse(line[u"upid"].toString());
        if (upid && !line.toObject().contains("endtime"_L1)) {
            tasks.append({{provider, upid->host},
                taskText(upid->type, upid->id),
                upid->id,
                QDateTime::fromSecsSinceEpoch(line[u"starttime"].toInteger(), QTimeZone::UTC)});
        }
    }
    // In no order of their own, and the same ones shall look the same.
    std::ranges::sort(tasks, {}, [](const ObservedTask &task) {
        return std::tuple(task.startedAt, task.host.host, task.text, task.subject);
    });
    return tasks;
}

QList<EndedTask> toEndedTasks(const HostRef &host, const QJsonValue &lines)
{
    QList<EndedTask> tasks;
    for (const QJsonValue &line : lines.toArray()) {
        if (const auto upid = Upid::parse(line[u"upid"].toString())) {
            const QString status = line[u"status"].toString();
            tasks.append(
                {{host,
                     taskText(upid->type, upid->id),
                     upid->id,
                     QDateTime::fromSecsSinceEpoch(line[u"starttime"].toInteger(), QTimeZone::UTC)},
                    upid->text,
                    upid->type,
                    line[u"user"].toString(),
                    status == u"OK" ? QString() : status});
        }
    }
    return tasks;
}

QString configurationIn(const VmSummary &line)
{
    return QStringList {line.name,
        line.pool,
        line.tags.join(u';'),
        line.lock,
        QString::number(line.cores),
        QString::number(line.memory.count),
        QString::number(line.disk.count),
        line.isTemplate     ? u"template"_s
            : line.isHeldUp ? u"held up"_s
                            : QString()}
        .join(u'\n');
}

} // namespace castello
