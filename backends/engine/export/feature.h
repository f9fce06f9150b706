// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"

namespace castello::steps {

[[nodiscard]] Feature exportFeature();

} // namespace castello::steps
