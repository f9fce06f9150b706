// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"

namespace castello {

/// Reads what `sources.credentials` names into the site's secrets, which machine configs need. A
/// rehearsal makes them up. Errors: InvalidInput, and those of findLogin.
[[nodiscard]] Async<void> loadRegistryLogins(SitePointer site);

} // namespace castello
