// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/keeplogin.h"

#include "backends/providers/proxmox/api/proxmoxlogins.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Whether new credentials for a server may take the place of those in an entry.
bool isReplaceable(const KeptLogin &kept, const QString &server, const Secret &credentials)
{
    if (kept.credentials == credentials) {
        return true;
    }
    const auto before = ProxmoxCredentials::parse(kept.credentials);
    const auto after = ProxmoxCredentials::parse(credentials);
    return kept.servers.contains(server) && before && after && before->name == after->name;
}

} // namespace

Async<QString> keepLogin(
    std::shared_ptr<KeyStore> keys, QString entry, QUrl url, Secret credentials)
{
    const auto at = serverAt(url);
    if (!at) {
        co_return std::unexpected(at.error());
    }
    const QString server = *at;
    const QString ownName = u"proxmox-"_s + url.host().replace(u':', u'-');
    QString name = entry;
    for (int count = 1;; ++count) {
        CASTELLO_CO_TRY(kept, keys->read(name));
        const KeptLogin before = kept ? KeptLogin::parse(*kept) : KeptLogin();
        if (!kept || isReplaceable(before, server, credentials)) {
            KeptLogin login {credentials, before.servers};
            if (!login.servers.contains(server)) {
                login.servers.append(server);
            }
            CASTELLO_CO_CHECK(keys->write(name, login.toEntry()));
            co_return QString(name);
        }
        name = count == 1 ? ownName : u"%1-%2"_s.arg(ownName).arg(count);
    }
}

} // namespace castello
