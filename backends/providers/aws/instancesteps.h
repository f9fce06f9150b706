// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/catalog.h"
#include "backends/providers/aws/api/instances.h"
#include "backends/providers/aws/tenancy.h"

namespace castello::aws {

/// The castle's instances, without those that are terminated. `withDisks` takes one more request.
[[nodiscard]] Async<QList<ObservedVm>> lookAtVms(
    TenancyPointer at, bool withDisks, std::stop_token stop);

/// Talos's official one. Errors: NotFound.
[[nodiscard]] Async<Image> talosImageFor(
    TenancyPointer at, QString instanceType, std::stop_token stop);

/// CreateVm: until it runs. Returns the id.
[[nodiscard]] Async<QString> launchMachine(Work work, StepOrder order);

/// StartVm, ShutDownVm, StopVm, ConfigureVm or DestroyVm. Errors: also Conflict, when the instance
/// is not surely ours any more.
[[nodiscard]] Async<Move> nextOfInstance(TenancyPointer at, StepOrder order, std::stop_token stop);

/// After a StartVm that AWS refused for want of the new instance type: starts it as the type that
/// it had. Always an error, which says how the machine is now.
[[nodiscard]] Async<void> takeResizeBack(
    Work work, StepOrder order, QString formerType, Error refusal);

} // namespace castello::aws
