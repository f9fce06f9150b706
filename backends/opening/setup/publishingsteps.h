// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/opening/setup/setupchecks.h"

namespace castello {

/// What the user must do outside Castello so that the applications that follow a branch are
/// published. Castello cannot check these steps before a deploy, so each is a warning.
[[nodiscard]] SetupCheck publishingSteps(const Castle &castle);

} // namespace castello
