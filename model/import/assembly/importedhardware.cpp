// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/assembly/assembly.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <QMap>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void recordList(
    Assembly &assembly, const SourcePlace &place, const QString &subject, const QStringList &names)
{
    if (!names.isEmpty()) {
        assembly.found.report.add(
            {ImportNote::Kind::Read, place, subject, {}, {}, names.join(u", ")});
    }
}

/// What all machines have is said once, for the cluster.
void takeCommonImage(Assembly &assembly)
{
    FoundImage common = *assembly.machines.first().image;
    for (const FoundMachine &machine : std::as_const(assembly.machines)) {
        common.extensions.removeIf(
            [&machine](const QString &name) { return !machine.image->extensions.contains(name); });
        if (machine.image->kernelArgs != common.kernelArgs) {
            common.kernelArgs.clear(); // their order matters
        }
    }
    assembly.castle.cluster.extensions = common.extensions;
    assembly.castle.cluster.kernelArgs = common.kernelArgs;
    recordList(
        assembly, assembly.machines.first().place, u"cluster.extensions"_s, common.extensions);
    recordList(
        assembly, assembly.machines.first().place, u"cluster.kernelArgs"_s, common.kernelArgs);
}

void takeStorages(Group &group, FoundMachine machine, const QString &ofProvider)
{
    const QString ofSystem = machine.storage.isEmpty() ? ofProvider : machine.storage;
    group.proxmox.storage = ofSystem == ofProvider ? QString() : ofSystem;
    for (const auto &[name, size] : group.dataDisks.asKeyValueRange()) {
        const qsizetype index = machine.dataDisks.indexOf(size);
        if (index < 0) {
            continue;
        }
        machine.dataDisks[index] = {}; // another disk may have the same size
        if (const QString storage = machine.dataStorages.value(index);
            !storage.isEmpty() && storage != ofSystem) {
            group.diskOptions[name].storage = storage;
        }
    }
}

void takeDevices(Assembly &assembly,
    Group &group,
    const QString &key,
    QStringList FoundMachine::*found,
    QStringList &shared,
    std::optional<QStringList> MachineOverride::*own)
{
    const QMap<int, qsizetype> places = assembly.places.value(group.key);
    const auto devicesAt = [&](qsizetype index) { return assembly.machines.at(index).*found; };
    if (std::ranges::count(places, devicesAt(places.first()), devicesAt) == places.size()) {
        shared = devicesAt(places.first());
    }
    for (const auto &[ordinal, index] : places.asKeyValueRange()) {
        recordList(assembly,
            assembly.machines.at(index).place,
            machineKey(group.key, ordinal) + u'.' + key,
            devicesAt(index));
        if (devicesAt(index) != shared) {
            group.overrides[ordinal].*own = devicesAt(index);
        }
    }
}

} // namespace

void settleHardware(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    takeCommonImage(assembly);
    for (Group &group : castle.groups) {
        const FoundMachine &first = assembly.machines.at(assembly.places.value(group.key).first());
        group.extensions = first.image->extensions;
        group.extensions.removeIf(
            [&castle](const QString &name) { return castle.cluster.extensions.contains(name); });
        group.kernelArgs = first.image->kernelArgs.sliced(castle.cluster.kernelArgs.size());
        group.hasSecureBoot = first.hasSecureBoot;
        recordList(assembly, first.place, group.key + u".extensions"_s, group.extensions);
        recordList(assembly, first.place, group.key + u".kernelArgs"_s, group.kernelArgs);
        takeStorages(group, first, proxmoxOf(castle.providers.first()).diskStorage);
        takeDevices(assembly,
            group,
            u"pciDevices"_s,
            &FoundMachine::pciDevices,
            group.pciDevices,
            &MachineOverride::pciDevices);
        takeDevices(assembly,
            group,
            u"usbDevices"_s,
            &FoundMachine::usbDevices,
            group.usbDevices,
            &MachineOverride::usbDevices);
    }
}

} // namespace castello
