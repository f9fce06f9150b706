// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/providers/stepnotes.h"

#include <stop_token>

namespace castello {

/// Does the work of steps. The runner knows no backend, the executor no order.
class StepExecutor
{
public:
    StepExecutor() = default;
    StepExecutor(const StepExecutor &) = delete;
    StepExecutor &operator=(const StepExecutor &) = delete;
    virtual ~StepExecutor() = default;

    /// Does one step, or finds that it was done. Returns what came of it, translated, for the
    /// display. Must end soon after stop is requested, with Cancelled. `context` lives until the
    /// task ends.
    [[nodiscard]] virtual Async<QString> execute(
        Step step, StepNotes *context, std::stop_token stop)
        = 0;
};

} // namespace castello
