// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/backupkeys.h"

#include "backends/engine/core/site.h"
#include "backends/providers/credentials.h"
#include "model/base/text.h"
#include "model/generate/proxy.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The keys belong to the first endpoint that they are used with. Errors: Conflict for another one.
Async<void> bindBucketKeys(SitePointer site, Backups backups)
{
    QUrl url(backups.endpoint.isEmpty() ? u"https://s3.amazonaws.com"_s : backups.endpoint);
    url.setPort(url.port(url.scheme() == u"http" ? 80 : 443));
    url.setScheme(u"https"_s); // a server is recorded as host and port
    CASTELLO_CO_TRY(login, findReservedLogin(site->keys, backups.credentials, url));
    if (login.isFirstUse) {
        CASTELLO_CO_CHECK(allowServer(site->keys, backups.credentials, url));
    }
    co_return {};
}

} // namespace

Async<QJsonObject> backupKeys(ClusterPointer cluster)
{
    const SitePointer site = cluster->site;
    const Backups backups = cluster->castle.components.backups.value_or(Backups());
    if (!backups.isBucket()) {
        co_return QJsonObject();
    }
    CASTELLO_CO_TRY(kept, site->keys->read(backups.credentials));
    if (!kept) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("backups need the bucket's credentials (KEY-ID:SECRET), but %1 has no entry "
                     "“%2”; %3")
                .arg(site->keys->description(),
                    backups.credentials,
                    site->keys->remedy(backups.credentials)));
    }
    const QString keys = QString::fromUtf8(KeptLogin::parse(*kept).credentials.reveal().trimmed());
    const QString id = keys.section(u':', 0, 0).trimmed();
    const QString secret = keys.section(u':', 1).trimmed();
    if (!backups.credentials.startsWith(kBackupsEntryPrefix) || id.isEmpty() || secret.isEmpty()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("the key store entry “%1” does not contain bucket credentials; store them as "
                     "KEY-ID:SECRET")
                .arg(backups.credentials));
    }
    CASTELLO_CO_CHECK(bindBucketKeys(site, backups));
    QJsonObject data {{u"AWS_ACCESS_KEY_ID"_s, id}, {u"AWS_SECRET_ACCESS_KEY"_s, secret}};
    if (!backups.endpoint.isEmpty()) {
        data.insert(u"AWS_ENDPOINTS", backups.endpoint);
    }
    if (const QByteArray authority = cluster->castle.sources.authorityAt(backups.endpoint);
        !authority.isEmpty()) {
        data.insert(u"AWS_CERT", QString::fromLatin1(authority.trimmed()));
    }
    for (const auto &[name, value] : proxyEnvironment(cluster->castle).asKeyValueRange()) {
        data.insert(name.toUpper(), value); // Source: longhorn-manager 1.12.1, types/types.go
    }
    QJsonObject encoded; // so that a key which goes from the castle goes from the Secret
    for (const QString &key : data.keys()) {
        encoded.insert(key, QString::fromLatin1(data[key].toString().toUtf8().toBase64()));
    }
    co_return encoded;
}

} // namespace castello
