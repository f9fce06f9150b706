// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/machinedevices.h"

#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;

QStringList devicesOf(const Hardware &hardware)
{
    QStringList devices;
    for (const QString &mapping : hardware.pciDevices) {
        devices.append(u"pci/"_s + mapping);
    }
    for (const QString &mapping : hardware.usbDevices) {
        devices.append(u"usb/"_s + mapping);
    }
    return devices;
}

QMap<QString, QString> mappedDevices(const ObservedVm &vm)
{
    QMap<QString, QString> devices;
    for (const auto &[slot, mapping] : vm.proxmox.devices.asKeyValueRange()) {
        if (!mapping.isEmpty()) {
            devices.insert(slot, (slot.startsWith(u"usb") ? u"usb/"_s : u"pci/"_s) + mapping);
        }
    }
    return devices;
}

DeviceChanges deviceChanges(const Hardware &wanted, const ObservedVm &vm)
{
    DeviceChanges changes;
    QStringList missing = devicesOf(wanted);
    QStringList managed = vm.claim ? vm.claim->devices : QStringList();
    for (const auto &[slot, device] : mappedDevices(vm).asKeyValueRange()) {
        const bool isManaged = managed.removeOne(device);
        if (!missing.removeOne(device)) {
            (isManaged ? changes.detached : changes.unmanaged).append(slot);
        }
    }
    for (const QString &device : std::as_const(missing)) {
        const QString pattern = device.startsWith(u"usb/") ? u"usb%1"_s : u"hostpci%1"_s;
        int number = 0;
        while (changes.attached.contains(pattern.arg(number))
            || (vm.proxmox.devices.contains(pattern.arg(number))
                && !changes.detached.contains(pattern.arg(number)))) {
            ++number;
        }
        changes.detached.removeOne(pattern.arg(number)); // the new device replaces it
        changes.attached.insert(pattern.arg(number), device.section(u'/', 1));
    }
    return changes;
}

QList<AttributeChange> deviceDrift(const Hardware &wanted, const ObservedVm &vm)
{
    const DeviceChanges changes = deviceChanges(wanted, vm);
    const QStringList changed = changes.attached.keys() + changes.detached;
    QList<AttributeChange> drift;
    const auto compare
        = [&](const QString &attribute, const QString &bus, const QStringList &after) {
              if (changed.filter(bus).isEmpty()) {
                  return;
              }
              QStringList before;
              for (const QString &slot : mappedDevices(vm).keys().filter(bus)) {
                  if (!changes.unmanaged.contains(slot)) {
                      before.append(vm.proxmox.devices.value(slot));
                  }
              }
              drift.append({attribute, before.join(u", "), after.join(u", ")});
          };
    compare(u"pciDevices"_s, u"hostpci"_s, wanted.pciDevices);
    compare(u"usbDevices"_s, u"usb"_s, wanted.usbDevices);
    return drift;
}

QString obstacleToLiveMigration(const ObservedVm &vm)
{
    if (!vm.proxmox.devices.isEmpty()) {
        return Text::tr("the VM has a PCI or USB device");
    }
    const QString type = vm.proxmox.cpuType.section(u',', 0, 0);
    return type == u"host" || type == u"max"
        ? Text::tr("the VM's CPU type “%1” depends on the processor of the host").arg(type)
        : QString();
}

} // namespace castello
