// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/tenancy.h"

namespace castello::aws {

/// What would fail if these machines were made: zones, types, images, quota, rights.
/// Errors: those of the keys; Cancelled.
[[nodiscard]] Async<QList<Diagnostic>> checkReadiness(
    TenancyPointer at, QList<Machine> created, std::stop_token stop);

/// What would fail if these machines got their instance types: offerings, images, quota.
[[nodiscard]] Async<QList<Diagnostic>> checkTypes(
    TenancyPointer at, QList<Machine> machines, std::stop_token stop);

} // namespace castello::aws
