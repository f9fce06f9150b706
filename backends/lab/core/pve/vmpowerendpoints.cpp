// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmpower.h"
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/vmchecks.h"
#include "backends/lab/core/pve/vmdescription.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

void current(ApiCall &call)
{
    if (const Vm *vm = vmOf(call)) {
        call.respond(dataResponse(detailedStatus(*call.world, *vm)));
    }
}

void requestHaOf(ApiCall &call, const HaRequest &request)
{
    Task &task
        = beginTask(call, request.patience ? u"hastop"_s : u"hastart"_s, call.value(u"vmid"_s));
    runTask(call, task, requestHa(call.world, &task, call.vmid(), request));
}

void start(ApiCall &call)
{
    if (call.world->ha.manages(call.vmid())) {
        requestHaOf(call, {});
        return;
    }
    Task &task = beginTask(call, u"qmstart"_s, call.value(u"vmid"_s));
    runTask(call, task, startVm(call.world, &task, call.host(), call.vmid()));
}

void postStop(ApiCall &call)
{
    if (call.world->ha.manages(call.vmid())) {
        if (call.isSet(u"overrule-shutdown"_s)) {
            call.respond(verificationResponse(
                {{u"overrule-shutdown"_s, u"Not applicable for HA resources."_s}}));
        } else {
            requestHaOf(call, {std::chrono::seconds(0)});
        }
        return;
    }
    Task &task = beginTask(call, u"qmstop"_s, call.value(u"vmid"_s));
    runTask(call,
        task,
        stopVm(call.world, &task, call.host(), call.vmid(), call.isSet(u"overrule-shutdown"_s)));
}

void shutdown(ApiCall &call)
{
    const ShutdownRequest request {std::chrono::seconds(call.value(u"timeout"_s, u"60"_s).toInt()),
        call.isSet(u"forceStop"_s)};
    if (call.world->ha.manages(call.vmid())) {
        requestHaOf(call, {request.timeout});
        return;
    }
    Task &task = beginTask(call, u"qmshutdown"_s, call.value(u"vmid"_s));
    runTask(call, task, shutdownVm(call.world, &task, call.host(), call.vmid(), request));
}

void suspend(ApiCall &call)
{
    Task &task = beginTask(call, u"qmpause"_s, call.value(u"vmid"_s));
    runTask(call, task, pauseVm(call.world, call.host(), call.vmid(), true));
}

void resume(ApiCall &call)
{
    Task &task = beginTask(call, u"qmresume"_s, call.value(u"vmid"_s));
    runTask(call, task, pauseVm(call.world, call.host(), call.vmid(), false));
}

void reset(ApiCall &call)
{
    Task &task = beginTask(call, u"qmreset"_s, call.value(u"vmid"_s));
    runTask(call, task, resetVm(call.world, call.host(), call.vmid()));
}

} // namespace

QList<ApiEndpoint> vmPowerEndpoints()
{
    const RightRule power {u"/vms/{vmid}"_s, {u"VM.PowerMgmt"_s}};
    const ParameterRule skipLock {.name = u"skiplock"_s, .type = ParameterType::Boolean};
    const ParameterRule timeout {
        .name = u"timeout"_s, .type = ParameterType::Integer, .minimum = 0};
    const ParameterRule keepActive {.name = u"keepActive"_s, .type = ParameterType::Boolean};
    const QString base = u"/nodes/{node}/qemu/{vmid}/status/"_s;
    return {
        {"GET",
            base + u"current"_s,
            true,
            RightRule {u"/vms/{vmid}"_s, {u"VM.Audit"_s}},
            {},
            current},
        {"POST",
            base + u"start"_s,
            true,
            power,
            ruleMap({skipLock, timeout, {.name = u"machine"_s}, {.name = u"force-cpu"_s}}),
            start},
        {"POST",
            base + u"stop"_s,
            true,
            power,
            ruleMap({skipLock,
                timeout,
                keepActive,
                {.name = u"overrule-shutdown"_s, .type = ParameterType::Boolean, .since = {8, 2}}}),
            postStop},
        {"POST",
            base + u"shutdown"_s,
            true,
            power,
            ruleMap({skipLock,
                timeout,
                keepActive,
                {.name = u"forceStop"_s, .type = ParameterType::Boolean}}),
            shutdown},
        {"POST", base + u"reset"_s, true, power, ruleMap({skipLock}), reset},
        {"POST",
            base + u"suspend"_s,
            true,
            power,
            ruleMap({skipLock,
                {.name = u"todisk"_s, .type = ParameterType::Boolean},
                {.name = u"statestorage"_s, .needs = u"todisk"_s}}),
            suspend},
        {"POST",
            base + u"resume"_s,
            true,
            power,
            ruleMap({skipLock, {.name = u"nocheck"_s, .type = ParameterType::Boolean}}),
            resume},
    };
}

} // namespace castello::lab
