// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/async/deadline.h"
#include "backends/talos/grpcstatus.h"
#include "backends/talos/talosaccess.h"

#include <QGrpcCallOptions>
#include <QGrpcCallReply>
#include <QGrpcChannelOptions>
#include <QGrpcHttp2Channel>
#include <qgrpcstream.h>
#include <QTimer>

#include <functional>
#include <stop_token>
#include <type_traits>

/// How every call to Talos is made. With its .cpp, talosclient.cpp and talosstate.cpp the only
/// place that knows QtGrpc.
///
/// QtGrpc tells a network or TLS failure by a number only, starts its deadline after connecting and
/// may never finish a call that it cancels; hence our own timer, a TLS probe for the words, and
/// resuming from the timer, outside the channel's own signals, where the channel may be destroyed.

namespace castello {

template <class T>
using GrpcTask = QCoro::Task<std::expected<T, GrpcFailure>>;

template <class Client, class Request>
using UnaryMethod
    = std::unique_ptr<QGrpcCallReply> (Client::*)(const Request &, const QGrpcCallOptions &);
template <class Client, class Request>
using StreamMethod
    = std::unique_ptr<QGrpcServerStream> (Client::*)(const Request &, const QGrpcCallOptions &);
template <class Client, class Request>
using UploadMethod
    = std::unique_ptr<QGrpcClientStream> (Client::*)(const Request &, const QGrpcCallOptions &);

/// More than any reply of ours has; ends a stream that does not end.
constexpr qsizetype kMostStreamMessages = 4096;
/// What each message of an upload may take longer: 64 KiB on a slow line.
constexpr std::chrono::milliseconds kUploadPause {500};

/// A channel to an address that is already mapped. Errors: InvalidInput (unreadable access).
[[nodiscard]] Result<std::shared_ptr<QAbstractGrpcChannel>> openGrpcChannel(
    const TalosEntry &entry, const SocketAddress &dialled);

/// The status with which the operation ended; nothing when it was stopped before.
[[nodiscard]] QCoro::Task<std::optional<QGrpcStatus>> grpcEnd(
    QString server, QGrpcOperation *operation, std::stop_token stop);

/// Puts in words why a call ended without success (`status` empty = stopped); `deadline` outlives
/// the task.
[[nodiscard]] QCoro::Task<GrpcFailure> explainGrpcEnd(
    std::shared_ptr<const TalosConnection> connection,
    SocketAddress dialled,
    std::optional<QGrpcStatus> status,
    Effect effect,
    const Deadline *deadline,
    std::stop_token stop);

/// An answer that is no message of its type, or too many of them.
[[nodiscard]] GrpcFailure garbledAnswer(const TalosConnection &connection, Effect effect);

[[nodiscard]] inline std::chrono::milliseconds patienceFor(
    const TalosPatience &patience, Effect effect)
{
    return effect == Effect::Reads ? patience.read : patience.change;
}

/// The deadline of a call that takes as long as it has much to say: begins anew while it goes on.
class StreamDeadline
{
public:
    StreamDeadline(std::chrono::milliseconds pause, std::stop_token caller);
    /// Something came or went; nothing else may for so long. Cheap enough for every piece.
    void renew(std::chrono::milliseconds pause);
    void requestStop() { m_source.request_stop(); }
    [[nodiscard]] std::stop_token token() const { return m_source.get_token(); }
    [[nodiscard]] const Deadline *current() const { return &*m_pause; }

private:
    struct RequestStop
    {
        std::stop_source *source;
        void operator()() const { source->request_stop(); }
    };
    std::stop_source m_source;
    std::stop_token m_caller;
    std::chrono::steady_clock::time_point m_renewed;
    std::optional<Deadline> m_pause;
    std::optional<std::stop_callback<RequestStop>> m_link;
};

/// One request, one answer.
template <class Reply, class Client, class Request>
GrpcTask<Reply> callUnary(std::shared_ptr<const TalosConnection> connection,
    UnaryMethod<Client, Request> method,
    Request request,
    Effect effect,
    std::stop_token stop)
{
    const Deadline deadline(patienceFor(connection->patience, effect), stop);
    auto dialled = co_await connection->addresses->resolve(connection->endpoint, deadline.token());
    if (!dialled) {
        co_return std::unexpected(GrpcFailure {deadline.explain(std::move(dialled).error())});
    }
    const auto channel = openGrpcChannel(connection->entry, *dialled);
    if (!channel) {
        co_return std::unexpected(GrpcFailure {channel.error()});
    }
    Client client;
    client.attachChannel(*channel);
    const auto operation = (client.*method)(request, QGrpcCallOptions());
    const auto status
        = co_await grpcEnd(connection->endpoint.host, operation.get(), deadline.token());
    if (!status || !status->isOk()) {
        auto why = co_await explainGrpcEnd(connection, *dialled, status, effect, &deadline, stop);
        co_return std::unexpected(std::move(why));
    }
    auto reply = operation->template read<Reply>();
    if (!reply) {
        co_return std::unexpected(garbledAnswer(*connection, effect));
    }
    co_return std::move(*reply);
}

/// One request, a stream of answers, all of them together at its end.
template <class Reply, class Client, class Request>
GrpcTask<QList<Reply>> callStream(std::shared_ptr<const TalosConnection> connection,
    StreamMethod<Client, Request> method,
    Request request,
    std::stop_token stop)
{
    const Deadline deadline(patienceFor(connection->patience, Effect::Reads), stop);
    auto dialled = co_await connection->addresses->resolve(connection->endpoint, deadline.token());
    if (!dialled) {
        co_return std::unexpected(GrpcFailure {deadline.explain(std::move(dialled).error())});
    }
    const auto channel = openGrpcChannel(connection->entry, *dialled);
    if (!channel) {
        co_return std::unexpected(GrpcFailure {channel.error()});
    }
    QList<Reply> replies; // before the stream, which refers to them until it ends
    bool isGarbled = false;
    Client client;
    client.attachChannel(*channel);
    const auto stream = (client.*method)(request, QGrpcCallOptions());
    QObject::connect(stream.get(), &QGrpcServerStream::messageReceived, stream.get(), [&] {
        auto reply = stream->template read<Reply>();
        isGarbled = isGarbled || !reply || replies.size() >= kMostStreamMessages;
        if (isGarbled) {
            stream->cancel();
        } else {
            replies.append(std::move(*reply));
        }
    });
    const auto status = co_await grpcEnd(connection->endpoint.host, stream.get(), deadline.token());
    if (isGarbled) {
        co_return std::unexpected(garbledAnswer(*connection, Effect::Reads));
    }
    if (!status || !status->isOk()) {
        auto why
            = co_await explainGrpcEnd(connection, *dialled, status, Effect::Reads, &deadline, stop);
        co_return std::unexpected(std::move(why));
    }
    co_return replies;
}

/// One request, a stream of answers of any length, each handed on when it comes. Errors: also those
/// of `take`, which end it.
template <class Reply, class Client, class Request>
GrpcTask<void> callLongStream(std::shared_ptr<const TalosConnection> connection,
    StreamMethod<Client, Request> method,
    Request request,
    std::function<Result<void>(const Reply &)> take,
    std::stop_token stop)
{
    const auto pause = patienceFor(connection->patience, Effect::Reads);
    StreamDeadline deadline(pause, stop);
    auto dialled = co_await connection->addresses->resolve(connection->endpoint, deadline.token());
    if (!dialled) {
        co_return std::unexpected(
            GrpcFailure {deadline.current()->explain(std::move(dialled).error())});
    }
    const auto channel = openGrpcChannel(connection->entry, *dialled);
    if (!channel) {
        co_return std::unexpected(GrpcFailure {channel.error()});
    }
    std::optional<GrpcFailure> trouble; // before the stream, which refers to it until it ends
    Client client;
    client.attachChannel(*channel);
    const auto stream = (client.*method)(request, QGrpcCallOptions());
    QObject::connect(stream.get(), &QGrpcServerStream::messageReceived, stream.get(), [&] {
        if (trouble) {
            return;
        }
        deadline.renew(pause);
        const auto reply = stream->template read<Reply>();
        if (!reply) {
            trouble = garbledAnswer(*connection, Effect::Reads);
        } else if (auto taken = take(*reply); !taken) {
            trouble = GrpcFailure {std::move(taken).error()};
        }
        if (trouble) {
            deadline.requestStop();
        }
    });
    const auto status = co_await grpcEnd(connection->endpoint.host, stream.get(), deadline.token());
    if (trouble) {
        co_return std::unexpected(*std::move(trouble));
    }
    if (!status || !status->isOk()) {
        auto why = co_await explainGrpcEnd(
            connection, *dialled, status, Effect::Reads, deadline.current(), stop);
        co_return std::unexpected(std::move(why));
    }
    co_return {};
}

/// A stream of requests of any length, one answer; `give` is asked for one after the other, nothing
/// = the last one was. Errors: also those of `give`, which end it.
template <class Reply, class Client, class Request>
GrpcTask<Reply> callUpload(std::shared_ptr<const TalosConnection> connection,
    UploadMethod<Client, Request> method,
    std::type_identity_t<std::function<Result<std::optional<Request>>()>> give,
    std::stop_token stop)
{
    auto pause = patienceFor(connection->patience, Effect::Changes);
    StreamDeadline deadline(pause, stop);
    auto dialled = co_await connection->addresses->resolve(connection->endpoint, deadline.token());
    if (!dialled) {
        co_return std::unexpected(
            GrpcFailure {deadline.current()->explain(std::move(dialled).error())});
    }
    const auto channel = openGrpcChannel(connection->entry, *dialled);
    auto first = give();
    if (!channel || !first) {
        co_return std::unexpected(GrpcFailure {channel ? first.error() : channel.error()});
    }
    std::optional<Error> trouble;
    Client client;
    client.attachChannel(*channel);
    const auto stream = (client.*method)(first->value_or(Request()), QGrpcCallOptions());
    QTimer pump; // the socket writes between two of them
    QObject::connect(stream.get(), &QGrpcOperation::finished, &pump, &QTimer::stop);
    QObject::connect(&pump, &QTimer::timeout, stream.get(), [&] {
        auto next = give();
        if (next && *next) {
            stream->writeMessage(**next);
            pause += kUploadPause; // QtGrpc does not say how much of it is still to be sent
            deadline.renew(pause);
            return;
        }
        pump.stop();
        if (next) {
            deadline.renew(pause);
            stream->writesDone();
        } else {
            trouble = std::move(next).error();
            deadline.requestStop();
        }
    });
    pump.start(0);
    const auto status = co_await grpcEnd(connection->endpoint.host, stream.get(), deadline.token());
    pump.stop();
    if (trouble) {
        co_return std::unexpected(GrpcFailure {*std::move(trouble)});
    }
    if (!status || !status->isOk()) {
        auto why = co_await explainGrpcEnd(
            connection, *dialled, status, Effect::Changes, deadline.current(), stop);
        co_return std::unexpected(std::move(why));
    }
    auto reply = stream->template read<Reply>();
    if (!reply) {
        co_return std::unexpected(garbledAnswer(*connection, Effect::Changes));
    }
    co_return std::move(*reply);
}

} // namespace castello
