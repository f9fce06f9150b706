// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/plan/plan.h"

namespace castello {

/// What a plan does to machines, services, Git and data: a translated sentence for each.
[[nodiscard]] QStringList summarySentences(const Plan &plan, const Castle &castle);

} // namespace castello
