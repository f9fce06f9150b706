// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"

#include <stop_token>

/// Who can open the castle's encrypted files: whoever `secrets.operators` names, and nobody else.
/// Files that were made before somebody came or went are encrypted anew.

namespace castello {

/// Files that are not there, or cannot be read, count as shared: others tell about those.
[[nodiscard]] bool areSecretsShared(const Site &site);

/// Errors: InvalidInput when we would lock ourselves out; as shareSopsFile.
[[nodiscard]] Async<void> shareSecrets(SitePointer site, std::stop_token stop);

} // namespace castello
