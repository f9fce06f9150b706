// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/catalog.h"
#include "backends/providers/aws/api/instances.h"
#include "backends/providers/aws/tenancy.h"
#include "backends/providers/aws/vpcsteps.h"

namespace castello::aws {

/// The castle's instances, without those that are terminated. `withDisks` takes one more request.
[[nodiscard]] Async<QList<ObservedVm>> lookAtVms(
    TenancyPointer at, bool withDisks, std::stop_token stop);

/// Talos's official one. Errors: NotFound.
[[nodiscard]] Async<Image> talosImageFor(
    TenancyPointer at, QString instanceType, std::stop_token stop);

/// Dry runs of the launch, one for each instance type of these machines. Without a subnet in
/// `network`, AWS tries the default VPC. Errors: PermissionDenied; Cancelled. Other refusals say
/// nothing about the real launch, and are ignored.
[[nodiscard]] Async<void> dryRunLaunches(
    TenancyPointer at, QList<Machine> machines, OwnNetwork network, std::stop_token stop);

/// CreateVm: until it runs. Returns the id.
[[nodiscard]] Async<QString> launchMachine(Work work, StepOrder order);

/// StartVm, ShutDownVm, StopVm, ConfigureVm or DestroyVm. Errors: also Conflict, when the instance
/// is not surely ours any more. If AWS has no capacity to start an instance after a change of type,
/// the instance is started with its former type, and the error says how the machine is now.
[[nodiscard]] Async<void> changeInstance(Work work, StepOrder order);

} // namespace castello::aws
