// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/providerlogins.h"
#include "backends/secrets/keystores/keystore.h"

#include <QStringList>
#include <QUrl>

#include <memory>

/// Credentials in the key store, and the servers that each may be sent to. A castle
/// names both the server and the entry, and it may be somebody else's castle: see
/// docs/decisions/0009-whom-credentials-are-for.md.

namespace castello {

/// What an entry holds: the credentials, then a line `for HOST:PORT` for each server.
struct KeptLogin
{
    Secret credentials; ///< as their server takes them
    QStringList servers; ///< `HOST:PORT`; empty = not used yet
    friend bool operator==(const KeptLogin &, const KeptLogin &) = default;

    [[nodiscard]] static KeptLogin parse(const Secret &entry);
    [[nodiscard]] Secret toEntry() const;
};

/// `HOST:PORT` as KeptLogin::servers has it. Errors: InvalidInput.
[[nodiscard]] Result<QString> serverAt(const QUrl &url);

/// Credentials that may be sent to the server they were asked for.
struct FoundLogin
{
    Secret credentials;
    bool isFirstUse = false; ///< once the server has taken them: allowServer
};

/// Errors: NotFound (no such entry), Conflict (it is for other servers; the message says how to
/// allow this one), InvalidInput (the URL), those of the key store.
[[nodiscard]] Async<FoundLogin> findLogin(std::shared_ptr<KeyStore> keys, QString entry, QUrl url);

/// The same for an entry for which isReservedEntry holds, which findLogin refuses.
[[nodiscard]] Async<FoundLogin> findReservedLogin(
    std::shared_ptr<KeyStore> keys, QString entry, QUrl url);

/// From now on the entry's credentials may be sent there, too. Errors: NotFound, InvalidInput,
/// those of the key store.
[[nodiscard]] Async<void> allowServer(std::shared_ptr<KeyStore> keys, QString entry, QUrl url);

/// Credentials that were never used go to the server of a castle only when a person asked for it.
/// Errors: PermissionDenied.
[[nodiscard]] Result<void> mayBeUsed(const FoundLogin &login,
    const ProviderLogins &logins,
    const QString &entry,
    const QString &url);

} // namespace castello
