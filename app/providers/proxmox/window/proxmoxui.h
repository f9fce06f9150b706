// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/providerui.h"

namespace castello {

[[nodiscard]] ProviderUi proxmoxUi();

} // namespace castello
