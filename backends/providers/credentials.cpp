// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/credentials.h"

#include "backends/http/httpclient.h"
#include "model/base/shellword.h"
#include "model/base/text.h"
#include "model/castle/castle.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr quint16 kUsualPort = 8006; ///< where a server is named without one: Proxmox VE's
constexpr auto kMark = "\nfor "_L1; ///< before each server

Async<KeptLogin> readLogin(std::shared_ptr<KeyStore> keys, QString entry)
{
    CASTELLO_CO_TRY(kept, keys->read(entry));
    if (!kept) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no credentials entry “%2”; %3")
                .arg(keys->description(), entry, keys->remedy(entry)));
    }
    // By its value: a castle chooses the name, and stores know several spellings of one.
    if (kept->reveal().contains("AGE-SECRET-KEY-") || kept->reveal().contains("PRIVATE KEY-----")) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” contains an age identity, which Castello never sends to a server; "
                     "specify an entry that contains a token. If you did not write this castle "
                     "file, do not trust it")
                .arg(entry));
    }
    co_return KeptLogin::parse(*kept);
}

} // namespace

Result<QString> serverAt(const QUrl &url)
{
    return httpsEndpoint(url, kUsualPort).transform([](const SocketAddress &endpoint) {
        const QString host
            = endpoint.host.contains(u':') ? u'[' + endpoint.host + u']' : endpoint.host;
        return u"%1:%2"_s.arg(host).arg(endpoint.port);
    });
}

KeptLogin KeptLogin::parse(const Secret &entry)
{
    const QByteArrayView all = entry.reveal();
    const qsizetype end = all.indexOf(QByteArrayView(kMark));
    if (end < 0) {
        return {entry, {}};
    }
    const QString servers = QString::fromUtf8(all.sliced(end));
    return {Secret(all.first(end).toByteArray()), servers.split(kMark, Qt::SkipEmptyParts)};
}

Secret KeptLogin::toEntry() const
{
    const QByteArray tail
        = servers.isEmpty() ? QByteArray() : (kMark + servers.join(kMark)).toUtf8();
    QByteArray text;
    text.reserve(credentials.reveal().size() + tail.size()); // moving would leave a copy behind
    text.append(credentials.reveal()).append(tail);
    return Secret(std::move(text));
}

Async<FoundLogin> findLogin(std::shared_ptr<KeyStore> keys, QString entry, QUrl url)
{
    if (isReservedEntry(entry)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is reserved for backups, alerts or applications and was not sent to %2; "
                     "name another "
                     "entry. If you did not write this castle, do not trust it")
                .arg(entry, url.host()));
    }
    co_return co_await findReservedLogin(keys, entry, url);
}

Async<FoundLogin> findReservedLogin(std::shared_ptr<KeyStore> keys, QString entry, QUrl url)
{
    const auto server = serverAt(url);
    if (!server) {
        co_return std::unexpected(server.error());
    }
    CASTELLO_CO_TRY(login, readLogin(keys, entry));
    if (!login.servers.isEmpty() && !login.servers.contains(*server)) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("the entry “%1” in %2 may be sent only to %3, so it was not sent to %4, the "
                     "server in the castle file. If that server is also yours, run: castello "
                     "secret allow %5 https://%4")
                .arg(entry,
                    keys->description(),
                    login.servers.join(u", "_s),
                    *server,
                    localShellWord(entry)));
    }
    co_return FoundLogin {login.credentials, login.servers.isEmpty() && !keys->isReadOnly()};
}

Async<void> allowServer(std::shared_ptr<KeyStore> keys, QString entry, QUrl url)
{
    const auto server = serverAt(url);
    if (!server) {
        co_return std::unexpected(server.error());
    }
    CASTELLO_CO_TRY(login, readLogin(keys, entry));
    if (login.servers.contains(*server)) {
        co_return {};
    }
    login.servers.append(*server);
    co_return co_await keys->write(entry, login.toEntry());
}

Result<void> mayBeUsed(
    const FoundLogin &login, const ProviderLogins &logins, const QString &entry, const QString &url)
{
    if (!login.isFirstUse || logins.canAsk()) {
        return {};
    }
    return failure(ErrorCode::PermissionDenied,
        Text::tr("the key store entry “%1” has not been used with any server yet; run a plan "
                 "first, which allows it to be sent to %2")
            .arg(entry, url));
}

} // namespace castello
