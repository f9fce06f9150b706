// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"
#include "backends/engine/workflow/engine.h"

/// Keeps track of a cloud cluster's charges around each plan and run. Nothing here affects a
/// cluster that is not in a cloud.

namespace castello {

/// Names the account and region in each plan. A destroy that finds nothing closes the record.
[[nodiscard]] Feature cloudCostsFeature();

/// Records the location before a deploy creates anything. Errors: the file cannot be written.
[[nodiscard]] Result<void> recordBeforeRun(const PlannedWorld &planned);

/// Closes the record after a complete destroy. After an incomplete run it finds out what is
/// charged. Returns the text that the user must see; it may be empty.
[[nodiscard]] QCoro::Task<QString> reviewAfterRun(
    PlannedWorld planned, bool isComplete, std::stop_token stop);

} // namespace castello
