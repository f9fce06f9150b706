// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/registrylogins.h"

#include "backends/engine/core/site.h"
#include "backends/providers/credentials.h"
#include "model/base/text.h"

namespace castello {

Async<void> loadRegistryLogins(SitePointer site)
{
    for (const auto &[server, entry] : site->castle.sources.credentials.asKeyValueRange()) {
        QUrl url(QStringLiteral("https://") + server);
        url.setPort(url.port(443));
        CASTELLO_CO_TRY(login, findLogin(site->keys, entry, url));
        if (!entry.startsWith(kRegistryEntryPrefix)
            || login.credentials.reveal().indexOf(':') < 1) {
            co_return failure(ErrorCode::InvalidInput,
                Text::tr("“%1” is no login of a registry; keep USER:PASSWORD there").arg(entry));
        }
        if (login.isFirstUse) {
            CASTELLO_CO_CHECK(allowServer(site->keys, entry, url));
        }
        site->secrets->logins.insert(server, login.credentials);
    }
    co_return {};
}

} // namespace castello
