// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/client/labclient.h"
#include "model/castle/castle.h"

namespace castello {

/// In the lab each castle has an infrastructure repository of its own, as its folder is.
/// Precondition: the castle names one.
[[nodiscard]] QString labInfrastructure(const Castle &castle);

/// What the lab must have so that this castle can be rehearsed.
[[nodiscard]] LabFurniture furnitureFor(const Castle &castle);

} // namespace castello
