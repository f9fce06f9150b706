// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/credentials.h"

namespace castello {

/// Keeps credentials that a server of Proxmox VE has taken and returns the entry's name: `entry`,
/// unless that one is another server's or another user's; then a free one with the server's name.
/// Errors: InvalidInput (the URL), those of the key store.
[[nodiscard]] Async<QString> keepLogin(
    std::shared_ptr<KeyStore> keys, QString entry, QUrl url, Secret credentials);

} // namespace castello
