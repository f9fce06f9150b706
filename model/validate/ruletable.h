// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/validate/rulecatalogue.h"

#include <span>

namespace castello {

/// The rules that belong to no provider.
[[nodiscard]] std::span<const RuleEntry> generalRules();

} // namespace castello
