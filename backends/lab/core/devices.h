// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/world.h"

namespace castello::lab {

// PCI and USB devices of VMs. Source: qemu-server 9.2 PVE::QemuServer::PCI and PVE::QemuMigrate
// prepare.

[[nodiscard]] bool isDeviceKey(const QString &key);
/// As a key of World::mappings; empty for a raw device and for any other setting.
[[nodiscard]] QString mappingOf(const QString &key, const QString &value);

/// Proxmox's error, or empty if every device is available.
[[nodiscard]] QString deviceObstacleToStart(const World &world, const Vm &vm);
[[nodiscard]] QString deviceObstacleToMigration(
    const World &world, const Vm &vm, const QString &target);

} // namespace castello::lab
