// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/openproxmox.h"

#include "backends/providers/proxmox/proxmoxprovider.h"

namespace castello {

TlsTrust trustOf(const ProxmoxSettings &settings)
{
    if (!settings.authority.isEmpty()) {
        return {PinnedAuthority {settings.authority.toLatin1()}, {}, {}};
    }
    if (settings.fingerprint.isEmpty()) {
        return {SystemAuthorities {}, {}, {}};
    }
    return {PinnedCertificate {settings.fingerprint}, {}, {}};
}

Result<ProviderPointer> makeProxmox(const ProviderOpening &opening,
    const ProxmoxConnection &connection,
    const std::function<QDateTime()> &time)
{
    return ProxmoxClient::create(opening.key, connection, opening.addresses)
        .transform([&](const ProxmoxClient &client) -> ProviderPointer {
            return std::make_shared<ProxmoxProvider>(opening.key,
                opening.castle,
                std::make_shared<const ProxmoxClient>(client),
                opening.clock,
                opening.factory,
                opening.images,
                time);
        });
}

Async<ProviderPointer> connectTo(
    ProxmoxSettings settings, ProviderOpening opening, std::stop_token stop)
{
    const std::shared_ptr<KeyStore> keys = opening.keys;
    const QUrl url(settings.url);
    CASTELLO_CO_TRY(login, findLogin(keys, settings.credentials, url));
    if (const auto may = mayBeUsed(login, opening.logins, settings.credentials, settings.url);
        !may) {
        co_return std::unexpected(may.error());
    }
    ProxmoxConnection connection {url, trustOf(settings), login.credentials};
    connection.logins = ProxmoxLogins(opening.logins);
    if (login.isFirstUse) {
        const auto client = ProxmoxClient::create(opening.key, connection, opening.addresses);
        if (!client) {
            co_return std::unexpected(client.error());
        }
        CASTELLO_CO_TRY(release, client->release(stop));
        CASTELLO_CO_CHECK(allowServer(keys, settings.credentials, url));
    }
    co_return makeProxmox(opening, connection, opening.time);
}

} // namespace castello
