// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/steps/stepvm.h"

#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/steps/proxmoxtasks.h"
#include "backends/providers/proxmox/vmplaces.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello::proxmox {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kBetweenLooks {5};

} // namespace

std::unexpected<Error> notOurs(const Step &step)
{
    return failure(ErrorCode::Conflict,
        Text::tr("VM %1 is no longer the machine %2, or Castello cannot confirm that it belongs to "
                 "this castle, so the VM was not changed. Check it in Proxmox and plan again")
            .arg(step.vm, step.subject));
}

Async<std::optional<ObservedVm>> readOwnVm(
    ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    auto vm = co_await proxmox->readVm(*step.host, vmidOf(step), stop);
    if (!vm) {
        co_return std::unexpected(std::move(vm).error());
    }
    if (*vm) {
        (*vm)->isOwnClone = cluster->isOwnClone(**vm);
        const auto owner = step.whose(**vm, {});
        if (!owner) {
            co_return std::unexpected(owner.error());
        }
        if (*owner == Whose::NotOurs) {
            co_return notOurs(step);
        }
    }
    if (*vm && isOnItsWay(**vm)) {
        co_return std::unexpected(onItsWay(vmidOf(step)));
    }
    co_return *vm;
}

Async<ObservedVm> readExistingVm(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    CASTELLO_CO_TRY(vm, readOwnVm(cluster, step, stop));
    if (!vm) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("VM %1 of machine %2 no longer exists; plan again")
                .arg(step.vm, step.subject));
    }
    co_return *vm;
}

Async<std::optional<ObservedVm>> readProvenVm(
    ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const auto isIt = [&step](const ObservedVm &seen) { return seen.id == step.vm; };
    const auto proxmox = cluster->client;
    CASTELLO_CO_TRY(listed, proxmox->listVms(stop));
    const int vmid = vmidOf(step);
    const bool isListed = std::ranges::contains(listed, vmid, &VmSummary::vmid);
    const QList<VmidRange> ranges = vmidsOf(*cluster, listed) + QList<VmidRange> {{vmid, vmid}};
    CASTELLO_CO_TRY(
        vms, proxmox->observeVms(listed, cluster->settings.pool, ranges, cluster->knownVms, stop));
    CASTELLO_CO_CHECK(readMovedVms(cluster, &vms, stop));
    const auto itself = std::ranges::find_if(vms, isIt);
    const QString listedAs = itself == vms.end() ? QString() : itself->listedAs;
    // What is here now may be another VM than the one that was known by this number.
    vms.removeIf(isIt);
    cluster->knownVms = vms;
    const auto read = co_await proxmox->readVm(*step.host, vmid, stop);
    if (read && *read) {
        cluster->knownVms.append(**read);
        cluster->knownVms.last().listedAs = listedAs;
    }
    const bool isHidden = !read
        && (read.error().code == ErrorCode::PermissionDenied
            || (read.error().code == ErrorCode::NotFound && !isListed));
    if (isHidden) {
        co_return notOurs(step); // somebody else's by now
    }
    if (!read) {
        co_return std::unexpected(read.error());
    }
    if (!*read) {
        co_return std::nullopt;
    }
    std::optional<ObservedVm> vm = **read;
    vm->isOwnClone = cluster->isOwnClone(*vm);
    cluster->markOwnClones(vms);
    const auto owner = step.whose(*vm, vms);
    if (!owner) {
        co_return std::unexpected(owner.error());
    }
    if (*owner == Whose::NotOurs) {
        co_return notOurs(step);
    }
    if (isOnItsWay(*vm)) {
        co_return std::unexpected(onItsWay(vmid));
    }
    co_return vm;
}

Async<TaskOutcome> followOrLook(ProxmoxPointer cluster,
    StepOrder step,
    Result<Upid> begun,
    VmCondition isDone,
    StepNotes *context,
    std::stop_token stop,
    std::chrono::seconds patience)
{
    if (begun) {
        auto outcome = co_await followTask(cluster, step, kTaskFact, *begun, context, stop);
        co_return outcome;
    }
    if (begun.error().code != ErrorCode::UnknownOutcome) {
        co_return std::unexpected(begun.error());
    }
    for (auto waited = kBetweenLooks; waited <= patience; waited += kBetweenLooks) {
        context->report(
            Text::tr("checking the state of VM %1, because a response from Proxmox was lost")
                .arg(step.vm));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kBetweenLooks, stop));
        const auto vm = co_await readOwnVm(cluster, step, stop);
        if (vm && isDone(*vm, step.wantedMachine())) {
            co_return TaskOutcome {};
        }
        const bool mayComeYet = vm || vm.error().code == ErrorCode::Unreachable
            || vm.error().code == ErrorCode::Timeout;
        if (!mayComeYet) {
            co_return std::unexpected(vm.error());
        }
    }
    co_return std::unexpected(begun.error());
}

} // namespace castello::proxmox
