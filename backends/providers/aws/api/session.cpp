// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/hostheader.h"
#include "backends/http/httpclient.h"
#include "backends/log/calllog.h"
#include "backends/providers/aws/api/session_p.h"
#include "backends/providers/aws/api/signature.h"
#include "model/base/text.h"

#include <QTimeZone>

#include <algorithm>

namespace castello::aws {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace {

CASTELLO_LOG_CATEGORY(logAws, "aws")

// Source: botocore 1.45, retries/standard.py.
constexpr Backoff kAfterFault {50ms, 20s, 2};
constexpr Backoff kAfterThrottling {1s, 20s, 2};
constexpr milliseconds kLongestRetryAfter = 5s; ///< on top of the back-off
// Source: EC2 developer guide, "Eventual consistency".
constexpr Backoff kAtObstacle {2s, 15s, 1.5};
constexpr std::chrono::seconds kTolerableSkew = 4min; ///< AWS allows five
constexpr std::chrono::seconds kRenewalMargin = 1min;

/// The session's keys, read anew when they are about to expire or are the `refused` ones.
Async<AccessKeys> usableKeys(
    std::shared_ptr<Session> session, std::optional<AccessKeys> refused, std::stop_token stop)
{
    CASTELLO_CO_TRY(place, session->keyReading.enter(stop));
    const std::optional<AccessKeys> &kept = session->keys;
    const bool isExpiring = kept && kept->expiry.isValid()
        && session->now().secsTo(kept->expiry) < kRenewalMargin.count();
    if (!kept || isExpiring || kept == refused) {
        CASTELLO_CO_TRY(keys, session->connection.keys(stop));
        session->keys = keys;
    }
    co_return AccessKeys(*session->keys);
}

/// How one attempt went.
struct Attempt
{
    Result<Answer> result;
    std::optional<Refusal> refusal {};
    QDateTime signedAt {};
};

Error unreadableAnswer(const Errand &errand, const QString &host)
{
    if (errand.isRead) {
        return {ErrorCode::Unexpected,
            Text::tr("The response from %1 is not an AWS response; check whether a proxy "
                     "intercepts the connection.")
                .arg(host),
            errand.action,
            {}};
    }
    return {ErrorCode::UnknownOutcome,
        Text::tr(
            "The response from %1 cannot be read; check whether the operation was carried out.")
            .arg(host),
        errand.action,
        {}};
}

/// To the transport every POST is a change.
Error asSeenByErrand(Error error, const Errand &errand, const QString &host)
{
    if (errand.isRead && error.code == ErrorCode::UnknownOutcome) {
        error.code = ErrorCode::Timeout;
        error.message = Text::tr("%1 did not respond; check the network, and try again.").arg(host);
    }
    return error;
}

QCoro::Task<Attempt> attemptOnce(
    std::shared_ptr<Session> session, Errand errand, AccessKeys keys, std::stop_token stop)
{
    const Connection &connection = session->connection;
    const auto http = session->transports.value(errand.service);
    const SocketAddress server = http->endpoint();
    const ServiceFacts &facts = factsOf(errand.service);
    const SigningScope scope {
        connection.region.toLatin1(), QString(facts.name).toLatin1(), session->now()};
    const CallLog log(logAws, errand.action, server.host);
    const auto response
        = co_await http->send(signedRequest(errand.request, hostHeaderFor(server), keys, scope),
            connection.deadline,
            stop);
    log.finish(statusOf(response));
    if (!response) {
        co_return Attempt {std::unexpected(asSeenByErrand(response.error(), errand, server.host))};
    }
    if (!response->isSuccess()) {
        const Refusal refusal = readRefusal(*response, errand.secrets << keys.sessionToken);
        const RefusedCall call {errand.service, errand.action, connection.region, errand.isRead};
        co_return Attempt {std::unexpected(explainRefusal(refusal, call)), refusal, scope.time};
    }
    auto answer = readAnswer(facts.protocol, errand.action, response->body);
    if (!answer) {
        co_return Attempt {std::unexpected(unreadableAnswer(errand, server.host))};
    }
    co_return Attempt {std::move(*answer)};
}

/// Whether it was refused for the time in its signature; then the session learns AWS's.
bool learnsTime(Session &session, const Attempt &attempt)
{
    const QDateTime theirs = attempt.refusal->serverTime;
    if (!theirs.isValid() || std::abs(attempt.signedAt.secsTo(theirs)) < kTolerableSkew.count()) {
        return false;
    }
    session.skew += std::chrono::seconds(session.now().secsTo(theirs));
    return true;
}

/// Decides whether, and after how long, an errand that failed is attempted again.
class Persistence
{
public:
    Persistence(const Connection &connection, const Errand &errand)
        : m_connection(connection)
        , m_errand(errand)
        , m_begun(connection.clock->now())
    { }

