// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/pendingwork.h"
#include "model/base/error.h"

#include <QCoroFuture>
#include <QPromise>
#include <QtConcurrentRun>
#include <QThreadPool>

#include <openssl/crypto.h>

#include <memory>
#include <stop_token>

namespace castello {

/// Ends what OpenSSL keeps for this thread, its random generator above all, with the scope. For
/// borrowed threads: Qt takes one for ended before the thread's own clean-up has run, which may
/// then come too late.
struct CryptoThreadScope
{
    CryptoThreadScope() = default;
    CryptoThreadScope(const CryptoThreadScope &) = delete;
    CryptoThreadScope &operator=(const CryptoThreadScope &) = delete;
    ~CryptoThreadScope() { OPENSSL_thread_stop(); }
};

/// Off the event loop, to be awaited: what takes seconds, in which a server that waits for us would
/// hang up. Works on copies.
template <class Work>
auto runInPool(Work work)
{
    return QtConcurrent::run([work, pending = PendingWork()] {
        const CryptoThreadScope scope;
        return work();
    });
}

/// As above, and whoever waits is let go as soon as stop is requested, with Error{Cancelled}: the
/// work itself goes on until it notices. Returns what the work does, a Result.
template <class Work>
QFuture<std::invoke_result_t<Work>> runInPool(Work work, std::stop_token stop)
{
    using Outcome = std::invoke_result_t<Work>;
    const auto promise = std::make_shared<QPromise<Outcome>>();
    const auto end = [promise](Outcome outcome) { // whoever is first
        promise->addResult(std::move(outcome));
        promise->finish();
    };
    const auto giveUp = [end] { end(failure(ErrorCode::Cancelled, QStringLiteral("cancelled"))); };
    promise->start();
    const auto stopped
        = std::make_shared<std::stop_callback<decltype(giveUp)>>(std::move(stop), giveUp);
    QThreadPool::globalInstance()->start([work, end, stopped, pending = PendingWork()] {
        const CryptoThreadScope scope;
        end(work());
    });
    return promise->future();
}

} // namespace castello
