// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httptransport.h"
#include "backends/lab/core/factory/imagefactory.h"
#include "tests/support/files.h"

#include <functional>
#include <memory>

namespace castello::test {

/// One of the lab's public servers without a wire: its Image Factory, or its releases of Flux.
class FactoryTransport : public HttpTransport
{
public:
    using Handler = std::function<lab::ApiResponse(const lab::ApiRequest &)>;

    explicit FactoryTransport(Handler handler)
        : m_handler(std::move(handler))
    { }
    explicit FactoryTransport(std::shared_ptr<lab::ImageFactory> factory)
        : m_handler([factory](const lab::ApiRequest &request) { return factory->handle(request); })
    { }

    [[nodiscard]] SocketAddress endpoint() const override
    {
        return {QStringLiteral("factory"), 443};
    }
    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token) const override
    {
        return answer(m_handler, std::move(request));
    }

private:
    static Async<HttpResponse> answer(Handler handler, HttpRequest request)
    {
        lab::ApiRequest asked;
        asked.method = request.method;
        asked.path = request.target;
        asked.body = request.body.value_or(QByteArray());
        const lab::ApiResponse response = handler(asked);
        if (request.download && !writeFile(request.download->path, response.body)) {
            co_return failure(ErrorCode::InvalidInput, request.download->path);
        }
        co_return HttpResponse {
            response.status, QString::fromLatin1(response.reason), {}, response.body};
    }

    Handler m_handler;
};

} // namespace castello::test
