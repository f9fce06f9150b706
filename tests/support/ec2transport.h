// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/hostheader.h"
#include "backends/lab/core/ec2/ec2api.h"
#include "tests/support/calltrace.h"
#include "tests/support/labtransport.h"

#include <QUrlQuery>

namespace castello::test {

/// As LabTransport, into the lab's AWS: `server` only names it, nothing is dialled.
class Ec2Transport : public HttpTransport
{
public:
    struct Wire
    {
        lab::Scheduler &scheduler;
        lab::ec2::Ec2Api &api;
        std::function<std::chrono::milliseconds()> delay; ///< of one way
        std::function<Fate(const HttpRequest &)> fate;
    };

    Ec2Transport(std::shared_ptr<Wire> wire, SocketAddress server)
        : m_wire(std::move(wire))
        , m_server(std::move(server))
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return m_server; }
    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token stop) const override
    {
        lab::ec2::Request asked {
            {{"host", hostHeaderFor(m_server)},
                {"authorization", request.authorization.reveal().toByteArray()}},
            request.body.value_or(QByteArray())};
        for (const HttpHeader &header : std::as_const(request.headers)) {
            asked.headers.insert(header.name.toLower(), header.value);
        }
        for (const SecretHeader &header : std::as_const(request.secretHeaders)) {
            asked.headers.insert(header.name.toLower(), header.value.reveal().toByteArray());
        }
        // Only the action: the other parameters can hold secrets.
        traceCall(m_wire->scheduler,
            QUrlQuery(QString::fromUtf8(request.body.value_or("")))
                .queryItemValue(QStringLiteral("Action"))
                .toUtf8());
        return carry(m_wire, std::move(asked), m_wire->fate(request), std::move(stop));
    }

private:
    static Async<HttpResponse> carry(
        std::shared_ptr<Wire> wire, lab::ec2::Request request, Fate fate, std::stop_token stop)
    {
        const VirtualClock clock(wire->scheduler);
        CASTELLO_CO_CHECK(clock.sleepFor(wire->delay(), stop));
        if (fate == Fate::NeverSent) {
            co_return failure(ErrorCode::Unreachable, QStringLiteral("the lab does not answer"));
        }
        const lab::ec2::Response response
            = fate == Fate::RequestLost ? lab::ec2::Response() : wire->api.handle(request);
        CASTELLO_CO_CHECK(clock.sleepFor(wire->delay(), stop));
        if (fate != Fate::Answered) {
            co_return failure(ErrorCode::UnknownOutcome, QStringLiteral("the answer was lost"));
        }
        co_return HttpResponse {response.status, {}, {{"Date", response.date}}, response.body};
    }

    std::shared_ptr<Wire> m_wire;
    SocketAddress m_server;
};

} // namespace castello::test
