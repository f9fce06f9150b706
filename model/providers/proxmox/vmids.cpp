// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/vmids.h"

#include "model/providers/proxmox/freevmids.h"

#include <QCoreApplication>
#include <QSet>

namespace castello {

namespace {

using Taken = QSet<int>;

std::optional<int> firstFree(const Castle &castle, const Machine &machine, const Taken &taken)
{
    if (!machine.proxmox.vmids.isSet()) {
        return firstUnreservedVmid(castle, taken);
    }
    for (int vmid = machine.proxmox.vmids.first; vmid <= machine.proxmox.vmids.last; ++vmid) {
        if (!taken.contains(vmid)) {
            return vmid;
        }
    }
    return std::nullopt;
}

} // namespace

Result<void> placeMachines(PlanDraft &draft, const QString &provider)
{
    Taken taken;
    for (const ObservedVm &vm : std::as_const(draft.world.vms)) {
        if (vm.host.provider == provider) {
            taken.insert(vm.id.toInt());
        }
    }
    // First who has one, then who gets the preferred one, so that nobody is pushed aside by a
    // machine that has to look for another.
    QList<Machine> searching;
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const ObservedVm *vm = draft.findVm(machine.id);
        if ((vm != nullptr ? vm->host : machine.host).provider != provider) {
            continue;
        }
        if (vm != nullptr) {
            const bool returns = draft.isRemade(machine.id) && machine.host.provider == provider;
            draft.places.insert(machine.id, {returns ? machine.host : vm->host, vm->id});
        } else if (const int usual = machine.preferredId.toInt();
            usual != 0 && machine.proxmox.vmids.contains(usual) && !taken.contains(usual)) {
            draft.places.insert(machine.id, {machine.host, machine.preferredId});
            taken.insert(usual);
        } else {
            searching.append(machine);
        }
    }
    for (const Machine &machine : std::as_const(searching)) {
        const auto vmid = firstFree(draft.castle, machine, taken);
        if (!vmid) {
            return failure(ErrorCode::Conflict,
                QCoreApplication::translate("castello::Planner",
                    "every VMID from %1 to %2 is in use, so none is left for %3; extend “vmids” of "
                    "group “%4”")
                    .arg(machine.proxmox.vmids.first)
                    .arg(machine.proxmox.vmids.last)
                    .arg(machine.name, machine.groupKey));
        }
        draft.places.insert(machine.id, {machine.host, QString::number(*vmid)});
        taken.insert(*vmid);
    }
    return {};
}

} // namespace castello
