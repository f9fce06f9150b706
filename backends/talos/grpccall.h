// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/talos/grpcstatus.h"
#include "backends/talos/talosaccess.h"

#include <functional>
#include <stop_token>
#include <string>

/// How every call to Talos is made: its deadline, its cancellation, and the words for its failure.
/// A method is named as on the wire: `/machine.MachineService/Version`.
namespace castello {

template <class T>
using GrpcTask = QCoro::Task<std::expected<T, GrpcFailure>>;

/// One call, with serialized messages. An error of `give` or `take` ends it.
struct GrpcCall
{
    std::string method;
    Effect effect = Effect::Reads;
    std::function<Result<std::optional<std::string>>()> give; ///< nothing = no more requests
    std::function<Result<void>(const std::string &)> take;
    bool isLong = false; ///< the timeout applies to each pause, and not to the whole call
};

[[nodiscard]] GrpcTask<void> runGrpcCall(
    TalosConnectionPointer connection, GrpcCall call, std::stop_token stop);

/// An answer that is no message of its type, or too many of them.
[[nodiscard]] Error garbledAnswer(const TalosConnection &connection, Effect effect);

template <class Request>
auto giveOnce(const Request &request)
{
    return [next = std::optional(request.SerializeAsString())]() mutable {
        return std::exchange(next, std::nullopt);
    };
}

template <class Reply>
auto takeParsed(const TalosConnectionPointer &connection,
    Effect effect,
    std::function<Result<void>(const Reply &)> take)
{
    return [connection, effect, take](const std::string &bytes) -> Result<void> {
        Reply reply;
        return reply.ParseFromString(bytes) ? take(reply)
                                            : std::unexpected(garbledAnswer(*connection, effect));
    };
}

/// One request and a short stream of answers, which are returned together. With `Effect::Changes`,
/// a lost answer is UnknownOutcome.
template <class Reply, class Request>
GrpcTask<QList<Reply>> callStream(TalosConnectionPointer connection,
    std::string method,
    Request request,
    std::stop_token stop,
    Effect effect = Effect::Reads)
{
    constexpr qsizetype kMostMessages = 4096; // ends a stream that does not end
    QList<Reply> replies;
    const auto collect = [&](const Reply &reply) -> Result<void> {
        replies.append(reply);
        return replies.size() <= kMostMessages
            ? Result<void>()
            : std::unexpected(garbledAnswer(*connection, effect));
    };
    const GrpcCall call {
        method, effect, giveOnce(request), takeParsed<Reply>(connection, effect, collect)};
    CASTELLO_CO_CHECK(runGrpcCall(connection, call, stop));
    co_return replies;
}

/// One request, one answer.
template <class Reply, class Request>
GrpcTask<Reply> callUnary(TalosConnectionPointer connection,
    std::string method,
    Request request,
    Effect effect,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(replies, callStream<Reply>(connection, method, request, stop, effect));
    if (replies.size() != 1) {
        co_return std::unexpected(GrpcFailure {garbledAnswer(*connection, effect)});
    }
    co_return replies.takeFirst();
}

/// One request and a stream of answers of any length, each passed on when it comes.
template <class Reply, class Request>
GrpcTask<void> callLongStream(const TalosConnectionPointer &connection,
    const std::string &method,
    const Request &request,
    std::function<Result<void>(const Reply &)> take,
    std::stop_token stop)
{
    return runGrpcCall(connection,
        {method,
            Effect::Reads,
            giveOnce(request),
            takeParsed(connection, Effect::Reads, take),
            true},
        std::move(stop));
}

} // namespace castello
