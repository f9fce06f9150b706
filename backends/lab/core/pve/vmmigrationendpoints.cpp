// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/vmmigrationendpoints.h"

#include "backends/lab/core/operations/vmmigration.h"
#include "backends/lab/core/pve/vmchecks.h"

#include <QJsonArray>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

// Source: qemu-server 9.2 PVE::API2::Qemu migrate_vm.
void migrate(ApiCall &call)
{
    const MigrationRequest request {
        call.value(u"target"_s), call.isSet(u"online"_s), call.isSet(u"with-local-disks"_s)};
    if (request.target == call.host()) {
        call.respond(verificationResponse({{u"target"_s, u"target is local node."_s}}));
        return;
    }
    if (!call.world->hosts.contains(request.target)) {
        call.respond(errorResponse(500, u"no such cluster node '%1'"_s.arg(request.target)));
        return;
    }
    if (call.isSet(u"force"_s) && !call.who.isRoot()) {
        call.respond(verificationResponse({{u"force"_s, u"Only root may use this option."_s}}));
        return;
    }
    const Vm *vm = vmOf(call);
    if (vm == nullptr) {
        return;
    }
    if (const QString obstacle = migrationObstacle(*call.world, *vm, request);
        !obstacle.isEmpty()) {
        call.respond(errorResponse(500, obstacle));
        return;
    }
    if (call.world->ha.manages(vm->vmid)) {
        Task &told = beginTask(call, u"hamigrate"_s, call.value(u"vmid"_s));
        runTask(call, told, requestHaMigration(call.world, &told, vm->vmid, request.target));
        return;
    }
    Task &task = beginTask(call, u"qmigrate"_s, call.value(u"vmid"_s));
    runTask(call, task, migrateVm(call.world, &task, call.host(), vm->vmid, request));
}

// Source: qemu-server 9.2 PVE::API2::Qemu migrate_vm_precondition; recorded on Proxmox VE 9.2.11.
void migrationPreconditions(ApiCall &call)
{
    const Vm *vm = vmOf(call);
    if (vm == nullptr) {
        return;
    }
    QJsonArray disks;
    for (const QString &volume : vm->volumes()) {
        const Storage *storage = call.world->findStorage(vm->host, VolumeId::parse(volume).storage);
        QJsonObject disk {
            {u"volid"_s, volume}, {u"is_cloudinit"_s, int(volume.contains(u"cloudinit"))}};
        if (!vm->snapshots.isEmpty()) {
            disk[u"referenced_in_snapshot"] = QJsonObject {{vm->snapshots.firstKey(), 1}};
        }
        if (storage != nullptr && !storage->isShared()) {
            disks.append(disk);
        }
    }
    QJsonObject refused;
    for (const QString &host : call.world->hosts.keys()) {
        QJsonArray blocking;
        for (const int other : blockingHaResources(*call.world, vm->vmid, host)) {
            blocking.append(QJsonObject {
                {u"sid"_s, u"vm:%1"_s.arg(other)}, {u"cause"_s, u"resource-affinity"_s}});
        }
        if (host != vm->host) {
            refused[host] = blocking.isEmpty()
                ? QJsonObject()
                : QJsonObject {{u"blocking-ha-resources"_s, blocking}};
        }
    }
    call.respond(dataResponse(QJsonObject {{u"running"_s, int(vm->isRunning)},
        {u"local_disks"_s, disks},
        {u"not_allowed_nodes"_s, refused}}));
}

} // namespace

QList<ApiEndpoint> vmMigrationEndpoints()
{
    return {{"GET",
                u"/nodes/{node}/qemu/{vmid}/migrate"_s,
                true,
                RightRule {u"/vms/{vmid}"_s, {u"VM.Migrate"_s}},
                ruleMap({{.name = u"target"_s}}),
                migrationPreconditions},
        {"POST",
            u"/nodes/{node}/qemu/{vmid}/migrate"_s,
            true,
            RightRule {u"/vms/{vmid}"_s, {u"VM.Migrate"_s}},
            ruleMap({{.name = u"target"_s, .isOptional = false},
                {.name = u"online"_s, .type = ParameterType::Boolean},
                {.name = u"force"_s, .type = ParameterType::Boolean},
                {.name = u"with-local-disks"_s, .type = ParameterType::Boolean},
                {.name = u"bwlimit"_s, .type = ParameterType::Integer, .minimum = 0}}),
            migrate}};
}

} // namespace castello::lab
