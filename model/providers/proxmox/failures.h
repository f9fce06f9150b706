// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/diagnosis.h"

#include <span>

namespace castello {

/// ProviderKind::failures
[[nodiscard]] std::span<const FailureSignature> proxmoxFailures();

} // namespace castello
