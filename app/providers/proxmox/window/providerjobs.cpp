// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/providerjobs.h"

#include "backends/http/httpclient.h"
#include "backends/providers/proxmox/keeplogin.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/base/text.h"
#include "model/providers/proxmox/proxmoxsettings.h"

namespace castello {

using namespace std::chrono_literals;

namespace {

constexpr auto kPatience = 15s; ///< for a handshake

/// Every connection to a provider goes where its address says.
std::shared_ptr<const AddressMap> directly()
{
    return std::make_shared<DirectAddressMap>();
}

} // namespace

Async<ServerFinding> lookJob(QUrl url, std::optional<TlsTrust> known, std::stop_token stop)
{
    using Standing = ServerFinding::Standing;
    const auto endpoint = httpsEndpoint(url, kProxmoxPort);
    if (!endpoint) {
        co_return std::unexpected(endpoint.error());
    }
    CASTELLO_CO_TRY(look, lookAtServer(*endpoint, {}, directly(), kPatience, stop, kProxmoxPort));
    ServerFinding finding {look, look.distrust ? Standing::Stranger : Standing::Trusted};
    if (known && !std::holds_alternative<SystemAuthorities>(known->anchor)) {
        CASTELLO_CO_TRY(
            again, lookAtServer(*endpoint, *known, directly(), kPatience, stop, kProxmoxPort));
        finding.standing = again.distrust ? Standing::Changed : Standing::Known;
    }
    co_return finding;
}

Async<ProviderSurvey> surveyJob(ProviderLogin login, std::stop_token stop)
{
    bool isFirstUse = false;
    if (login.credentials.isEmpty()) {
        if (login.isAllowed) {
            CASTELLO_CO_CHECK(allowServer(login.keys, login.entry, login.url));
        }
        const auto found = co_await findLogin(login.keys, login.entry, login.url);
        if (!found && found.error().code == ErrorCode::NotFound) {
            co_return failure(ErrorCode::NotFound,
                Text::tr("There is no entry “%1” in %2 yet: enter the token's secret.")
                    .arg(login.entry, login.keys->description()));
        }
        if (!found) {
            co_return std::unexpected(found.error());
        }
        login.credentials = found->credentials;
        isFirstUse = found->isFirstUse;
    }
    ProxmoxConnection connection {login.url, login.trust, login.credentials};
    connection.logins = login.logins;
    const auto client = ProxmoxClient::create({}, connection, directly());
    if (!client) {
        co_return std::unexpected(client.error());
    }
    CASTELLO_CO_TRY(survey, surveyProvider(std::make_shared<const ProxmoxClient>(*client), stop));
    if (isFirstUse) {
        CASTELLO_CO_CHECK(allowServer(login.keys, login.entry, login.url));
    }
    if (!survey.authority.isEmpty()) {
        const auto endpoint = httpsEndpoint(login.url, kProxmoxPort);
        const auto look = co_await lookAtServer(*endpoint,
            {PinnedAuthority {survey.authority}, {}, {}},
            directly(),
            kPatience,
            stop,
            kProxmoxPort);
        if (!look || look->distrust) {
            survey.authority.clear();
        }
    }
    co_return survey;
}

Async<KeptAccess> keepJob(
    std::shared_ptr<KeyStore> keys, QString entry, QUrl url, Secret credentials, bool makesIdentity)
{
    KeptAccess access {entry};
    if (!credentials.isEmpty()) {
        CASTELLO_CO_TRY(name, keepLogin(keys, entry, url, credentials));
        access.entry = name;
    }
    CASTELLO_CO_TRY(identities, readOperatorIdentities(keys));
    if (!identities.isEmpty()) {
        access.recipient = identities.first().recipient().toString();
        co_return access;
    }
    if (!makesIdentity) {
        co_return access;
    }
    const auto made = co_await makeOperatorIdentity(keys);
    if (!made && made.error().code != ErrorCode::PermissionDenied) {
        co_return std::unexpected(made.error());
    }
    if (made) { // else the key store is the environment's; the preflight says what to do
        access.recipient = made->recipient().toString();
        access.hasNewIdentity = true;
    }
    co_return access;
}

} // namespace castello
