// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/judge.h"
#include "model/base/text.h"
#include "model/providers/proxmox/machinedevices.h"

namespace castello::preflighting {

using namespace Qt::StringLiterals;

namespace {

/// The names of those that would use the device, once for each use.
QStringList usersOf(const Judge &judge, const QString &host, const QString &device)
{
    QStringList users;
    for (const Machine &machine : judge.machinesOn(host)) {
        users += QStringList(devicesOf(machine).count(device), machine.name);
    }
    for (const ObservedVm &vm : judge.view.runningVms) {
        // A VM that gives the device up may be changed after the one that takes it.
        const bool isCounted
            = std::ranges::any_of(judge.machinesOn(host), [&](const Machine &machine) {
                  return vm.systemUuid == machine.id.uuid && devicesOf(machine).contains(device);
              });
        if (vm.host.host == host && !isCounted) {
            users += QStringList(mappedDevices(vm).values().count(device), vm.name);
        }
    }
    return users;
}

void judgeDevice(Judge &judge, const QString &host, const QString &device)
{
    const DeviceMapping mapping = judge.view.mappings.value(host).value(device);
    const QString subject = u".hosts."_s + host;
    const QString remedy = Text::tr("set up the device in Proxmox under Datacenter, Resource "
                                    "Mappings, or place the machine on another host");
    if (mapping.devices == 0) {
        judge.error(u"device"_s,
            subject,
            Text::tr("the host %1 has no device in the resource mapping %2").arg(host, device),
            remedy);
    } else if (!mapping.errors.isEmpty()) {
        judge.error(u"device"_s,
            subject,
            Text::tr("the resource mapping %2 does not match the hardware of %1: %3")
                .arg(host, device, mapping.errors.join(u"; ")),
            remedy);
    } else if (mapping.isMediated) {
        judge.error(u"device"_s,
            subject,
            Text::tr(
                "the resource mapping %1 is for mediated devices, which Castello cannot attach")
                .arg(device),
            Text::tr("use a mapping of whole devices or of SR-IOV functions"));
    } else if (const QStringList users = usersOf(judge, host, device);
        users.size() > mapping.devices) {
        judge.error(u"device"_s,
            subject,
            Text::tr("the resource mapping %2 has %n device(s) on %1, too few for: %3",
                nullptr,
                mapping.devices)
                .arg(host, device, users.join(u", ")),
            Text::tr("free a PCI or USB device first, add one to the resource mapping, or place "
                     "the machine on another host"));
    }
}

} // namespace

void judgeDevices(Judge &judge)
{
    for (const QString &host : judge.view.mappings.keys()) {
        QStringList devices;
        for (const Machine &machine : judge.machinesOn(host)) {
            devices += devicesOf(machine);
        }
        devices.removeDuplicates();
        for (const QString &device : std::as_const(devices)) {
            if (judge.may(u"/mapping/"_s + device, u"Mapping.Use"_s)) {
                judgeDevice(judge, host, device);
            }
        }
    }
}

} // namespace castello::preflighting
