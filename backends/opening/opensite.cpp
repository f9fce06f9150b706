// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/opensite.h"

#include "backends/engine/core/folders.h"
#include "backends/engine/core/locate.h"
#include "backends/opening/lab/rehearsal.h"
#include "backends/opening/makesite.h"
#include "backends/opening/openprovider.h"
#include "backends/opening/tokens.h"
#include "model/base/text.h"
#include "model/preview/preview.h"
#include "model/providers/porting.h"

#include <QCryptographicHash>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Castles share these caches: what the server of one of them gave is kept from the others.
QString cacheFor(const QString &folder, const QString &source)
{
    const QByteArray hash = QCryptographicHash::hash(source.toUtf8(), QCryptographicHash::Sha256);
    return source.isEmpty() ? folder : folder + u'/' + QString::fromLatin1(hash.first(16).toHex());
}

SourceServer sourceAt(const Sources &sources, const QString &own, const QUrl &usual)
{
    SourceServer server {own.isEmpty() ? usual : QUrl(own).adjusted(QUrl::StripTrailingSlash), {}};
    if (const QByteArray pem = sources.authorityAt(own); !pem.isEmpty()) {
        server.trust.anchor = GivenAuthorities {pem};
    }
    return server;
}

Async<std::shared_ptr<Site>> openRealSite(SiteRequest request, Reach reach, std::stop_token stop)
{
    const Castle &castle = request.castle;
    const auto site = openRealFiles(request);
    if (hasAssignedAddresses(castle)) {
        reach = Reach::Providers;
    }
    if (!site || reach == Reach::Files) {
        co_return site;
    }
    ProviderOpening opening
        = openingAt(**site, cacheFor(imageFolder(), castle.sources.imageFactory));
    opening.logins = request.logins;
    if (request.environment.clock) {
        opening.time = [time = (*site)->time] { return wholeSeconds(time()); };
    }
    for (const QString &key : reach == Reach::Providers ? castle.providers.keys() : QStringList()) {
        opening.key = key;
        const auto provider = co_await openProvider(opening, stop);
        if (!provider) {
            co_return std::unexpected(Error(provider.error()).within(u"providers."_s + key));
        }
        (*site)->providers.insert(key, *provider);
    }
    CASTELLO_CO_CHECK(
        findTokens(*site, reach == Reach::Providers ? request.logins : ProviderLogins(), stop));
    co_return site;
}

} // namespace

CommandScope SiteRequest::scope() const
{
    return {file, target.toString(), target.isLab() ? QString() : keyStoreName};
}

Async<SitePointer> openSite(SiteRequest request, Reach reach, std::stop_token stop)
{
    request.castle = castleAt(request.castle);
    auto opening = request.target.isLab() ? openRehearsal(request.castle, request.labSpeed, stop)
                                          : openRealSite(request, reach, stop);
    CASTELLO_CO_TRY(site, std::move(opening));
    site->migrations = request.migrations;
    site->conflictWinner = request.conflictWinner;
    site->scope = request.scope();
    site->preview
        = [castle = request.castle, text = request.text] { return previewOf(castle, text).files; };
    co_return SitePointer(site);
}

Result<std::shared_ptr<Site>> openRealFiles(const SiteRequest &request)
{
    const Castle &castle = request.castle;
    const SiteEnvironment &environment = request.environment;
    if (!castle.id) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("%1 has no castle ID (metadata.id), so its machines could not be "
                     "distinguished from those of other castles. “castello new FILE --from THIS” "
                     "writes a copy with an ID; or rehearse this castle with --provider lab")
                .arg(castle.name));
    }
    return makeSite(castle).and_then([&](std::shared_ptr<Site> made) {
        const QFileInfo place(request.file);
        made->filesFolder = place.absolutePath();
        made->castleFile = place.fileName();
        if (made->infrastructure) {
            made->infrastructure->folder = made->filesFolder;
        }
        made->clock = std::make_shared<SystemClock>();
        if (environment.clock) {
            made->clock = environment.clock;
            made->leastStepTimeout = environment.leastStepTimeout;
            made->time = [clock = made->clock] { return clock->now(); };
        }
        made->addresses
            = environment.routes ? environment.routes : std::make_shared<DirectAddressMap>();
        made->network = std::make_shared<SocketNetwork>(made->addresses);
        made->keys = request.keys;
        made->scope = request.scope();
        made->fluxFolder = cacheFor(made->fluxFolder, castle.sources.fluxReleases);
        return setSources(*made,
            sourceAt(castle.sources, castle.sources.imageFactory, ImageFactory::defaultUrl()),
            sourceAt(castle.sources, castle.sources.fluxReleases, FluxReleases::defaultUrl()))
            .transform([&made] { return made; });
    });
}

Async<QMap<QString, QString>> listOfferedExtensions(
    Castle castle, SiteEnvironment environment, std::stop_token stop)
{
    const SourceServer server
        = sourceAt(castle.sources, castle.sources.imageFactory, ImageFactory::defaultUrl());
    const auto factory = ImageFactory::create(server.url,
        server.trust,
        environment.routes ? environment.routes : std::make_shared<DirectAddressMap>());
    if (!factory) {
        co_return std::unexpected(factory.error());
    }
    co_return co_await factory->extensions(castle.versions.talos, stop);
}

} // namespace castello
