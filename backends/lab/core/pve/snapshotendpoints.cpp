// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmsnapshot.h"
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/vmchecks.h"
#include "backends/lab/core/pve/vmdescription.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

void insertParent(QJsonObject &entry, const QString &parent)
{
    if (!parent.isEmpty()) {
        entry[u"parent"_s] = parent;
    }
}

/// The snapshots, and where the VM stands now.
void getSnapshots(ApiCall &call)
{
    const Vm *vm = vmOf(call);
    if (vm == nullptr) {
        return;
    }
    QJsonArray snapshots;
    for (const auto &[name, snapshot] : vm->snapshots.asKeyValueRange()) {
        QJsonObject entry {{u"name"_s, name},
            {u"description"_s, snapshot.description},
            {u"snaptime"_s, snapshot.time},
            {u"vmstate"_s, 0}};
        insertParent(entry, snapshot.parent);
        snapshots << entry;
    }
    QJsonObject now {{u"name"_s, u"current"_s},
        {u"description"_s, u"You are here!"_s},
        {u"digest"_s, QString::fromLatin1(vm->digest())},
        {u"running"_s, vm->isRunning ? 1 : 0}};
    insertParent(now, vm->parentSnapshot);
    snapshots << now;
    call.respond(dataResponse(snapshots));
}

void postSnapshot(ApiCall &call)
{
    Task &task = beginTask(call, u"qmsnapshot"_s, call.value(u"vmid"_s));
    runTask(call,
        task,
        takeSnapshot(call.world,
            call.host(),
            call.vmid(),
            call.value(u"snapname"_s),
            call.value(u"description"_s)));
}

void deleteSnapshot(ApiCall &call)
{
    Task &task = beginTask(call, u"qmdelsnapshot"_s, call.value(u"vmid"_s));
    runTask(call,
        task,
        removeSnapshot(call.world, call.host(), call.vmid(), call.value(u"snapname"_s)));
}

void restore(ApiCall &call)
{
    Task &task = beginTask(call, u"qmrollback"_s, call.value(u"vmid"_s));
    runTask(call, task, rollBack(call.world, call.host(), call.vmid(), call.value(u"snapname"_s)));
}

} // namespace

QList<ApiEndpoint> snapshotEndpoints()
{
    const QString all = u"/nodes/{node}/qemu/{vmid}/snapshot"_s;
    const QString path = u"/vms/{vmid}"_s;
    return {
        {"GET", all, true, RightRule {path, {u"VM.Audit"_s}}, {}, getSnapshots},
        {"POST",
            all,
            true,
            RightRule {path, {u"VM.Snapshot"_s}},
            ruleMap({{.name = u"snapname"_s, .isOptional = false, .maximumLength = 40},
                {.name = u"description"_s},
                {.name = u"vmstate"_s, .type = ParameterType::Boolean}}),
            postSnapshot},
        {"DELETE",
            all + u"/{snapname}"_s,
            true,
            RightRule {path, {u"VM.Snapshot"_s}},
            ruleMap({{.name = u"force"_s, .type = ParameterType::Boolean}}),
            deleteSnapshot},
        {"POST",
            all + u"/{snapname}/rollback"_s,
            true,
            RightRule {path, {u"VM.Snapshot"_s, u"VM.Snapshot.Rollback"_s}},
            ruleMap({{.name = u"start"_s, .type = ParameterType::Boolean}}),
            restore},
    };
}

} // namespace castello::lab
