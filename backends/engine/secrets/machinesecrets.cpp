// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/machinesecrets.h"

#include "backends/engine/core/site.h"
#include "backends/providers/credentials.h"
#include "model/base/text.h"

#include <QUrl>

namespace castello {

Async<Secret> readRegistryLogin(SitePointer site, QString entry, QString server)
{
    QUrl url(QStringLiteral("https://") + server);
    url.setPort(url.port(443));
    CASTELLO_CO_TRY(login, findLogin(site->keys, entry, url));
    if (!entry.startsWith(kRegistryEntryPrefix) || login.credentials.reveal().indexOf(':') < 1) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("the key store entry “%1” is not a registry login; store it as USER:PASSWORD")
                .arg(entry));
    }
    if (login.isFirstUse) {
        CASTELLO_CO_CHECK(allowServer(site->keys, entry, url));
    }
    co_return Secret(login.credentials);
}

Async<void> loadMachineSecrets(SitePointer site)
{
    for (const auto &[server, entry] : site->castle.sources.credentials.asKeyValueRange()) {
        CASTELLO_CO_TRY(login, readRegistryLogin(site, entry, server));
        site->secrets->logins.insert(server, login);
    }
    for (const QString &entry : referencedEntries(site->castle)) {
        CASTELLO_CO_TRY(value, site->keys->read(entry));
        if (!value) {
            co_return failure(ErrorCode::NotFound,
                Text::tr("a Talos patch needs a secret, and %1 has no “%2”; %3")
                    .arg(site->keys->description(), entry, site->keys->remedy(entry)));
        }
        site->secrets->ofPatches.insert(entry, *value);
    }
    co_return {};
}

} // namespace castello
