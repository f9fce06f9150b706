// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/addressmap.h"
#include "backends/lab/guests/guestpark.h"
#include "backends/talos/grpcstatus.h"
#include "tests/support/calltrace.h"
#include "tests/support/labtransport.h"

namespace castello::test {

/// The way from the engine to what runs in the lab's VMs, in virtual time.
struct GuestWire
{
    static constexpr std::chrono::milliseconds kOneWay {5};

    lab::Scheduler &scheduler;
    lab::GuestPark &park;
    /// Told what is called: `192.168.1.151 Version`.
    std::function<Fate(const QString &)> fate;
    std::function<void(const QString &)> arrived; ///< right before it is carried out

    /// From what is dialled to the address and port of a guest; none = they are the same.
    std::function<SocketAddress(const SocketAddress &)> route {};

    /// Who listens there; null = nobody.
    [[nodiscard]] const lab::Endpoint *find(const SocketAddress &address) const;
    [[nodiscard]] static Error lost(const QString &call, Effect effect);
};

using GuestWirePointer = std::shared_ptr<const GuestWire>;

/// One call on its way there and back.
template <class T>
Async<T> carry(GuestWirePointer wire,
    QString call,
    Effect effect,
    std::function<Result<T>()> answer,
    std::stop_token stop)
{
    const auto cancelled
        = [] { return failure(ErrorCode::Cancelled, QStringLiteral("cancelled")); };
    traceCall(wire->scheduler, call.toUtf8());
    const Fate fate = wire->fate(call);
    co_await Nap(wire->scheduler, GuestWire::kOneWay, stop);
    if (stop.stop_requested()) {
        co_return cancelled();
    }
    if (fate == Fate::NeverSent) {
        co_return failure(ErrorCode::Unreachable, QStringLiteral("nobody answers %1").arg(call));
    }
    if (fate == Fate::RequestLost) {
        co_return std::unexpected(GuestWire::lost(call, effect));
    }
    wire->arrived(call);
    Result<T> result = answer();
    co_await Nap(wire->scheduler, GuestWire::kOneWay, stop);
    if (stop.stop_requested()) {
        co_return cancelled();
    }
    if (fate == Fate::AnswerLost) {
        co_return std::unexpected(GuestWire::lost(call, effect));
    }
    co_return result;
}

} // namespace castello::test
