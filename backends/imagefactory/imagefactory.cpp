// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/imagefactory/imagefactory.h"

#include "backends/http/fetching.h"
#include "backends/log/calllog.h"
#include "model/base/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

CASTELLO_LOG_CATEGORY(logImageFactory, "imagefactory")

using namespace std::chrono_literals;

constexpr auto kVersionsDeadline = 10s;
constexpr auto kRegisterDeadline = 30s;
constexpr auto kBuildDeadline = 10min;

Async<QStringList> readVersions(std::shared_ptr<const HttpTransport> http, std::stop_token stop)
{
    const QString server = http->endpoint().host;
    HttpRequest request {"GET", "/versions", {}, {}, {}};
    CASTELLO_CO_TRY(response, http->send(std::move(request), kVersionsDeadline, std::move(stop)));
    const QJsonDocument list = QJsonDocument::fromJson(response.body);
    if (!response.isSuccess() || !list.isArray()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("The Image Factory %1 did not list its versions; try again later.")
                .arg(server),
            wordsOf(response));
    }
    co_return list.toVariant().toStringList();
}

Async<QMap<QString, QString>> readExtensions(
    std::shared_ptr<const HttpTransport> http, QString version, std::stop_token stop)
{
    HttpRequest request {
        "GET", "/version/" + QUrl::toPercentEncoding(version) + "/extensions/official", {}, {}, {}};
    CASTELLO_CO_TRY(response, http->send(std::move(request), kRegisterDeadline, std::move(stop)));
    const QJsonDocument list = QJsonDocument::fromJson(response.body);
    if (!response.isSuccess() || !list.isArray()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("The Image Factory %1 did not list the extensions of Talos %2.")
                .arg(http->endpoint().host, version),
            wordsOf(response));
    }
    QMap<QString, QString> extensions;
    for (const QJsonValue &extension : list.array()) {
        extensions.insert(
            extension[u"name"].toString(), extension[u"description"].toString().simplified());
    }
    co_return extensions;
}

Async<void> sendSchematic(std::shared_ptr<const HttpTransport> http,
    HttpRequest request,
    QString id,
    std::stop_token stop)
{
    const QString server = http->endpoint().host;
    CASTELLO_CO_TRY(response, http->send(std::move(request), kRegisterDeadline, std::move(stop)));
    if (response.status >= 400 && response.status < 500) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("The image factory %1 refuses the schematic; check the system extensions "
                     "and kernel arguments.")
                .arg(server),
            wordsOf(response));
    }
    const QString theirs = QJsonDocument::fromJson(response.body)["id"_L1].toString();
    if (!response.isSuccess() || theirs.isEmpty()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("The image factory %1 did not register the schematic; try again later.")
                .arg(server),
            wordsOf(response));
    }
    if (theirs != id) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("The Image Factory %1 builds a different image from the schematic than "
                     "planned; use a factory that requires no login.")
                .arg(server),
            u"%1 ≠ %2"_s.arg(theirs, id));
    }
    co_return {};
}

Async<void> askForImage(
    std::shared_ptr<const HttpTransport> http, HttpRequest request, std::stop_token stop)
{
    const QString server = http->endpoint().host;
    CASTELLO_CO_TRY(response, http->send(std::move(request), kBuildDeadline, std::move(stop)));
    if (response.status == 404) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("The Image Factory %1 has no such image; check the Talos version.")
                .arg(server),
            wordsOf(response));
    }
    if (response.status >= 400) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("The Image Factory %1 cannot build the image now; try again later.")
                .arg(server),
            wordsOf(response));
    }
    co_return {}; // a redirect to a cache means that the image is there
}

Async<void> saveImage(std::shared_ptr<const HttpTransport> http,
    std::shared_ptr<const AddressMap> addresses,
    QUrl url,
    HttpFile target,
    std::stop_token stop)
{
    const QString factory = http->endpoint().host;
    CASTELLO_CO_TRY(response,
        fetchFrom(std::move(http),
            std::move(addresses),
            {std::move(url), kBuildDeadline, std::move(target)},
            std::move(stop)));
    if (!response.isSuccess()) {
        co_return failure(response.status == 404 ? ErrorCode::NotFound : ErrorCode::Unexpected,
            Text::tr(
                "The image could not be downloaded from the Image Factory %1; try again later.")
                .arg(factory),
            wordsOf(response));
    }
    co_return {};
}

} // namespace

ImageFactory::ImageFactory(QUrl base,
    std::shared_ptr<const HttpTransport> http,
    std::shared_ptr<const AddressMap> addresses)
    : m_base(std::move(base))
    , m_http(std::move(http))
    , m_addresses(std::move(addresses))
{ }

QUrl ImageFactory::defaultUrl()
{
    return QUrl(u"https://factory.talos.dev"_s);
}

Result<ImageFactory> ImageFactory::create(
    QUrl base, TlsTrust trust, std::shared_ptr<const AddressMap> addresses)
{
    auto endpoint = httpsEndpoint(base);
    if (!endpoint) {
        return std::unexpected(std::move(endpoint).error());
    }
    auto http = HttpClient::forPublicServer(
        std::move(*endpoint), std::move(trust), addresses, logImageFactory);
    return ImageFactory(std::move(base), std::move(http), std::move(addresses));
}

Async<QStringList> ImageFactory::versions(std::stop_token stop) const
{
    return readVersions(m_http, std::move(stop));
}

Async<QMap<QString, QString>> ImageFactory::extensions(
    const QString &version, std::stop_token stop) const
{
    return readExtensions(m_http, version, std::move(stop));
}

Async<void> ImageFactory::registerSchematic(QByteArray yaml, QString id, std::stop_token stop) const
{
    HttpRequest request {"POST", "/schematics", {}, {}, std::move(yaml)};
    request.headers = {{"Content-Type", "application/yaml"}};
    return sendSchematic(m_http, std::move(request), std::move(id), std::move(stop));
}

QUrl ImageFactory::imageUrl(const QString &id, const QString &version, const QString &file) const
{
    QUrl url(m_base);
    url.setPath(u"/image/%1/%2/%3"_s.arg(id, version, file));
    return url;
}

Async<void> ImageFactory::warmImage(
    QString id, QString version, QString file, std::stop_token stop) const
{
    HttpRequest request {
        "HEAD", imageUrl(id, version, file).path(QUrl::FullyEncoded).toLatin1(), {}, {}, {}};
    return askForImage(m_http, std::move(request), std::move(stop));
}

Async<void> ImageFactory::fetchImage(
    QString id, QString version, QString file, HttpFile target, std::stop_token stop) const
{
    return saveImage(
        m_http, m_addresses, imageUrl(id, version, file), std::move(target), std::move(stop));
}

} // namespace castello
