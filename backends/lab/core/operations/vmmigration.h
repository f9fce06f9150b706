// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/world.h"

namespace castello::lab {

/// How a VM is to be moved to another host.
struct MigrationRequest
{
    QString target;
    bool isOnline = false; ///< while it runs
    /// What a VM that runs has on storages of its host alone goes along; it always does with one
    /// that is off.
    bool takesLocalDisks = false;
};

/// Why a VM cannot be moved, as one is told at once; empty when it may be tried.
[[nodiscard]] QString migrationObstacle(
    World &world, const Vm &vm, const MigrationRequest &request);

/// The worker of a migration. The VM is locked (`migrate`) from its beginning to its end, its
/// config moves into the folder of the other host in between, and its guest notices nothing. What
/// cannot be moved stays where it is, as it was.
/// Source: qemu-server 9.2 PVE::QemuMigrate, pve-guest-common 6 PVE::AbstractMigrate.
[[nodiscard]] Work migrateVm(
    World *world, Task *task, QString host, int vmid, MigrationRequest request);

/// The worker of a call that moves a VM under HA: ends when the manager has been told, which then
/// moves the VM by itself, with everything that it has.
/// Source: qemu-server 9.2 PVE::API2::Qemu migrate_vm, pve-ha-manager 5.2 PVE::HA::Resources::PVEVM
/// migrate.
[[nodiscard]] Work requestHaMigration(World *world, Task *task, int vmid, QString target);

/// Moves a VM's config into the folder of another host and does nothing else: what the HA manager
/// does with a host that was fenced. Only what is on shared storages is found there.
/// Source: pve-ha-manager 5 PVE::HA::Env::PVE2 steal_service, PVE::HA::Manager
/// $fence_recovery_cleanup.
void stealVm(World &world, int vmid, const QString &target);

/// The VMs on `target` that an HA rule keeps apart from this one.
[[nodiscard]] QList<int> blockingHaResources(const World &world, int vmid, const QString &target);

} // namespace castello::lab
