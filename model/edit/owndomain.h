// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/castle/castle.h"

namespace castello {

/// The host names of the applications, then those of the components, each once.
[[nodiscard]] QStringList hostNamesOf(Castle castle);

/// Those that are in an example domain, sorted.
[[nodiscard]] QStringList exampleHostsOf(const Castle &castle);

/// Whether the address that Let's Encrypt gets is in an example domain.
[[nodiscard]] bool hasExampleEmail(const Castle &castle);

/// Moves the example host names to `domain`: `blog.example.org` becomes `blog.DOMAIN`. The domain
/// may have capitals and letters beyond ASCII. Errors: InvalidInput.
[[nodiscard]] Result<Castle> withOwnDomain(Castle castle, const QString &domain);

} // namespace castello
