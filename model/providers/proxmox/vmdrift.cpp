// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/vmdrift.h"

#include "model/providers/proxmox/machinecards.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/processortype.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void compare(QList<AttributeChange> &changes,
    const QString &attribute,
    const QString &before,
    const QString &after)
{
    if (before != after) {
        changes.append({attribute, before, after});
    }
}

void compareDisks(QList<AttributeChange> &changes, const Machine &machine, const ObservedVm &vm)
{
    if (vm.disks.isEmpty()) {
        return;
    }
    for (const DiskMatch &disk : matchDisks(machine, vm)) {
        if (disk.isMissing() || disk.isTooSmall()) {
            changes.append(
                {disk.volume.isEmpty() ? u"systemDisk"_s : QString("dataDisks."_L1 + disk.volume),
                    disk.isMissing() ? QString() : disk.found.toString(),
                    disk.asked.toString()});
        }
    }
}

QString cardText(const QList<MacAddress> &cards)
{
    QStringList texts;
    for (const MacAddress &mac : cards) {
        if (mac != MacAddress()) {
            texts.append(mac.toString());
        }
    }
    return texts.join(", "_L1);
}

void compareCards(QList<AttributeChange> &changes, const Machine &machine, const ObservedVm &vm)
{
    QList<MacAddress> asked;
    for (const MachineInterface &card : machine.interfaces) {
        asked.append(card.mac);
    }
    if (!matchCards(machine.id.uuid, asked, vm.macs).isRight()) {
        changes.append({u"mac"_s, cardText(vm.macs), cardText(asked)});
    }
}

} // namespace

QList<AttributeChange> driftOf(const Machine &machine, const ObservedVm &vm)
{
    QList<AttributeChange> changes;
    if (vm.claim) {
        compare(changes, u"name"_s, vm.claim->machineName, machine.name);
    }
    if (vm.cores > 0) {
        compare(changes, u"cores"_s, QString::number(vm.cores), QString::number(machine.cores));
    }
    if (vm.memory.count > 0) {
        compare(changes, u"memory"_s, vm.memory.toString(), machine.memory.toString());
    }
    compareDisks(changes, machine, vm);
    if (vm.address) {
        compare(changes, u"address"_s, vm.address->toString(), machine.address().toString());
    }
    if (!machine.proxmox.cpuType.isEmpty()
        && !isProcessorAsked(vm.proxmox.cpuType, machine.proxmox.cpuType)) {
        compare(changes, u"cpuType"_s, vm.proxmox.cpuType, machine.proxmox.cpuType);
    }
    if (!vm.macs.isEmpty()) {
        compareCards(changes, machine, vm);
    }
    if (changes.isEmpty() && vm.proxmox.hasPendingHardware) {
        changes.append({u"hardware"_s, u"pending"_s, u"applied"_s});
    }
    return changes + deviceDrift(machine, vm);
}

} // namespace castello
