// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/providerui.h"

namespace castello {

/// Lists the Talos images on the hosts, deletes unused ones, and uploads a missing one.
[[nodiscard]] ProviderTool imageCacheTool();

} // namespace castello