    std::optional<milliseconds> waitAfter(const Attempt &attempt)
    {
        const Refusal refusal = attempt.refusal.value_or(Refusal {});
        const Cause cause = causeOf(refusal);
        if (m_connection.clock->now() - m_begun < patienceWith(cause)) {
            m_failures = 0; // attempts are counted in a row
            return kAtObstacle.after(m_obstructions++);
        }
        const ErrorCode code = attempt.result.error().code;
        const bool isLost = code == ErrorCode::UnknownOutcome || code == ErrorCode::Timeout;
        const bool mayRepeat = code == ErrorCode::Unreachable
            || (isLost && (m_errand.isRead || m_errand.hasClientToken));
        if (!mayRepeat || ++m_failures >= m_connection.attempts) {
            return std::nullopt;
        }
        const Backoff &backoff = cause == Cause::Throttled ? kAfterThrottling : kAfterFault;
        const auto wait = std::chrono::duration_cast<milliseconds>(
            backoff.after(m_failures - 1) * m_connection.jitter());
        return std::clamp(refusal.retryAfter, wait, wait + kLongestRetryAfter);
    }

private:
    [[nodiscard]] milliseconds patienceWith(Cause cause) const
    {
        if (cause == Cause::Unknown && m_errand.obstacles.contains(Obstacle::NewIds)) {
            return 3min;
        }
        if (cause == Cause::InUse && m_errand.obstacles.contains(Obstacle::Dependents)) {
            return 10min;
        }
        return -24h; // none, even if the clock is set back
    }

    const Connection &m_connection;
    const Errand &m_errand;
    std::chrono::system_clock::time_point m_begun;
    int m_failures = 0;
    int m_obstructions = 0;
};

/// `doubt` is set by an attempt that may have been carried out.
Async<Answer> attemptAll(std::shared_ptr<Session> session,
    Errand errand,
    std::optional<Error> *doubt,
    std::stop_token stop)
{
    Persistence persistence(session->connection, errand);
    bool hasLearntTime = false;
    bool hasRenewedKeys = false;
    for (;;) {
        CASTELLO_CO_TRY(keys, usableKeys(session, std::nullopt, stop));
        Attempt attempt = co_await attemptOnce(session, errand, keys, stop);
        if (attempt.result) {
            co_return std::move(attempt.result);
        }
        if (attempt.result.error().code == ErrorCode::UnknownOutcome) {
            *doubt = attempt.result.error();
        }
        const Cause cause = causeOf(attempt.refusal.value_or(Refusal {}));
        const bool isForSignature = cause == Cause::BadKeys || cause == Cause::Expired;
        if (isForSignature && !hasLearntTime && learnsTime(*session, attempt)) {
            hasLearntTime = true;
            continue;
        }
        if (isForSignature && !std::exchange(hasRenewedKeys, true)) {
            CASTELLO_CO_TRY(renewed, usableKeys(session, keys, stop));
            if (renewed != keys) {
                continue;
            }
        }
        const auto wait = persistence.waitAfter(attempt);
        if (!wait) {
            co_return std::move(attempt.result);
        }
        qCInfo(logAws).noquote() << "repeating" << errand.action << "in" << wait->count()
                                 << "ms:" << attempt.result.error().toString();
        CASTELLO_CO_CHECK(session->connection.clock->sleepFor(*wait, stop));
    }
}

} // namespace

QDateTime Session::now() const
{
    return QDateTime::fromSecsSinceEpoch(
        std::chrono::system_clock::to_time_t(connection.clock->now() + skew), QTimeZone::UTC);
}

Async<Answer> carryOut(std::shared_ptr<Session> session, Errand errand, std::stop_token stop)
{
    std::optional<Error> doubt;
    auto answer = co_await attemptAll(session, std::move(errand), &doubt, stop);
    if (answer || !doubt || answer.error().code == ErrorCode::Cancelled) {
        co_return answer;
    }
    // That a later attempt was refused does not say that the earlier one was.
    if (answer.error() != *doubt) {
        doubt->detail += u"; then: "_s + answer.error().toString();
    }
    co_return std::unexpected(*doubt);
}

} // namespace castello::aws
