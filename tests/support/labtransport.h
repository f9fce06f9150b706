// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httptransport.h"
#include "backends/lab/core/pve/pveapi.h"
#include "tests/support/calltrace.h"
#include "tests/support/virtualclock.h"

#include <QDateTime>
#include <QFile>
#include <QLocale>
#include <QTimeZone>

#include <functional>
#include <memory>

namespace castello::test {

/// What becomes of one request on its way.
enum class Fate {
    Answered,
    NeverSent, ///< no connection
    RequestLost, ///< written, never arrived
    AnswerLost, ///< arrived and done, and nobody hears of it
};

/// What a request with a file sends, put together.
inline QByteArray wholeBody(const HttpRequest &request)
{
    QByteArray body = request.body.value_or(QByteArray());
    if (request.upload) {
        QFile file(request.upload->path);
        if (!file.open(QIODevice::ReadOnly)) {
            qFatal("%s cannot be read", qPrintable(file.fileName()));
        }
        body += file.readAll() + request.tail;
        if (request.upload->onProgress) {
            request.upload->onProgress(file.size(), file.size());
        }
    }
    return body;
}

/// A wire without a wire: leads a client's requests into the lab's core in virtual time, each way
/// with a delay, and loses what a test wants lost. Errors are those of HttpClient.
class LabTransport : public HttpTransport
{
public:
    struct Wire
    {
        lab::Scheduler &scheduler;
        lab::PveApi &api;
        std::function<std::chrono::milliseconds()> delay; ///< of one way
        std::function<Fate(const HttpRequest &)> fate;
        std::function<void(const HttpRequest &)> arrived; ///< right before it is carried out
    };

    explicit LabTransport(std::shared_ptr<Wire> wire)
        : m_wire(std::move(wire))
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return {QStringLiteral("pve1"), 8006}; }
    [[nodiscard]] Async<HttpResponse> send(HttpRequest request,
        std::chrono::milliseconds deadline,
        std::stop_token stop) const override
    {
        return carry(m_wire, std::move(request), deadline, std::move(stop));
    }

private:
    static lab::ApiRequest toApiRequest(const HttpRequest &request)
    {
        const qsizetype mark = request.target.indexOf('?');
        lab::ApiRequest asked;
        asked.method = request.method;
        asked.path = mark < 0 ? request.target : request.target.first(mark);
        asked.query = mark < 0 ? QByteArray() : request.target.sliced(mark + 1);
        for (const HttpHeader &header : request.headers) {
            if (header.name.compare("Content-Type", Qt::CaseInsensitive) == 0) {
                asked.contentType = header.value;
            }
        }
        asked.body = wholeBody(request);
        asked.authorization = request.authorization.reveal().toByteArray();
        for (const SecretHeader &header : request.secretHeaders) {
            (header.name == "Cookie" ? asked.cookie : asked.csrfToken)
                = header.value.reveal().toByteArray();
        }
        return asked;
    }

    static QByteArray dateOf(lab::Scheduler::Time now)
    {
        const QDateTime date = QDateTime::fromSecsSinceEpoch(
            std::chrono::system_clock::to_time_t(now), QTimeZone::UTC);
        return QLocale::c()
            .toString(date, QStringLiteral("ddd, dd MMM yyyy HH:mm:ss 'GMT'"))
            .toLatin1();
    }

    static std::unexpected<Error> lost(const HttpRequest &request)
    {
        return failure(request.isRead() ? ErrorCode::Unreachable : ErrorCode::UnknownOutcome,
            QStringLiteral("the answer of pve1 was lost"));
    }

    static Async<HttpResponse> carry(std::shared_ptr<Wire> wire,
        HttpRequest request,
        std::chrono::milliseconds deadline,
        std::stop_token stop)
    {
        const auto cancelled
            = [] { return failure(ErrorCode::Cancelled, QStringLiteral("cancelled")); };
        traceCall(wire->scheduler, request.method + ' ' + request.target);
        const Fate fate = wire->fate(request);
        co_await Nap(wire->scheduler, wire->delay(), stop);
        if (stop.stop_requested()) {
            co_return cancelled();
        }
        if (fate == Fate::NeverSent) {
            co_return failure(ErrorCode::Unreachable, QStringLiteral("pve1 does not answer"));
        }
        if (fate == Fate::RequestLost) {
            co_return lost(request);
        }
        // The answer may come after we have gone; whoever is late finds nobody.
        struct Answer
        {
            std::optional<lab::ApiResponse> response;
            QByteArray date;
            std::stop_source came;
        };
        const auto answer = std::make_shared<Answer>();
        wire->arrived(request);
        wire->api.handle(toApiRequest(request), [answer, wire](const lab::ApiResponse &response) {
            answer->response = response;
            answer->date = dateOf(wire->scheduler.now());
            answer->came.request_stop();
        });
        {
            const std::stop_callback leave(stop, [answer] { answer->came.request_stop(); });
            co_await Nap(wire->scheduler, deadline, answer->came.get_token());
        }
        if (stop.stop_requested()) {
            co_return cancelled();
        }
        if (!answer->response && request.isRead()) {
            co_return failure(ErrorCode::Timeout, QStringLiteral("pve1 did not answer in time"));
        }
        if (!answer->response || answer->response->isLost || fate == Fate::AnswerLost) {
            co_return lost(request);
        }
        co_await Nap(wire->scheduler, wire->delay(), stop);
        if (stop.stop_requested()) {
            co_return cancelled();
        }
        co_return HttpResponse {answer->response->status,
            QString::fromUtf8(answer->response->reason),
            {{"Content-Type", answer->response->contentType}, {"Date", answer->date}},
            answer->response->body};
    }

    std::shared_ptr<Wire> m_wire;
};

} // namespace castello::test
