// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/tofu/tofuproject.h"

namespace castello {

/// ProviderKind::addToTofu
void addProxmoxToTofu(const TofuInput &input, TofuProject &project);

} // namespace castello
