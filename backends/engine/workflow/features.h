// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"

namespace castello {

/// All features, in the order in which their hooks run. Use the result for one plan only.
[[nodiscard]] QList<Feature> engineFeatures();

} // namespace castello
