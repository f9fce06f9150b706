// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/httpclient.h"

#include "backends/async/deadline.h"
#include "backends/http/httpexchange_p.h"
#include "backends/http/httpproxy.h"
#include "model/base/text.h"

#include <QCoroTimer>

#include <algorithm>

namespace castello {

CASTELLO_LOG_CATEGORY(logHttp, "http")

namespace {

// What would end a line of the request and begin one of somebody else's.
bool hasControlCharacter(QByteArrayView bytes)
{
    return std::ranges::any_of(bytes, [](char c) { return quint8(c) < 0x20 || c == 0x7f; });
}

Result<void> checkRequest(const HttpRequest &request)
{
    bool isBad = hasControlCharacter(request.method) || hasControlCharacter(request.target)
        || request.target.contains(' ') || hasControlCharacter(request.authorization.reveal());
    for (const HttpHeader &header : request.headers) {
        isBad = isBad || hasControlCharacter(header.name) || hasControlCharacter(header.value);
    }
    for (const SecretHeader &header : request.secretHeaders) {
        isBad = isBad || hasControlCharacter(header.name)
            || hasControlCharacter(header.value.reveal());
    }
    if (isBad) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("The request or its credentials contain a line break or control character; "
                     "enter them again without it."));
    }
    return {};
}

// Free, by value: outlives the client.
Async<HttpResponse> exchange(SocketAddress endpoint,
    TlsTrust trust,
    std::shared_ptr<const AddressMap> addresses,
    bool usesProxy,
    HttpRequest request,
    std::chrono::milliseconds duration,
    std::stop_token stop)
{
    if (const auto checked = checkRequest(request); !checked) {
        co_return std::unexpected(checked.error());
    }
    const auto configuration = tlsConfiguration(trust);
    if (!configuration) {
        co_return std::unexpected(configuration.error());
    }
    const Deadline deadline(duration, stop);
    const auto dialled = co_await addresses->resolve(endpoint, deadline.token());
    if (!dialled) {
        co_return std::unexpected(deadline.explain(dialled.error()));
    }
    HttpExchange exchange(std::move(request), std::move(trust), std::move(endpoint));
    if (const auto opened = exchange.openFiles(); !opened) {
        co_return std::unexpected(opened.error());
    }
    // The lab's addresses lead to loopback, for which there is no proxy.
    exchange.start(*dialled,
        usesProxy ? proxyFor(dialled->host) : QNetworkProxy(QNetworkProxy::NoProxy),
        *configuration,
        duration);
    {
        const std::stop_callback wake(stop, [&exchange] { exchange.cancel(); });
        co_await exchange.done();
    }
    co_return exchange.result();
}

Async<HttpResponse> logged(CallLog log, Async<HttpResponse> call)
{
    auto response = co_await std::move(call);
    log.finish(statusOf(response));
    co_return response;
}

} // namespace

HttpClient::HttpClient(SocketAddress endpoint,
    TlsTrust trust,
    std::shared_ptr<const AddressMap> addresses,
    LogCategory category)
    : m_endpoint(std::move(endpoint))
    , m_trust(std::move(trust))
    , m_addresses(std::move(addresses))
    , m_category(category)
{
    Q_ASSERT(m_addresses);
}

std::shared_ptr<const HttpClient> HttpClient::forPublicServer(SocketAddress endpoint,
    TlsTrust trust,
    std::shared_ptr<const AddressMap> addresses,
    LogCategory category)
{
    auto client = std::make_shared<HttpClient>(
        std::move(endpoint), std::move(trust), std::move(addresses), category);
    client->m_usesProxy = true;
    return client;
}

Async<HttpResponse> HttpClient::send(
    HttpRequest request, std::chrono::milliseconds deadline, std::stop_token stop) const
{
    CallLog log(m_category,
        QString::fromLatin1(request.method),
        m_endpoint.host + QString::fromLatin1(request.target));
    return logged(std::move(log),
        exchange(m_endpoint,
            m_trust,
            m_addresses,
            m_usesProxy,
            std::move(request),
            deadline,
            std::move(stop)));
}

QString statusOf(const Result<HttpResponse> &response)
{
    return response ? QString::number(response->status) : response.error().toString();
}

Result<SocketAddress> httpsEndpoint(const QUrl &url, quint16 defaultPort)
{
    const bool isPlain = url.userInfo().isEmpty() && !url.host().isEmpty();
    if (!url.isValid() || url.scheme() != QStringLiteral("https") || !isPlain) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a valid address; use the form https://HOST or https://HOST:PORT.")
                .arg(url.toDisplayString(QUrl::RemoveUserInfo)));
    }
    return SocketAddress {url.host(), quint16(url.port(defaultPort))};
}

} // namespace castello
