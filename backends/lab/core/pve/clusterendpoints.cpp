// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/formats.h"
#include "backends/lab/core/pve/vmdescription.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr int kNewestTasks = 25;

QList<ParameterRule> sdnRules()
{
    return {{.name = u"pending"_s, .type = ParameterType::Boolean},
        {.name = u"running"_s, .type = ParameterType::Boolean}};
}

void addVms(const ApiCall &call, QJsonArray &list)
{
    for (const auto &[vmid, vm] : call.world->vms) {
        if (call.may(u"/vms/%1"_s.arg(vmid), u"VM.Audit"_s)) {
            QJsonObject entry = resourceEntry(*call.world, vm);
            const QString pool = call.world->poolOf(vmid);
            if (!pool.isEmpty()) {
                entry[u"pool"_s] = pool;
            }
            list.prepend(entry); // in no order that one could rely on
        }
    }
}

void addHost(const ApiCall &call, const Host &host, QJsonArray &list)
{
    QJsonObject entry {{u"id"_s, u"node/"_s + host.name},
        {u"type"_s, u"node"_s},
        {u"node"_s, host.name},
        {u"status"_s, host.isReachable ? u"online"_s : u"offline"_s},
        {u"level"_s, QString()},
        {u"cgroup-mode"_s, 2}};
    if (call.may(u"/nodes/"_s + host.name, u"Sys.Audit"_s)) {
        entry[u"maxcpu"_s] = host.cpuCount;
        entry[u"maxmem"_s] = host.memory.count * 1024 * 1024;
        for (const auto &figure : {u"cpu"_s, u"mem"_s, u"disk"_s, u"maxdisk"_s, u"uptime"_s}) {
            entry[figure] = 0;
        }
    }
    list << entry;
}

void addStorages(const ApiCall &call, const Host &host, QJsonArray &list)
{
    for (const Storage *known : call.world->storagesOf(host.name)) {
        const Storage &storage = *known;
        const QString path = u"/storage/"_s + storage.name;
        if (call.may(path, u"Datastore.Audit"_s) || call.may(path, u"Datastore.AllocateSpace"_s)) {
            list << QJsonObject {{u"id"_s, u"storage/%1/%2"_s.arg(host.name, storage.name)},
                {u"type"_s, u"storage"_s},
                {u"node"_s, host.name},
                {u"storage"_s, storage.name},
                {u"status"_s, u"available"_s},
                {u"plugintype"_s, storage.type},
                {u"shared"_s, int(storage.isShared())},
                {u"content"_s, storage.content.join(u',')},
                {u"disk"_s, storage.used()},
                {u"maxdisk"_s, storage.total}};
        }
    }
}

/// The zone of plain bridges, which every host has.
void addZone(const ApiCall &call, const Host &host, QJsonArray &list)
{
    if (call.may(u"/sdn/zones/localnetwork"_s, u"SDN.Audit"_s)) {
        list << QJsonObject {{u"id"_s, u"network/%1/zone/localnetwork"_s.arg(host.name)},
            {u"type"_s, u"network"_s},
            {u"network"_s, u"localnetwork"_s},
            {u"network-type"_s, u"zone"_s},
            {u"node"_s, host.name},
            {u"status"_s, u"ok"_s}};
    }
}

void resources(ApiCall &call)
{
    const QString type = call.value(u"type"_s);
    QJsonArray list;
    if (type.isEmpty()) {
        for (const QString &pool : call.world->pools.keys()) {
            if (call.may(u"/pool/"_s + pool, u"Pool.Audit"_s)) {
                list << QJsonObject {
                    {u"id"_s, u"/pool/"_s + pool}, {u"pool"_s, pool}, {u"type"_s, u"pool"_s}};
            }
        }
    }
    if (type.isEmpty() || type == u"vm") {
        addVms(call, list);
    }
    for (const Host &host : std::as_const(call.world->hosts)) {
        if (type.isEmpty() || type == u"node") {
            addHost(call, host, list);
        }
        if (type.isEmpty() || type == u"storage") {
            addStorages(call, host, list);
        }
        if (type.isEmpty() || type == u"sdn") {
            addZone(call, host, list);
        }
    }
    call.respond(dataResponse(list));
}

/// Says what is free and reserves nothing.
// Source: pve-manager 9.2 PVE::API2::Cluster::Mapping::PCI and USB, index.
void listMappings(ApiCall &call, const QString &bus)
{
    QJsonArray list;
    for (const auto &[name, hosts] : call.world->mappings.asKeyValueRange()) {
        if (!name.startsWith(bus) || !call.may(u"/mapping/"_s + name, u"Mapping.Use"_s)) {
            continue;
        }
        QJsonArray entries;
        for (const QString &host : std::as_const(hosts)) {
            entries << (bus == u"usb" ? u"id=10c4:ea60,node=%1"_s.arg(host)
                                      : u"id=8086:46a6,node=%1,path=0000:%2:00.0"_s.arg(host).arg(
                                            entries.size() + 10));
        }
        list << QJsonObject {
            {u"id"_s, name.section(u'/', 1)}, {u"description"_s, QString()}, {u"map"_s, entries}};
    }
    call.respond(dataResponse(list));
}

