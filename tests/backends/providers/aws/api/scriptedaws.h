// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "tests/support/virtualclock.h"

#include <QUrl>

namespace castello::test {

using AwsForm = QMap<QString, QString>;

[[nodiscard]] inline AwsForm awsFormOf(const QByteArray &body)
{
    AwsForm form;
    for (QByteArray pair : body.split('&')) {
        const QList<QByteArray> sides = pair.replace('+', ' ').split('=');
        form.insert(
            QUrl::fromPercentEncoding(sides.value(0)), QUrl::fromPercentEncoding(sides.value(1)));
    }
    return form;
}

/// Nobody's.
[[nodiscard]] inline aws::AccessKeys falseAwsKeys(const QByteArray &token = {})
{
    return {"AKIAFALSEEXAMPLE0000", Secret("false/secret"), Secret(token)};
}

[[nodiscard]] inline HttpResponse ec2Answer(const QByteArray &action, const QByteArray &inner = {})
{
    return {200, {}, {}, '<' + action + "Response>" + inner + "</" + action + "Response>"};
}

[[nodiscard]] inline HttpResponse ec2Refusal(
    int status, const QByteArray &code, const QByteArray &message = "No.")
{
    return {status,
        {},
        {},
        "<Response><Errors><Error><Code>" + code + "</Code><Message>" + message
            + "</Message></Error></Errors><RequestID>r-1</RequestID></Response>"};
}

/// An AWS without a socket that says what a test tells it to, in virtual time.
struct ScriptedAws
{
    struct Asked
    {
        SocketAddress server;
        HttpRequest request;
        std::chrono::milliseconds at; ///< since the start

        [[nodiscard]] AwsForm form() const { return awsFormOf(*request.body); }
        [[nodiscard]] QByteArray header(QByteArrayView name) const
        {
            return HttpResponse {0, {}, request.headers, {}}.header(name);
        }
    };

    static constexpr lab::Scheduler::Time kStart
        = std::chrono::sys_days(std::chrono::year(2026) / 8 / 12) + std::chrono::hours(10);

    lab::Scheduler scheduler {kStart};
    QList<Result<HttpResponse>> script; ///< the last one is said again and again
    QList<Asked> asked;
    aws::Connection connection {.region = QStringLiteral("eu-central-1"),
        .keys = aws::fixedKeys(falseAwsKeys()),
        .clock = std::make_shared<VirtualClock>(scheduler),
        .jitter = [] { return 1.0; }};

    [[nodiscard]] Result<aws::Client> connect()
    {
        return aws::Client::create(connection, [this](const SocketAddress &server) {
            return std::make_shared<const Transport>(this, server);
        });
    }
    [[nodiscard]] aws::Client client() { return connect().value(); }

    template <class T>
    Result<T> run(Async<T> task)
    {
        return runInVirtualTime(scheduler, std::move(task)).value();
    }

private:
    struct Transport : HttpTransport
    {
        Transport(ScriptedAws *owner, SocketAddress address)
            : aws(owner)
            , server(std::move(address))
        { }
        [[nodiscard]] SocketAddress endpoint() const override { return server; }
        [[nodiscard]] Async<HttpResponse> send(
            HttpRequest request, std::chrono::milliseconds, std::stop_token) const override
        {
            aws->asked.append({server, request, aws->scheduler.now() - kStart});
            co_return aws->script.size() > 1 ? aws->script.takeFirst()
                                             : Result<HttpResponse>(aws->script.at(0));
        }

        ScriptedAws *aws;
        SocketAddress server;
    };
};

} // namespace castello::test
