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
            Text::tr("%1 already contains an operator's age identity; “castello identity show” "
                     "prints its recipient (public key). Replacing the identity would lock you out "
                     "of your castles")
                .arg((*keys)->description()));
    }
    CASTELLO_CO_TRY(identity, makeOperatorIdentity(*keys));
    console->note(Text::tr(
        "Stored the age identity in %1 as “%2”. Back up this entry in a safe place: without it, "
        "you cannot decrypt the secrets of your castles. Recipient (public key):")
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
            Text::tr("%1 does not contain an operator's age identity; create one with “castello "
                     "identity new”")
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
    const auto value = readSecretLine(Text::tr("Value of the secret %1 (not shown):").arg(name));
    if (!value) {
        co_return std::unexpected(value.error());
    }
    CASTELLO_CO_TRY(servers, storeSecret(*keys, name, *value));
    console->print(Text::tr("Stored the secret in %1 as “%2”.").arg((*keys)->description(), name));
    if (!servers.isEmpty()) {
        console->print(
            Text::tr("As before, this secret may be sent only to %1.").arg(servers.join(u", "_s)));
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
    console->print(Text::tr("Castles may now send the secret “%1” to %2.").arg(name, url));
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
    console->print(Text::tr("Removed the secret “%1” from %2.").arg(name, (*keys)->description()));
    co_return 0;
}

} // namespace castello::cli
