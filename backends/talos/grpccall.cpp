// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/grpccall.h"

#include "backends/async/deadline.h"
#include "backends/async/pool.h"
#include "backends/http/tlskeys.h"
#include "backends/log/calllog.h"
#include "backends/talos/grpcstream.h"
#include "backends/talos/talosprobe.h"
#include "model/base/text.h"

#include <QThreadPool>

namespace castello {

using namespace std::chrono_literals;

namespace {

CASTELLO_LOG_CATEGORY(logTalos, "talos")

constexpr auto kProbePatience = 3s;

/// Runs a blocking function of the stream in another thread, and cancels the stream on `stop`.
template <class Work>
QCoro::Task<std::invoke_result_t<Work, GrpcStream &>> onStream(
    std::shared_ptr<GrpcStream> stream, Work work, std::stop_token stop)
{
    // A call holds a thread while it waits, so the pool has no limit. It is never destroyed,
    // because that would wait for a log that is still followed.
    static QThreadPool *const pool = [] {
        auto *threads = new QThreadPool;
        threads->moveToThread(nullptr);
        threads->setMaxThreadCount(std::numeric_limits<int>::max());
        return threads;
    }();
    const std::stop_callback cancel(stop, [&stream] { stream->cancel(); });
    const auto future = QtConcurrent::run(pool, [stream, work] { return work(*stream); });
    co_return co_await future;
}

/// grpc++ does not read Talos's label for an Ed25519 key.
Result<TalosEntry> withStandardKey(TalosEntry entry)
{
    auto *access = std::get_if<TalosAccess>(&entry);
    if (access == nullptr) {
        return entry;
    }
    // Without CAs, grpc++ would trust those of the operating system.
    return loadCertificates(access->ca)
        .and_then([access](const auto &) { return loadPrivateKey(access->client.key); })
        .transform([&](const QSslKey &) {
            access->client.key = Secret(
                access->client.key.reveal().toByteArray().replace("ED25519 PRIVATE", "PRIVATE"));
            return entry;
        });
}

/// The timeout of a call, which a long call renews whenever a message comes or goes.
class CallDeadline
{
public:
    CallDeadline(const TalosPatience &patience, const GrpcCall &call, std::stop_token caller)
        : m_length(call.effect == Effect::Reads ? patience.read : patience.change)
        , m_isRenewed(call.isLong)
        , m_caller(std::move(caller))
        , m_deadline(std::in_place, m_length, m_caller)
    { }

    void renew()
    {
        if (m_isRenewed && !m_deadline->hasExpired()) {
            m_deadline.emplace(m_length, m_caller);
        }
    }

    const Deadline *operator->() const { return &*m_deadline; }

private:
    std::chrono::milliseconds m_length;
    bool m_isRenewed;
    std::stop_token m_caller;
    std::optional<Deadline> m_deadline;
};

/// Sends all requests, then takes all answers. Errors: only those of `give` and `take`.
Async<void> exchangeMessages(
    std::shared_ptr<GrpcStream> stream, GrpcCall call, CallDeadline *deadline)
{
    for (bool isOpen = true; isOpen; deadline->renew()) {
        const auto request = call.give();
        if (!request) {
            co_return std::unexpected(request.error());
        }
        const auto send = [message = *request](GrpcStream &it) {
            if (!message) {
                it.endWriting();
            }
            return message && it.write(*message);
        };
        isOpen = co_await onStream(stream, send, (*deadline)->token());
    }
    for (;; deadline->renew()) {
        const auto answers
            = co_await onStream(stream, std::mem_fn(&GrpcStream::read), (*deadline)->token());
        if (answers.empty()) {
            co_return {};
        }
        for (const std::string &answer : answers) {
            if (auto taken = call.take(answer); !taken) {
                co_return taken;
            }
        }
    }
}

GrpcTask<void> connectAndCall(
    TalosConnectionPointer connection, GrpcCall call, bool mayReconnect, std::stop_token stop)
{
    const QString server = connection->endpoint.host;
    CallDeadline deadline(connection->patience, call, stop);
    const auto dialled
        = co_await connection->addresses->resolve(connection->endpoint, deadline->token());
    const auto entry
        = dialled.and_then([&](const auto &) { return withStandardKey(connection->entry); });
    if (!entry) {
        co_return std::unexpected(GrpcFailure {deadline->explain(entry.error())});
    }
    const CallLog log(logTalos, QString::fromStdString(call.method).section(u'/', -1), server);
    const auto stream = std::make_shared<GrpcStream>();
    const auto start = [entry = *entry, address = *dialled, method = call.method](
                           GrpcStream &it) { return it.start(entry, address, method); };
    if (stop.stop_requested()) {
        stream->cancel();
    }
    const bool wasSent = co_await onStream(stream, start, deadline->token());
    Result<void> exchanged;
    if (wasSent) {
        exchanged = co_await exchangeMessages(stream, call, &deadline);
    }
    if (!exchanged) {
        stream->cancel();
    }
    const auto end = co_await onStream(stream, std::mem_fn(&GrpcStream::finish), deadline->token());
    log.finish(end.status == GrpcStatus::Ok ? QStringLiteral("Ok")
                                            : QStringLiteral("status %1").arg(int(end.status)));

    if (!exchanged) {
        co_return std::unexpected(GrpcFailure {exchanged.error()});
    }
    if (end.status == GrpcStatus::Ok) {
        co_return {};
    }
    const Effect effect = wasSent ? call.effect : Effect::Reads;
    GrpcFailure why = explainStatus(GrpcStatus::Cancelled, {}, server, effect); // a lost answer
    if (end.status == GrpcStatus::Cancelled && deadline->token().stop_requested()) {
        if (!deadline->hasExpired() || effect == Effect::Reads) {
            why = {deadline->explain(
                failure(ErrorCode::Cancelled, Text::tr("The call to %1 was cancelled.").arg(server))
                    .error())};
        }
    } else if (!wasSent) { // grpc++ does not say why a handshake failed
        const auto finding
            = co_await probeTalosTls(connection->entry, *dialled, server, kProbePatience, stop);
        // The server is healthy, and nothing was sent. Debian's grpc++ 1.51 sometimes gives up a
        // good connection, because it reads errno too late: github.com/grpc/grpc/pull/35064.
        if (mayReconnect && finding && !finding->trouble) {
            co_return co_await connectAndCall(connection, call, false, stop);
        }
        why = {finding ? finding->trouble.value_or(why.error) : finding.error()};
    } else if (!end.isConnectionLost) {
        why = explainStatus(end.status, end.message, server, effect);
    }
    co_return std::unexpected(std::move(why));
}

} // namespace

GrpcTask<void> runGrpcCall(TalosConnectionPointer connection, GrpcCall call, std::stop_token stop)
{
    return connectAndCall(std::move(connection), std::move(call), true, std::move(stop));
}

Error garbledAnswer(const TalosConnection &connection, Effect effect)
{
    return {effect == Effect::Changes ? ErrorCode::UnknownOutcome : ErrorCode::Unexpected,
        Text::tr("%1 sent a response that Castello cannot read; check that Talos is running at "
                 "that address.")
            .arg(connection.endpoint.host),
        {},
        {}};
}

} // namespace castello
