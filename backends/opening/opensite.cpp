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

Result<std::shared_ptr<Site>> openFiles(
    const Castle &castle, const QString &file, std::shared_ptr<KeyStore> keys)
{
    if (!castle.id) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("%1 has no id, so its machines could not be told from other castles'. "
                     "“castello new "
                     "FILE --from THIS” writes a copy with an id; "
                     "or rehearse this one with --provider lab")
                .arg(castle.name));
    }
    return makeSite(castle).and_then([&](std::shared_ptr<Site> made) {
        const QFileInfo place(file);
        made->filesFolder = place.absolutePath();
        made->castleFile = place.fileName();
        if (made->infrastructure) {
            made->infrastructure->folder = made->filesFolder;
        }
        made->clock = std::make_shared<SystemClock>();
        made->addresses = std::make_shared<DirectAddressMap>();
        made->network = std::make_shared<SocketNetwork>(made->addresses);
        made->keys = std::move(keys);
        made->fluxFolder = cacheFor(made->fluxFolder, castle.sources.fluxReleases);
        return setSources(*made,
            sourceAt(castle.sources, castle.sources.imageFactory, ImageFactory::defaultUrl()),
            sourceAt(castle.sources, castle.sources.fluxReleases, FluxReleases::defaultUrl()))
            .transform([&made] { return made; });
    });
}

Async<std::shared_ptr<Site>> openRealSite(SiteRequest request, Reach reach, std::stop_token stop)
{
    const Castle &castle = request.castle;
    const auto site = openFiles(castle, request.file, request.keys);
    if (hasAssignedAddresses(castle)) {
        reach = Reach::Providers;
    }
    if (!site || reach == Reach::Files) {
        co_return site;
    }
    ProviderOpening opening
        = openingAt(**site, cacheFor(imageFolder(), castle.sources.imageFactory));
    opening.logins = request.logins;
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
    site->scope = request.scope();
    site->preview
        = [castle = request.castle, text = request.text] { return previewOf(castle, text).files; };
    co_return SitePointer(site);
}

} // namespace castello
