// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/fetching.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

namespace {

constexpr int kMostRedirects = 5;

bool isRedirect(const HttpResponse &response)
{
    return response.status >= 300 && response.status < 400
        && !response.header("Location").isEmpty();
}

/// Path and query, as a request names them.
QByteArray targetOf(const QUrl &url)
{
    return url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority | QUrl::RemoveFragment);
}

} // namespace

Async<HttpResponse> fetchFrom(std::shared_ptr<const HttpTransport> http,
    std::shared_ptr<const AddressMap> addresses,
    Download download,
    std::stop_token stop)
{
    const QString first = http->endpoint().host;
    QUrl url = download.url;
    for (int hop = 0; hop <= kMostRedirects; ++hop) {
        HttpRequest request {"GET", targetOf(url), {}, {}, {}};
        request.download = download.file;
        CASTELLO_CO_TRY(response, http->send(std::move(request), download.deadline, stop));
        if (!isRedirect(response)) {
            co_return response;
        }
        url = url.resolved(QUrl::fromEncoded(response.header("Location")));
        const auto next = httpsEndpoint(url);
        if (!next) {
            co_return std::unexpected(next.error());
        }
        if (*next != http->endpoint()) {
            http = HttpClient::forPublicServer(*next, TlsTrust {}, addresses);
        }
    }
    co_return failure(ErrorCode::Unexpected,
        QCoreApplication::translate("castello::Http", "%1 redirects in a loop; try again later.")
            .arg(first));
}

QString wordsOf(const HttpResponse &response)
{
    const QString words
        = QString::fromUtf8(response.body.first(std::min<qsizetype>(response.body.size(), 500)))
              .trimmed();
    return words.isEmpty() ? response.reason : words;
}

} // namespace castello
