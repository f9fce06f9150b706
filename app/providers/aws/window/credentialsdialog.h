// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/providerui.h"

namespace castello {

/// Asks for AWS access keys or a profile, and offers the IAM policy.
[[nodiscard]] ProviderTool awsCredentialsTool();

} // namespace castello
