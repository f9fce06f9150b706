// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/observed.h"
#include "model/plan/plan.h"

#include <QMap>

namespace castello {

// PCI and USB devices, by resource mapping. A device is named as below `/mapping` in the paths of
// Proxmox's privileges: `pci/gpu`, `usb/zigbee`.

/// A mapping that is listed twice gives two devices.
[[nodiscard]] QStringList devicesOf(const Hardware &hardware);

/// Those with a mapping, by slot (`hostpci0`, `usb0`).
[[nodiscard]] QMap<QString, QString> mappedDevices(const ObservedVm &vm);

struct DeviceChanges
{
    QMap<QString, QString> attached; ///< slot → name of the mapping
    QStringList detached; ///< slots
    QStringList unmanaged; ///< slots of devices that were added by hand, and stay
};

[[nodiscard]] DeviceChanges deviceChanges(const Hardware &wanted, const ObservedVm &vm);

/// The same as the attributes `pciDevices` and `usbDevices`.
[[nodiscard]] QList<AttributeChange> deviceDrift(const Hardware &wanted, const ObservedVm &vm);

/// Why the VM's devices or CPU type rule out a live migration, translated; empty if they do not.
/// Source: qemu-server 9.2 PVE::QemuMigrate prepare.
[[nodiscard]] QString obstacleToLiveMigration(const ObservedVm &vm);

} // namespace castello
