// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/tokens.h"

#include "backends/engine/core/folders.h"
#include "model/base/text.h"
#include "model/edit/alterations.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The token that the castle names for a repository, if it does and the server asks for one; as
/// with a provider's.
Async<Secret> findGitToken(std::shared_ptr<Site> site,
    GitRepository repository,
    ProviderLogins logins,
    std::stop_token stop)
{
    if (repository.remote.contains(kExampleGitHost)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 is only an example; set the URL of your own repository in the castle file")
                .arg(repository.remote));
    }
    const QString name = repository.credentials;
    if (name.isEmpty() || !repository.remote.startsWith("https://"_L1)) {
        co_return Secret();
    }
    constexpr int kHttpsPort = 443;
    QUrl url(repository.remote);
    url.setPort(url.port(kHttpsPort));
    CASTELLO_CO_TRY(login, findLogin(site->keys, name, url));
    if (const auto may = mayBeUsed(login, logins, name, repository.remote); !may) {
        co_return std::unexpected(may.error());
    }
    if (login.isFirstUse) {
        const GitRemote remote {repository.remote, repository.branch, login.credentials};
        CASTELLO_CO_CHECK(fetchBranch({gitCopyFolder(repository), remote}, stop));
        CASTELLO_CO_CHECK(allowServer(site->keys, name, url));
    }
    co_return login.credentials;
}

/// The token by which cert-manager shows Let's Encrypt that names are ours. It is planted in the
/// cluster, from where it goes to the DNS provider and nowhere else.
Async<void> findDnsToken(std::shared_ptr<Site> site, ProviderLogins logins, std::stop_token stop)
{
    const auto settings = site->castle.components.certManager;
    if (!settings || settings->challenge == AcmeChallenge::Http) {
        co_return {};
    }
    const QUrl url(settings->challenge == AcmeChallenge::Cloudflare
            ? u"https://api.cloudflare.com:443"_s
            : u"https://api.digitalocean.com:443"_s);
    const auto login = co_await findLogin(site->keys, settings->dnsCredentials, url);
    const auto may = login
        ? mayBeUsed(*login, logins, settings->dnsCredentials, url.toString(QUrl::RemovePort))
        : std::unexpected(login.error());
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    if (!may) {
        site->dnsTrouble = may.error();
        co_return {};
    }
    site->dnsToken = login->credentials;
    if (login->isFirstUse) {
        CASTELLO_CO_CHECK(allowServer(site->keys, settings->dnsCredentials, url));
    }
    co_return {};
}

/// What is wrong with one repository bars neither the other nor the castle.
Async<void> findGitTokens(std::shared_ptr<Site> site, ProviderLogins logins, std::stop_token stop)
{
    const GitOps gitops = site->castle.gitops;
    if (site->infrastructure) {
        const auto token = co_await findGitToken(site, *gitops.infrastructure, logins, stop);
        if (token) {
            site->infrastructure->remote.token = *token;
        } else {
            site->infrastructureTrouble = token.error();
        }
    }
    if (site->workloads) {
        const auto token = co_await findGitToken(site, *gitops.workloads, logins, stop);
        if (token) {
            site->workloads->remote.token = *token;
        } else {
            site->workloadsTrouble = token.error();
        }
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    co_return {};
}

} // namespace

Async<void> findTokens(std::shared_ptr<Site> site, ProviderLogins logins, std::stop_token stop)
{
    CASTELLO_CO_CHECK(findGitTokens(site, logins, stop));
    co_return co_await findDnsToken(site, logins, stop);
}

} // namespace castello
