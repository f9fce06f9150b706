// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/faults/faultyrequest.h"

#include "backends/lab/core/faults/faultytask.h"
#include "backends/lab/core/operations/vmconfig.h"
#include "backends/lab/core/pve/parameters.h"
#include "backends/lab/core/world.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// The parts of a path below /api2/json.
QList<QByteArray> partsOfRequest(const ApiRequest &request)
{
    return request.path.split('/').mid(3);
}

/// The VMID that is asked for, or that the path names; 0 for none.
int vmidOf(const ApiRequest &request)
{
    const Parameters query = decodeForm(request.query);
    const Parameters body = decodeForm(request.body);
    for (const Parameters &parameters : {body, query}) {
        for (const QString &name : {u"newid"_s, u"vmid"_s}) {
            if (const int vmid = parameters.value(name).toInt()) {
                return vmid;
            }
        }
    }
    const QList<QByteArray> parts = partsOfRequest(request);
    return parts.value(2) == "qemu" ? parts.value(3).toInt() : 0;
}

/// Somebody with all rights was faster.
void steal(World &world, const ApiRequest &request)
{
    const int vmid = vmidOf(request);
    if (vmid == 0 || world.vms.contains(vmid) || world.hosts.isEmpty()) {
        return;
    }
    const QList<QByteArray> parts = partsOfRequest(request);
    const QString named = QString::fromUtf8(parts.value(1));
    const bool isKnown = parts.value(0) == "nodes" && world.hosts.contains(named);
    Vm vm;
    vm.vmid = vmid;
    vm.host = isKnown ? named : world.hosts.firstKey();
    vm.maker = {u"root@pam"_s, {}};
    vm.created = world.scheduler.now();
    vm.powerChanged = vm.created;
    vm.config[u"name"_s] = u"somebody-elses"_s;
    completeNewConfig(world, vm.config);
    world.vms.emplace(vmid, std::move(vm));
}

ApiResponse lockTimeout(const ApiRequest &request)
{
    const int vmid = vmidOf(request);
    const bool isCreate = request.method == "POST" && partsOfRequest(request).value(2) == "qemu"
        && partsOfRequest(request).size() == 3;
    const QString text = lockTimeoutText(vmid);
    return errorResponse(500, isCreate ? u"unable to create VM %1 - "_s.arg(vmid) + text : text);
}

ApiResponse nothingWritten()
{
    ApiResponse response = bareResponse(0, {});
    response.isLost = true;
    return response;
}

/// What the client gets in place of an answer.
ApiResponse replacement(FaultKind kind)
{
    switch (kind) {
    case FaultKind::NoRoute:
        return bareResponse(595, "No route to host");
    case FaultKind::NoAnswer:
        return bareResponse(596, "Connection timed out");
    default:
        return nothingWritten();
    }
}

} // namespace

void passFaulty(World &world,
    const Fault &fault,
    const ApiRequest &request,
    const ApiResponder &respond,
    const std::function<void(const ApiRequest &, const ApiResponder &)> &carryOut)
{
    const auto answerLater
        = [&world, respond](std::chrono::milliseconds wait, const ApiResponse &response) {
              world.scheduler.after(wait, [respond, response] { respond(response); });
          };
    switch (fault.kind) {
    case FaultKind::LockTimeout:
        answerLater(timing::kLockWait, lockTimeout(request));
        return;
    case FaultKind::Says:
        respond(errorResponse(fault.status, fault.words));
        return;
    case FaultKind::Refused:
        answerLater(timing::kLateRefusal, bareResponse(401, "Authentication failed!"));
        return;
    case FaultKind::NoRoute:
    case FaultKind::NoAnswer:
    case FaultKind::Closed:
        if (fault.when == FaultMoment::Before) {
            answerLater(timing::kLateRefusal, replacement(fault.kind));
        } else {
            carryOut(request,
                [respond, kind = fault.kind](const ApiResponse &) { respond(replacement(kind)); });
        }
        return;
    case FaultKind::StolenVmid:
        if (request.method != "GET") {
            steal(world, request);
            carryOut(request, respond);
        } else { // between being told that it is free and taking it
            carryOut(request, [&world, request, respond](const ApiResponse &response) {
                steal(world, request);
                respond(response);
            });
        }
        return;
    case FaultKind::NoQuorum:
        loseQuorum(world, fault);
        carryOut(request, respond);
        return;
    case FaultKind::FullStorage:
        fillStorage(world, {}, fault);
        carryOut(request, respond);
        return;
    case FaultKind::Slow:
        if (fault.when == FaultMoment::Before) {
            world.scheduler.after(
                fault.duration, [carryOut, request, respond] { carryOut(request, respond); });
        } else {
            carryOut(request, [answerLater, wait = fault.duration](const ApiResponse &response) {
                answerLater(wait, response);
            });
        }
        return;
    case FaultKind::WorkerDeath: // hits tasks only
        carryOut(request, respond);
        return;
    }
}

} // namespace castello::lab
