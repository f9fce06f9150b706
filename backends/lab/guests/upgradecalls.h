// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/callresult.h"
#include "backends/lab/guests/talosmachine.h"

/// What a running machine does for an upgrade. Source: Talos v1.14.0-rc.1 internal/app/lifecycle,
/// machined's v1alpha1_server.go and bootloader/sdboot, cmd/installer's preflight.go.

namespace castello::lab {

/// Errors: NotFound, Unknown.
[[nodiscard]] CallResult<void> pullImage(
    GuestPark &park, TalosMachine &machine, const QString &image);
/// The name under which it is kept. Errors: also Unimplemented, before v1.13.
[[nodiscard]] CallResult<QString> pullByImageService(
    GuestPark &park, TalosMachine &machine, const QString &image);

struct InstallerRun
{
    int exitCode = 0;
    QString words;
};

/// Checks nothing of the cluster. A second one in a boot overwrites the Talos that runs. Errors:
/// Unimplemented, before v1.13; Internal, for a name that no pull gave.
[[nodiscard]] CallResult<InstallerRun> install(
    GuestPark &park, TalosMachine &machine, const QString &name);
/// MachineService.Upgrade. Errors: as pullImage; Unknown, where etcd would lose its quorum.
[[nodiscard]] CallResult<void> installAndReboot(
    GuestPark &park, TalosMachine &machine, const QString &image);
void reboot(TalosMachine &machine);

/// Errors: InvalidArgument, since v1.11. Source: pkg/machinery/compatibility, and RuntimeValidate.
[[nodiscard]] CallResult<void> requireRunnableKubernetes(
    const TalosMachine &machine, const MachineConfig &config);

} // namespace castello::lab
