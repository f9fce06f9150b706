// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/http/httptransport.h"
#include "backends/providers/providerlogins.h"
#include "model/secrets/secret.h"

#include <functional>
#include <memory>
#include <stop_token>

namespace castello {

/// How a server is told who we are, as the key store keeps it: an API token,
/// `USER@REALM!ID=SECRET`, or a person's `USER@REALM:PASSWORD`.
struct ProxmoxCredentials
{
    enum class Kind { Token, Password };
    Kind kind = Kind::Token;
    QString name; ///< `USER@REALM!ID` or `USER@REALM`
    Secret secret; ///< the whole token; the password

    /// Errors: InvalidInput; the message does not show them.
    [[nodiscard]] static Result<ProxmoxCredentials> parse(const Secret &text);
};

/// What a person who has logged in shows with every request. Source: contract of PVE 9.2,
/// POST /access/ticket.
struct ProxmoxTicket
{
    Secret cookie; ///< value of `PVEAuthCookie`, to be percent-encoded
    Secret csrf; ///< header `CSRFPreventionToken`, of changes only
    std::chrono::system_clock::time_point issued;
};

/// Who has logged in where, so that the second factor is asked for once: a ticket lives for two
/// hours and is renewed by itself before that, for whoever comes with the same password. Nothing of
/// it is ever stored. A value: copies share the tickets. Used from one thread.
class ProxmoxLogins
{
public:
    /// Remembers nobody and asks nobody.
    ProxmoxLogins();
    explicit ProxmoxLogins(AskCode ask);
    /// With the tickets that this person has got so far.
    explicit ProxmoxLogins(const ProviderLogins &person);
    ProxmoxLogins(AskCode ask, std::shared_ptr<const Clock> clock);

    /// A ticket that is good for half an hour at least; logs in when there is none. Several that
    /// want one at a time wait for one login.
    /// Errors: PermissionDenied (wrong password or code; a second factor that only a browser has;
    /// nobody to ask), Cancelled, Timeout, Unreachable.
    [[nodiscard]] Async<ProxmoxTicket> ticket(std::shared_ptr<const HttpTransport> http,
        ProxmoxCredentials credentials,
        std::chrono::milliseconds deadline,
        std::stop_token stop) const;
    /// The server did not take the ticket: the next one who wants one logs in anew.
    void forget(const SocketAddress &server, const ProxmoxCredentials &person) const;

private:
    struct Book;
    std::shared_ptr<Book> m_book;
    AskCode m_ask;
};

} // namespace castello
