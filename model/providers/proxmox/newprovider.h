// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/gestures.h"

namespace castello {

/// A provider as most people have it, for them to correct.
[[nodiscard]] ProxmoxSettings usualProvider(const Castle &castle);

/// Writes a provider as it was found and chosen, with its hosts, over the one of that name or as a
/// new one; hosts that groups live on stay. One step, named after what it does. Errors:
/// InvalidInput (a name that cannot be one; a part that is missing).
[[nodiscard]] Result<Addition> importProvider(
    const Castle &castle, const QString &key, const ProxmoxSettings &provider);

/// The name for a new provider, or the first one that there is.
[[nodiscard]] QString usualProviderName(const Castle &castle);

/// The name under which a provider's credentials are kept: its own, else `proxmox`, or with the
/// provider's name when another provider has that one.
[[nodiscard]] QString credentialsName(const Castle &castle, const QString &key);

} // namespace castello
