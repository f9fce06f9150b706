// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/tenancy.h"

namespace castello::aws {

/// What would fail if these machines were made: zones, types, images, quota, Elastic IPs, and
/// what dry runs show.
/// Errors: those of the keys; Cancelled.
[[nodiscard]] Async<QList<Diagnostic>> checkReadiness(
    TenancyPointer at, QList<Machine> created, std::stop_token stop);

/// The same if machines got other instance types. That comes last in a run, when the castle has
/// just its own machines.
[[nodiscard]] Async<QList<Diagnostic>> checkResize(TenancyPointer at, std::stop_token stop);

} // namespace castello::aws
