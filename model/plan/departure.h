// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plan.h"

namespace castello {

/// Of the plan of a destroy, what leaves the machines there: certificates and volumes are kept, and
/// the VMs are switched off.
[[nodiscard]] Plan departureOf(Plan destroy);

} // namespace castello
