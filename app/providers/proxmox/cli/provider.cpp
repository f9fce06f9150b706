// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/secretinput.h"
#include "backends/http/httpclient.h"
#include "backends/http/serverlook.h"
#include "backends/providers/credentials.h"
#include "backends/providers/proxmox/openproxmox.h"
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/survey.h"
#include "model/base/text.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/proxmoxsettings.h"

#include <QJsonArray>
#include <QLocale>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kPatience = std::chrono::seconds(15); ///< for a handshake
const QString kUsualToken = u"castello@pve!app"_s;

bool isTokenName(const QString &name)
{
    const auto shown = ProxmoxCredentials::parse(Secret((name + u"=secret"_s).toUtf8()));
    return shown && shown->kind == ProxmoxCredentials::Kind::Token;
}

void showCertificate(const Console &console, const ServerLook &look)
{
    console.print(Text::tr("  certificate %1\n  signed by %2, valid until %3")
            .arg(look.fingerprint,
                look.issuer,
                QLocale().toString(look.validUntil.toLocalTime(), QLocale::ShortFormat)));
    if (!look.carriesName) {
        console.print(Text::tr("  the certificate was issued for other names: %1")
                .arg(look.names.join(u", "_s)));
    }
}

Async<ProviderSurvey> askProvider(
    ProxmoxSettings provider, QString key, std::shared_ptr<KeyStore> keys, std::stop_token stop)
{
    const QUrl url(provider.url);
    CASTELLO_CO_TRY(login, findLogin(keys, provider.credentials, url));
    ProxmoxConnection connection {url, trustOf(provider), login.credentials};
    connection.logins = ProxmoxLogins(askCode);
    const auto client
        = ProxmoxClient::create(key, connection, std::make_shared<DirectAddressMap>());
    if (!client) {
        co_return std::unexpected(client.error());
    }
    const auto proxmox = std::make_shared<const ProxmoxClient>(*client);
    CASTELLO_CO_TRY(survey, surveyProvider(proxmox, stop));
    if (!provider.templateVm.isEmpty()) {
        CASTELLO_CO_TRY(templates, seeTemplates(proxmox, provider.templateVm, stop));
        survey.view.templates = templates;
    }
    if (login.isFirstUse) {
        CASTELLO_CO_CHECK(allowServer(keys, provider.credentials, url));
    }
    co_return survey;
}

Async<QList<Diagnostic>> checkProvider(Castle castle,
    QString key,
    std::shared_ptr<KeyStore> keys,
    const Console *console,
    std::stop_token stop)
{
    const ProxmoxSettings provider = proxmoxOf(castle.providers.value(key));
    const auto endpoint = httpsEndpoint(QUrl(provider.url), kProxmoxPort);
    if (!endpoint) {
        co_return std::unexpected(endpoint.error());
    }
    console->print(u"%1  %2"_s.arg(key, provider.url));
    CASTELLO_CO_TRY(look,
        lookAtServer(*endpoint,
            trustOf(provider),
            std::make_shared<DirectAddressMap>(),
            kPatience,
            stop,
            kProxmoxPort));
    showCertificate(*console, look);
    if (look.distrust) {
        co_return std::unexpected(*look.distrust);
    }
    CASTELLO_CO_TRY(survey, askProvider(provider, key, keys, stop));
    ProviderView view = survey.view;
    view.hasPool = survey.pools.contains(provider.pool);
    console->print(Text::tr("  Proxmox VE %1, %n host(s), as %2", nullptr, int(view.hosts.size()))
            .arg(view.release.version, view.token));
    co_return judgeProvider(key, provider, listedHosts(castle, key), view)
        + judgeMachineRights(castle, key, view);
}

} // namespace

Async<QList<Diagnostic>> checkOwnServers(
    Arguments arguments, Castle castle, const Console *console, std::stop_token stop)
{
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    QList<Diagnostic> findings;
    for (const QString &key : providersOf<ProxmoxSettings>(castle).keys()) {
        const auto found = co_await checkProvider(castle, key, *keys, console, stop);
        if (!found) {
            co_return std::unexpected(Error(found.error()).within(u"providers."_s + key));
        }
        findings += *found;
    }
    co_return findings;
}

Async<int> providerCommands(Arguments arguments, const Console *console, std::stop_token)
{
    const auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    const QString token = arguments.positional.value(
        1, arguments.isForTofu ? u"castello-tofu@pve!tofu"_s : QString(kUsualToken));
    if (!isTokenName(token)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a token ID; use the format USER@REALM!NAME, for example %2")
                .arg(token, kUsualToken));
    }
    const auto providers = providersOf<ProxmoxSettings>(opened->castle);
    for (const auto &[key, provider] : providers.asKeyValueRange()) {
        console->note(Text::tr("# for provider %1, run as root on one of its hosts; the token's "
                               "secret is printed only once:")
                .arg(key));
        const QStringList commands = setupCommands(provider,
            listedHosts(opened->castle, key),
            token,
            {},
            {},
            rightsOfMachines(opened->castle, key, std::nullopt)
                + (arguments.isForTofu ? rightsOfTofu(provider) : QList<RequiredRight>()));
        for (const QString &command : commands) {
            console->print(command);
        }
    }
    if (const QString note = grantNote(token, true); !note.isEmpty()) {
        console->note(u"# "_s + note);
    }
    co_return 0;
}

} // namespace castello::cli
