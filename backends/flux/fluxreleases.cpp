// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/flux/fluxreleases.h"

#include "backends/http/fetching.h"
#include "backends/log/calllog.h"
#include "model/generate/flux/fluxmanifest.h"

#include <QCoreApplication>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

CASTELLO_LOG_CATEGORY(logFlux, "flux")

Async<QByteArray> fetchManifest(std::shared_ptr<const HttpTransport> http,
    std::shared_ptr<const AddressMap> addresses,
    QUrl url,
    QString version,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(
        response, fetchFrom(std::move(http), std::move(addresses), {url, 1min}, std::move(stop)));
    if (!response.isSuccess()) {
        co_return failure(response.status == 404 ? ErrorCode::NotFound : ErrorCode::Unexpected,
            response.status == 404 ? QCoreApplication::translate("castello::Flux",
                                         "there is no release %1 of Flux; correct versions.flux")
                                         .arg(version)
                                   : QCoreApplication::translate("castello::Flux",
                                         "Flux %1 cannot be fetched from %2 now; try again later")
                                         .arg(version, url.toString()),
            wordsOf(response));
    }
    co_return fluxManifestFile(version, response.body);
}

} // namespace

QUrl FluxReleases::defaultUrl()
{
    return QUrl(u"https://github.com/fluxcd/flux2/releases/download"_s);
}

Result<FluxReleases> FluxReleases::create(
    QUrl base, TlsTrust trust, std::shared_ptr<const AddressMap> addresses)
{
    return httpsEndpoint(base).transform([&](const SocketAddress &endpoint) {
        auto http = HttpClient::forPublicServer(endpoint, std::move(trust), addresses, logFlux);
        return FluxReleases(base, std::move(http), addresses);
    });
}

FluxReleases::FluxReleases(QUrl base,
    std::shared_ptr<const HttpTransport> http,
    std::shared_ptr<const AddressMap> addresses)
    : m_base(std::move(base))
    , m_http(std::move(http))
    , m_addresses(std::move(addresses))
{ }

Async<QByteArray> FluxReleases::manifest(QString version, std::stop_token stop) const
{
    QUrl url(m_base);
    url.setPath(u"%1/%2/install.yaml"_s.arg(m_base.path(), version));
    return fetchManifest(m_http, m_addresses, url, version, std::move(stop));
}

} // namespace castello