void nextId(ApiCall &call)
{
    const auto &vms = call.world->vms;
    if (call.has(u"vmid"_s)) {
        if (vms.contains(call.vmid())) {
            call.respond(
                verificationResponse({{u"vmid"_s, u"VM %1 already exists"_s.arg(call.vmid())}}));
        } else {
            call.respond(dataResponse(call.value(u"vmid"_s)));
        }
        return;
    }
    int vmid = 100;
    while (vms.contains(vmid)) {
        vmid++;
    }
    call.respond(dataResponse(QString::number(vmid)));
}

/// The newest of all hosts. A token without Sys.Audit on / sees nothing here.
void tasks(ApiCall &call)
{
    QJsonArray list;
    if (call.may(u"/"_s, u"Sys.Audit"_s)) {
        for (const Task *task : call.world->tasks.all().mid(0, kNewestTasks)) {
            QJsonObject entry = taskEntry(*task);
            entry.remove(u"pid"_s);
            entry.remove(u"pstart"_s);
            entry[u"saved"_s] = task->isRunning() ? u"0"_s : u"1"_s;
            list << entry;
        }
    }
    call.respond(dataResponse(list));
}

/// Source: pve-manager 9.2 PVE::API2::Cluster get_options.
void options(ApiCall &call)
{
    const World &world = *call.world;
    const QJsonArray allowed
        = QJsonArray::fromStringList(world.allowedTags.value_or(QStringList()));
    QJsonObject all {{u"mac_prefix"_s, u"BC:24:11"_s}, {u"description"_s, QString()}};
    if (world.allowedTags) {
        all[u"user-tag-access"]
            = QJsonObject {{u"user-allow"_s, u"list"_s}, {u"user-allow-list"_s, allowed}};
    }
    if (!world.registeredTags.isEmpty()) {
        all[u"registered-tags"] = QJsonArray::fromStringList(world.registeredTags);
    }
    QJsonObject told = call.may(u"/"_s, u"Sys.Audit"_s) ? all : QJsonObject();
    told[u"allowed-tags"] = allowed;
    call.respond(dataResponse(told));
}

void vnets(ApiCall &call)
{
    QJsonArray list;
    for (const auto &[vnet, zone] : call.world->vnets.asKeyValueRange()) {
        if (call.may(call.world->networkPath(vnet), u"SDN.Audit"_s)) {
            list << QJsonObject {{u"vnet"_s, vnet}, {u"zone"_s, zone}, {u"type"_s, u"vnet"_s}};
        }
    }
    call.respond(dataResponse(list));
}

/// Of zones, which nobody has defined.
void noneInCluster(ApiCall &call)
{
    call.respond(dataResponse(QJsonArray()));
}

void getClusterStatus(ApiCall &call)
{
    QJsonArray list;
    for (const Host &host : std::as_const(call.world->hosts)) {
        list << QJsonObject {{u"id"_s, u"node/"_s + host.name},
            {u"type"_s, u"node"_s},
            {u"name"_s, host.name},
            {u"online"_s, int(host.isReachable)},
            {u"local"_s, 1},
            {u"level"_s, QString()},
            {u"ip"_s, host.address.section(u'/', 0, 0)},
            {u"nodeid"_s, 0}};
    }
    call.respond(dataResponse(list));
}

} // namespace

QList<ApiEndpoint> clusterEndpoints()
{
    return {
        {"GET",
            u"/cluster/resources"_s,
            false,
            {},
            ruleMap({{.name = u"type"_s, .choices = {u"vm"_s, u"storage"_s, u"node"_s, u"sdn"_s}}}),
            resources},
        {"GET",
            u"/cluster/mapping/pci"_s,
            false,
            {},
            ruleMap({{.name = u"check-node"_s}}),
            [](ApiCall &call) { listMappings(call, u"pci"_s); }},
        {"GET",
            u"/cluster/mapping/usb"_s,
            false,
            {},
            ruleMap({{.name = u"check-node"_s}}),
            [](ApiCall &call) { listMappings(call, u"usb"_s); }},
        {"GET",
            u"/cluster/nextid"_s,
            false,
            {},
            ruleMap({{.name = u"vmid"_s, .type = ParameterType::Integer, .format = checkVmid}}),
            nextId},
        {"GET", u"/cluster/tasks"_s, false, {}, {}, tasks},
        {"GET", u"/cluster/options"_s, false, {}, {}, options},
        {"GET",
            u"/cluster/sdn/zones"_s,
            false,
            {},
            ruleMap(sdnRules()
                + QList<ParameterRule> {{.name = u"type"_s,
                    .choices = u"evpn faucet qinq simple vlan vxlan"_s.split(u' ')}}),
            noneInCluster},
        {"GET", u"/cluster/sdn/vnets"_s, false, {}, ruleMap(sdnRules()), vnets},
        {"GET",
            u"/cluster/status"_s,
            true,
            RightRule {u"/"_s, {u"Sys.Audit"_s}},
            {},
            getClusterStatus},
    };
}

} // namespace castello::lab
