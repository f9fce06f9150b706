// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/sitepointer.h"
#include "backends/providers/providerlogins.h"
#include "backends/secrets/keystores/keystore.h"
#include "model/castle/castle.h"

#include <memory>

/// The real place where a castle lives; for its rehearsal see lab/rehearsal.h. Nothing is changed
/// there by opening.

namespace castello {

/// For what follows from the castle's files and secrets alone: nothing is contacted, and there are
/// no providers. `file` is the path of the castle file. Errors: InvalidInput (no identity of its
/// own, contract).
[[nodiscard]] Result<SitePointer> openWithoutProviders(
    const Castle &castle, const QString &file, std::shared_ptr<KeyStore> keys);

/// The same with the tokens of its Git repositories, for what commits files without a provider.
/// Errors: also Cancelled.
[[nodiscard]] Async<SitePointer> openWithRepositories(
    Castle castle, QString file, std::shared_ptr<KeyStore> keys, std::stop_token stop);

/// The castle's own providers. `file` is the path of the castle file. Reads the credentials that
/// the castle names from the key store; `logins` are for those that are passwords. Credentials that
/// were never used are tried, and then belong to that server; without anybody there to ask that is
/// PermissionDenied. Errors: InvalidInput (no identity of its own, contract, URL), those of
/// findLogin and of what opens a provider.
[[nodiscard]] Async<SitePointer> openRealSite(Castle castle,
    QString file,
    std::shared_ptr<KeyStore> keys,
    ProviderLogins logins,
    std::stop_token stop);

} // namespace castello
