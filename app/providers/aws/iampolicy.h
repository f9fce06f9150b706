// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// The IAM policy that Castello needs, as JSON.
[[nodiscard]] QString iamPolicy();

} // namespace castello
