// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/serverlook.h"
#include "backends/providers/proxmox/preflight/survey.h"
#include "backends/secrets/keystores/keystore.h"

#include <QUrl>

#include <optional>

/// What connecting to a provider asks of the engine: whole jobs, as in enginejobs.h.

namespace castello {

/// What a server shows of itself, and whether it is trusted.
struct ServerFinding
{
    enum class Standing {
        Trusted, ///< by the authorities of this computer
        Known, ///< as the castle says
        Stranger, ///< a person has to decide
        Changed, ///< the castle trusts another certificate at this address
    };
    ServerLook look;
    Standing standing = Standing::Stranger;
};

/// Nothing that could be secret is sent. `known` is whom the castle trusts at this address, if it
/// says so. Errors: as lookAtServer, InvalidInput (no address).
[[nodiscard]] Async<ServerFinding> lookJob(
    QUrl url, std::optional<TlsTrust> known, std::stop_token stop);

/// How to get in.
struct ProviderLogin
{
    QUrl url;
    TlsTrust trust;
    Secret credentials; ///< empty = those that the key store has
    QString entry; ///< their name there
    bool isAllowed = false; ///< a person said that those of the key store may go to this server
    std::shared_ptr<KeyStore> keys;
    ProxmoxLogins logins {};
};

/// What the server has. Its authority is left out when the server's certificate is not of it.
/// Errors: as surveyProvider; NotFound (nothing in the key store), Conflict (what is there is for
/// other servers, and nothing was sent), those of the key store.
[[nodiscard]] Async<ProviderSurvey> surveyJob(ProviderLogin login, std::stop_token stop);

/// What the key store has once a provider is connected.
struct KeptAccess
{
    QString entry; ///< under which it has the credentials
    /// Of the age identity, without which nobody could open the castle's secrets here; empty = the
    /// key store has none and takes none.
    QString recipient {};
    bool hasNewIdentity = false; ///< it was made just now
};

/// Keeps credentials that a server has taken (empty = those that are there, which were just used),
/// and with `makesIdentity` makes the operator's age identity when there is none yet. Errors: as
/// keepLogin.
[[nodiscard]] Async<KeptAccess> keepJob(std::shared_ptr<KeyStore> keys,
    QString entry,
    QUrl url,
    Secret credentials,
    bool makesIdentity);

} // namespace castello
