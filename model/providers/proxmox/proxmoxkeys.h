// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/providerkind.h"

namespace castello::grammar {

/// ProviderKind::keys
[[nodiscard]] const ProviderKeys &proxmoxKeys();

} // namespace castello::grammar
