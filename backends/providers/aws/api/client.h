// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/http/formencoding.h"
#include "backends/http/httptransport.h"
#include "backends/providers/aws/api/keysource.h"
#include "backends/providers/aws/api/refusals.h"

namespace castello::aws {

struct Connection
{
    QString region;
    KeySource keys;
    std::shared_ptr<const Clock> clock; ///< for signatures, and for the waits between attempts
    std::chrono::milliseconds deadline = std::chrono::seconds(60); ///< of one attempt
    int attempts = 3;
    /// From 0 to 1: the share of a back-off that is waited. Empty = by chance.
    std::function<double()> jitter {};
};

/// One action of a service that takes forms.
struct Call
{
    Service service;
    QString action;
    FormParameters parameters {};
};

/// Refusals that pass by themselves.
enum class Obstacle {
    /// What was just made is not known everywhere yet; three minutes. It takes as long, then, to
    /// hear that something is gone.
    NewIds,
    Dependents, ///< what is to be deleted is still in use; ten minutes
};

struct Session;

/// One account in one region. The functions of the other headers here take it first. A value:
/// copies share keys and transports, and calls do not need it to live on.
///
/// Reads, and changes with a client token, are attempted again after a fault or a lost answer.
/// Any other change is sent again only when it certainly was not done: no connection, throttling,
/// keys that have been read anew, a clock that was wrong.
///
/// Errors of every call: those of `Cause` (refusals.h) and of the KeySource; Unreachable; Timeout
/// (a read); UnknownOutcome (a change that may have been done: look); Cancelled (look, too);
/// PermissionDenied for a certificate that is not trusted; Unexpected.
class Client
{
public:
    /// Gives the transport for a service's endpoint at AWS.
    using Dialer = std::function<std::shared_ptr<const HttpTransport>(const SocketAddress &)>;

    /// To the region's endpoints, trusting this computer's authorities. Errors: InvalidInput.
    [[nodiscard]] static Result<Client> create(
        Connection connection, std::shared_ptr<const AddressMap> addresses);
    /// The same over transports of the caller's, which may lead elsewhere: tests and the lab.
    [[nodiscard]] static Result<Client> create(Connection connection, const Dialer &dial);

    [[nodiscard]] QString region() const;
    /// How far AWS's clock is ahead of ours, once a request was refused for that; else nought.
    /// Signatures allow for it from then on, certificates that are made here do not: tell the
    /// person.
    [[nodiscard]] std::chrono::seconds clockSkew() const;
    /// A client whose calls are sent again while this stands in their way, for a limited time.
    [[nodiscard]] Client outwaiting(Obstacle obstacle) const;

    /// Actions named Describe… or Get…, and dry runs, count as reads.
    [[nodiscard]] Async<Answer> ask(const Call &call, std::stop_token stop) const;
    /// A read of a service that takes JSON.
    [[nodiscard]] Async<Answer> ask(Service service,
        const QString &action,
        const QJsonObject &question,
        std::stop_token stop) const;

private:
    explicit Client(std::shared_ptr<Session> session);

    std::shared_ptr<Session> m_session;
    QList<Obstacle> m_obstacles;
};

} // namespace castello::aws
