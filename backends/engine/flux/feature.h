// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/feature.h"

namespace castello::steps {

[[nodiscard]] Feature fluxFeature();
[[nodiscard]] QList<StepHandler> fluxSteps();
[[nodiscard]] QList<StepHandler> longhornRemovalSteps();

} // namespace castello::steps
