// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/run/history.h"

namespace castello {

/// Expects of each step what steps of its kind took in earlier runs (the middle one of them), so
/// that the critical path and the time that is left are those of this hardware. Kinds that were
/// seen fewer than three times keep what is usual.
void learnFrom(const QList<RunRecord> &history, Plan &plan);

} // namespace castello
