// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "model/plan/plan.h"
#include "model/preview/impact.h"

namespace castello::cli {

/// The sum first, then machine by machine, then what a person should know.
void showPlan(const Console &console, const Plan &plan);
/// Reboots, data loss, exposure and cost, a line each.
void showImpact(const Console &console, const QList<Impact> &impacts);

} // namespace castello::cli
