// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"

#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

// Source of all calls: pve-ha-manager 5.2 PVE::API2::HA::Resources and PVE::API2::HA::Status.

QString checkResourceId(const QString &, const QString &value)
{
    static const QRegularExpression pattern(u"^([a-z]+:\\S+|\\d+)$"_s);
    return pattern.match(value).hasMatch() ? QString()
                                           : u"value does not look like a valid ha resource id"_s;
}

/// `vm:420` or `420`.
int vmidOf(const ApiCall &call)
{
    return call.value(u"sid"_s).section(u':', -1).toInt();
}

QString wantedState(const ApiCall &call, const QString &otherwise)
{
    const QString state = call.value(u"state"_s, otherwise);
    return state == u"enabled" ? u"started"_s : state;
}

QJsonObject resourceObject(int vmid, const HaResource &resource)
{
    return {{u"sid"_s, u"vm:%1"_s.arg(vmid)}, {u"type"_s, u"vm"_s}, {u"state"_s, resource.wanted}};
}

/// Whether the call's VM is a resource; answers 500 when not.
bool isResource(ApiCall &call, const QString &error)
{
    const bool isKnown = call.world->ha.resources().contains(vmidOf(call));
    if (!isKnown) {
        call.respond(errorResponse(500, error.arg(vmidOf(call))));
    }
    return isKnown;
}

void getHaResources(ApiCall &call)
{
    QJsonArray resources;
    for (const auto &[vmid, resource] : call.world->ha.resources().asKeyValueRange()) {
        if (call.value(u"type"_s, u"vm"_s) == u"vm") {
            resources << resourceObject(vmid, resource);
        }
    }
    call.respond(dataResponse(resources));
}

void getHaResource(ApiCall &call)
{
    if (isResource(call, u"no such resource 'vm:%1'"_s)) {
        const int vmid = vmidOf(call);
        call.respond(dataResponse(resourceObject(vmid, call.world->ha.resources().value(vmid))));
    }
}

void postHaResource(ApiCall &call)
{
    const int vmid = vmidOf(call);
    if (!call.world->vms.contains(vmid)) {
        call.respond(errorResponse(500, u"resource 'vm:%1' does not exist in cluster"_s.arg(vmid)));
    } else if (call.world->ha.resources().contains(vmid)) {
        call.respond(errorResponse(
            500, u"create resource failed: resource ID 'vm:%1' already defined"_s.arg(vmid)));
    } else {
        call.world->ha.add(vmid, wantedState(call, u"started"_s));
        call.respond(dataResponse({}));
    }
}

void putHaResource(ApiCall &call)
{
    if (!isResource(call, u"no such resource 'vm:%1'"_s)) {
        return;
    }
    const int vmid = vmidOf(call);
    const HaResource resource = call.world->ha.resources().value(vmid);
    const QString wanted = wantedState(call, resource.wanted);
    if (resource.state == u"error" && wanted != u"disabled") {
        call.respond(errorResponse(
            500, u"service 'vm:%1' in error state, must be disabled and fixed first"_s.arg(vmid)));
        return;
    }
    call.world->ha.want(vmid, wanted);
    call.respond(dataResponse({}));
}

void deleteHaResource(ApiCall &call)
{
    if (isResource(call, u"cannot delete service 'vm:%1', not HA managed!"_s)) {
        call.world->ha.remove(vmidOf(call));
        call.respond(dataResponse({}));
    }
}

void getHaStatus(ApiCall &call)
{
    const World &world = *call.world;
    const QString host = world.hosts.isEmpty() ? QString() : world.hosts.firstKey();
    QJsonArray lines {QJsonObject {{u"id"_s, u"quorum"_s},
                          {u"type"_s, u"quorum"_s},
                          {u"node"_s, host},
                          {u"status"_s, u"OK"_s},
                          {u"quorate"_s, 1}},
        QJsonObject {{u"id"_s, u"fencing"_s},
            {u"type"_s, u"fencing"_s},
            {u"node"_s, host},
            {u"status"_s, u"standby (CRM watchdog standby)"_s},
            {u"armed-state"_s, u"standby"_s}}};
    for (const auto &[vmid, resource] : world.ha.resources().asKeyValueRange()) {
        const auto vm = world.vms.find(vmid);
        const QString place = vm == world.vms.end() ? u"---"_s : vm->second.host;
        const QString state = resource.state.isEmpty() ? u"queued"_s : resource.state;
        const QString sid = u"vm:%1"_s.arg(vmid);
        QJsonObject line {{u"id"_s, u"service:"_s + sid},
            {u"type"_s, u"service"_s},
            {u"sid"_s, sid},
            {u"node"_s, place},
            {u"state"_s, state},
            {u"status"_s, u"%1 (%2, %3)"_s.arg(sid, place, state)},
            {u"request_state"_s, resource.wanted}};
        if (!resource.state.isEmpty()) {
            line[u"crm_state"_s] = resource.state;
        }
        lines << line;
    }
    call.respond(dataResponse(lines));
}

/// What a resource may be told besides its state; the lab takes it and does nothing with it.
QList<ParameterRule> settings()
{
    return {
        {.name = u"state"_s, .choices = u"started stopped enabled disabled ignored"_s.split(u' ')},
        {.name = u"comment"_s, .maximumLength = 4096},
        {.name = u"failback"_s, .type = ParameterType::Boolean},
        {.name = u"group"_s},
        {.name = u"max_relocate"_s, .type = ParameterType::Integer, .minimum = 0},
        {.name = u"max_restart"_s, .type = ParameterType::Integer, .minimum = 0}};
}

} // namespace

QList<ApiEndpoint> haEndpoints()
{
    const RightRule audit {u"/"_s, {u"Sys.Audit"_s}};
    const RightRule console {u"/"_s, {u"Sys.Console"_s}};
    const QStringList types {u"ct"_s, u"vm"_s};
    const QString one = u"/cluster/ha/resources/{sid}"_s;
    return {
        {"GET", u"/cluster/ha/status/current"_s, false, {}, {}, getHaStatus},
        {"GET",
            u"/cluster/ha/resources"_s,
            false,
            audit,
            ruleMap({{.name = u"type"_s, .choices = types}}),
            getHaResources},
        {"POST",
            u"/cluster/ha/resources"_s,
            true,
            console,
            ruleMap(settings()
                + QList<ParameterRule> {{.name = u"sid"_s,
                                            .isOptional = false,
                                            .format = checkResourceId},
                    {.name = u"type"_s, .choices = types}}),
            postHaResource},
        {"GET", one, false, audit, {}, getHaResource},
        {"PUT",
            one,
            true,
            console,
            ruleMap(settings()
                + QList<ParameterRule> {{.name = u"delete"_s, .maximumLength = 4096},
                    {.name = u"digest"_s, .maximumLength = 64}}),
            putHaResource},
        {"DELETE",
            one,
            true,
            console,
            ruleMap({{.name = u"purge"_s, .type = ParameterType::Boolean}}),
            deleteHaResource},
    };
}

} // namespace castello::lab
