// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/secretinput.h"
#include "backends/opening/setup/keyentries.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/base/text.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> identityNew(Arguments arguments, const Console *console, std::stop_token)
{
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    CASTELLO_CO_TRY(present, readOperatorIdentities(*keys));
    if (!present.isEmpty()) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("%1 holds an operator's identity already; “castello identity show” prints its "
                     "recipient. Replacing it would lock you out of your castles")
                .arg((*keys)->description()));
    }
    CASTELLO_CO_TRY(identity, makeOperatorIdentity(*keys));
    console->note(
        Text::tr("Kept in %1 as “%2”. Make a copy of that entry in a safe place: whoever loses "
                 "it loses the castles' secrets. Recipient:")
            .arg((*keys)->description(), kOperatorIdentityName));
    console->print(identity.recipient().toString());
    co_return 0;
}

Async<int> identityShow(Arguments arguments, const Console *console, std::stop_token)
{
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    CASTELLO_CO_TRY(identities, readOperatorIdentities(*keys));
    if (identities.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 holds no operator's identity; “castello identity new” makes one")
                .arg((*keys)->description()));
    }
    for (const AgeIdentity &identity : std::as_const(identities)) {
        console->print(identity.recipient().toString());
    }
    co_return 0;
}

Async<int> secretSet(Arguments arguments, const Console *console, std::stop_token)
{
    const QString name = arguments.positional.first();
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    const auto value = readSecretLine(Text::tr("%1 (not shown):").arg(name));
    if (!value) {
        co_return std::unexpected(value.error());
    }
    CASTELLO_CO_TRY(servers, storeSecret(*keys, name, *value));
    console->print(Text::tr("Kept in %1 as “%2”.").arg((*keys)->description(), name));
    if (!servers.isEmpty()) {
        console->print(Text::tr("As before it is for %1 only.").arg(servers.join(u", "_s)));
    }
    co_return 0;
}

Async<int> secretAllow(Arguments arguments, const Console *console, std::stop_token)
{
    const QString name = arguments.positional.first();
    const QString url = arguments.positional.last();
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    CASTELLO_CO_CHECK(allowServer(*keys, name, QUrl(url)));
    console->print(Text::tr("Castles may send “%1” to %2 now.").arg(name, url));
    co_return 0;
}

Async<int> secretRemove(Arguments arguments, const Console *console, std::stop_token)
{
    const QString name = arguments.positional.first();
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    CASTELLO_CO_CHECK((*keys)->remove(name));
    console->print(Text::tr("“%1” is not in %2 any more.").arg(name, (*keys)->description()));
    co_return 0;
}

} // namespace castello::cli
