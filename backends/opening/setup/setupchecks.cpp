// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/setup/setupchecks.h"

#include "backends/engine/core/locate.h"
#include "backends/engine/core/site.h"
#include "backends/engine/preflight/addresscheck.h"
#include "backends/engine/preflight/imagecheck.h"
#include "backends/http/tcpprobe.h"
#include "backends/opening/setup/gitchecks.h"
#include "backends/opening/setup/keyentries.h"
#include "backends/opening/setup/publishingsteps.h"
#include "backends/opening/tokens.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/base/text.h"
#include "model/castle/neededsecrets.h"
#include "model/edit/itempath.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/imageupdates.h"
#include "model/providers/providerkind.h"

#include <QDir>
#include <QLocale>
#include <QUrl>

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using ReportCheck = std::function<void(const SetupCheck &)>;

SetupRow rowOfFinding(
    const QString &label, const Diagnostic &finding, SetupFix fix, const QString &argument)
{
    return {label,
        finding.severity == Severity::Error ? SetupState::Failed : SetupState::Warning,
        finding.detail.isEmpty() ? finding.summary : finding.summary + u'\n' + finding.detail,
        {fix, SetupFix::CheckAgain},
        argument};
}

Async<ClusterPointer> observeVms(SiteRequest request, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openSite(request, Reach::Providers, stop));
    CASTELLO_CO_TRY(world, observeProviders(site, {}, stop));
    co_return std::make_shared<Cluster>(site, world);
}

/// Errors of openSite name their provider in their context.
SetupCheck unreachedProviders(const Castle &castle, const Error &error)
{
    const QString named = error.context.filter(u"providers.").value(0).section(u'.', 1);
    const QString key = castle.providers.contains(named) ? named : castle.providers.firstKey();
    const bool isMissing = error.code == ErrorCode::NotFound && !named.isEmpty() && !castle.replica
        && error.detail.isEmpty();
    return {SetupTopic::Provider,
        {{key,
            isMissing ? SetupState::ToDo : SetupState::Failed,
            isMissing ? Text::tr("Connect to your server. The castle names %1, for which the key "
                                 "store has no credentials.")
                            .arg(serverOf(castle.providers.value(key)))
                      : error.toString(),
            {SetupFix::Connect, SetupFix::CheckAgain},
            key}}};
}

/// An uploaded image may be the one that the deploy needs; only the plan can tell.
Async<SetupCheck> checkImageFactory(ClusterPointer cluster, std::stop_token stop)
{
    const auto versions = co_await cluster->site->factory->versions(stop);
    if (!versions && versions.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(versions.error());
    }
    SetupRow row {{}, SetupState::Ready, Text::tr("The Image Factory responds.")};
    if (!versions) {
        const bool hasImage = !std::ranges::all_of(cluster->world.images, &QStringList::isEmpty);
        row.state = hasImage ? SetupState::Warning : SetupState::Failed;
        const QString reason = imageFactoryFailure(cluster->castle, versions.error());
        row.text = Text::tr("The Image Factory could not be queried: %1.\nA deploy needs its Talos "
                            "image. Restore the connection, or upload the image from a file.")
                       .arg(reason.endsWith(u'.') ? reason.chopped(1) : reason);
        row.fixes = {SetupFix::CheckAgain, SetupFix::UploadImage};
    }
    co_return SetupCheck {SetupTopic::Image, {row}};
}

Async<SetupCheck> checkProviders(ClusterPointer cluster, std::stop_token stop)
{
    SetupCheck check {SetupTopic::Provider};
    for (const QString &key : cluster->site->providers.keys()) {
        QList<Machine> missing = cluster->machines;
        missing.removeIf([&](const Machine &machine) {
            return machine.host.provider != key || cluster->vms.contains(machine.id);
        });
        QList<Diagnostic> findings;
        if (!missing.isEmpty()) {
            const ProviderPointer provider = cluster->site->providers.value(key);
            CASTELLO_CO_TRY(found, provider->preflight(missing, stop));
            findings = found;
        }
        for (const Diagnostic &finding : std::as_const(findings)) {
            check.rows << rowOfFinding(key, finding, SetupFix::Connect, key);
        }
        if (findings.isEmpty()) {
            const QString text = missing.isEmpty()
                ? Text::tr("%1 accepts the credentials.")
                : Text::tr("%1 accepts the credentials, and the preflight checks pass.");
            check.rows << SetupRow {key,
                SetupState::Ready,
                text.arg(serverOf(cluster->castle.providers.value(key))),
                {SetupFix::Connect},
                key};
        }
    }
    co_return check;
}

/// A scan of a network that this computer cannot reach finds nothing. The evidence is a server in
/// the network, which has answered before this check, or any response of its gateway.
Async<bool> isNetworkReachable(ClusterPointer cluster, Network network, std::stop_token stop)
{
    for (const ProviderSettings &provider : std::as_const(cluster->castle.providers)) {
        const auto server = IpAddress::parse(QUrl(serverOf(provider)).host());
        if (server && network.cidr.contains(*server)) {
            co_return true;
        }
    }
    constexpr std::array<quint16, 4> kRouterPorts {53, 80, 443, 22};
    for (const quint16 port : kRouterPorts) {
        const SocketAddress gateway {network.gateway->toString(), port};
        CASTELLO_CO_TRY(
            presence, probeTcp(gateway, cluster->site->addresses, std::chrono::seconds(1), stop));
        if (presence != TcpPresence::Silent) {
            co_return true;
        }
    }
    co_return false;
}

/// `192.168.1.150-192.168.1.153, 192.168.1.240-192.168.1.250`
QString staticAddressesText(const Cluster &cluster)
{
    QList<IpAddress> addresses;
    for (const Machine &machine : cluster.machines) {
        if (!machine.interfaces.isEmpty()) {
            addresses << machine.address();
        }
    }
    if (const auto vip = cluster.castle.cluster.endpoint.vip) {
        addresses << *vip;
    }
    std::ranges::sort(addresses);
    QStringList ranges;
    for (qsizetype at = 0; at < addresses.size(); ++at) {
        const QString text = addresses.at(at).toString();
        if (at > 0 && addresses.at(at - 1).advanced(1) == addresses.at(at)) {
            ranges.last() = ranges.last().section(u'-', 0, 0) + u'-' + text;
        } else {
            ranges << text;
        }
    }
    if (const auto &metallb = cluster.castle.components.metallb) {
        ranges << metallb->pool.toString();
    }
    return ranges.join(u", ");
}

/// The scan cannot tell whether these are the user's networks, so they are shown.
QString networksText(const Castle &castle)
{
    QStringList networks;
    QStringList hints;
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        QStringList facts {network.cidr.toString()};
        if (network.gateway) {
            facts << Text::tr("gateway %1").arg(network.gateway->toString());
        }
        if (network.vlan) {
            facts << u"VLAN %1"_s.arg(*network.vlan);
            hints << Text::tr("Your switch must carry VLAN %1 between the hosts; otherwise, change "
                              "or remove the network “%2”.")
                         .arg(*network.vlan)
                         .arg(key);
            const auto &longhorn = castle.components.longhorn;
            if (longhorn && longhorn->network != key && !network.gateway) {
                hints << Text::tr("Longhorn does not use that network.");
            }
        }
        networks << u"%1 (%2)"_s.arg(key, facts.join(u", "));
    }
    hints.prepend(
        Text::tr("The machines are connected to these networks: %1.").arg(networks.join(u", ")));
    return hints.join(u' ');
}

Async<SetupCheck> scanAddresses(ClusterPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_TRY(findings, checkFreeAddresses(cluster, stop));
    SetupCheck check {SetupTopic::Addresses};
    for (const Diagnostic &finding : std::as_const(findings)) {
        check.rows << rowOfFinding({}, finding, SetupFix::EditItem, finding.subject);
    }
    for (const QString &key : cluster->castle.networks.keys()) {
        const Network network = cluster->castle.networks.value(key);
        const auto isInside = [&network](const Machine &machine) {
            return !machine.interfaces.isEmpty() && network.cidr.contains(machine.address());
        };
        if (!network.gateway || std::ranges::none_of(cluster->machines, isInside)) {
            continue;
        }
        CASTELLO_CO_TRY(isReachable, isNetworkReachable(cluster, network, stop));
        if (!isReachable) {
            check.rows << SetupRow {{},
                SetupState::Unchecked,
                Text::tr("The gateway %1 does not respond, so the scan proves nothing. A deploy "
                         "works only if this computer can reach the machines in %2. If your "
                         "network has other addresses, edit them.")
                    .arg(network.gateway->toString(), network.cidr.toString()),
                {SetupFix::EditItem, SetupFix::CheckAgain},
                networkPath(key) + u".cidr"_s};
        }
    }
    if (check.rows.isEmpty()) {
        check.rows << SetupRow {{},
            SetupState::Ready,
            Text::tr("No other device responds. Keep these addresses out of your DHCP range: %1.")
                .arg(staticAddressesText(*cluster)),
            {SetupFix::CheckAgain}};
        const auto &networks = cluster->castle.networks;
        const auto withVlan
            = std::ranges::find_if(networks, [](const Network &it) { return it.vlan.has_value(); });
        const bool hasVlan = withVlan != networks.cend();
        check.rows << SetupRow {{},
            hasVlan ? SetupState::Warning : SetupState::Ready, // the switch cannot be checked
            networksText(cluster->castle),
            {SetupFix::EditItem},
            networkPath(hasVlan ? withVlan.key() : networks.keys().value(0)) + u".cidr"_s};
    }
    co_return check;
}

Async<SetupCheck> checkAgeKey(SitePointer site)
{
    CASTELLO_CO_TRY(identities, readOperatorIdentities(site->keys));
    SetupCheck check {SetupTopic::AgeKey};
    const QString label = Text::tr("Your age key");
    if (identities.isEmpty()) {
        check.rows << SetupRow {label,
            SetupState::ToDo,
            Text::tr("An age key encrypts the cluster's secrets, so that they can be kept in Git. "
                     "Create one, unless you already have a key for this castle to import."),
            {SetupFix::CreateAgeKey, SetupFix::ImportAgeKey}};
        co_return check;
    }
    const QString recipient = identities.first().recipient().toString();
    const bool isOperator = std::ranges::any_of(site->operators, [&](const QString &text) {
        const auto named = AgeRecipient::parse(text);
        return named && std::ranges::contains(identities, *named, &AgeIdentity::recipient);
    });
    check.rows << (isOperator
            ? SetupRow {label,
                  SetupState::Ready,
                  Text::tr("Your age key is stored in %1.").arg(site->keys->description()),
                  {SetupFix::CopyPublicKey},
                  recipient}
            : SetupRow {label,
                  SetupState::ToDo,
                  Text::tr("The castle's secrets are not encrypted for your key."),
                  {SetupFix::AddOperator},
                  recipient});
    const auto backup = findAgeKeyBackup(recipient);
    check.rows << SetupRow {Text::tr("Age key backup"),
        backup ? SetupState::Ready : SetupState::ToDo,
        backup ? Text::tr("The backup %2 was verified on %1. It is not encrypted, so keep it on "
                          "another device.")
                     .arg(QLocale().toString(backup->verified, QLocale::ShortFormat),
                         QDir::toNativeSeparators(backup->file))
               : Text::tr("Without a backup, losing this computer means losing the cluster's "
                          "secrets. The backup is not encrypted, so keep it on another device."),
        {SetupFix::BackUpAgeKey}};
    const bool hasAppSecrets = std::ranges::any_of(site->castle.apps, [](const App &app) {
        return !app.secrets.isEmpty() || !app.credentials.isEmpty();
    }) || std::ranges::any_of(site->castle.charts.keys(), [&site](const QString &chart) {
        return !chartLogin(site->castle, chart).isEmpty();
    });
    if (isOperator && hasAppSecrets && site->clusterRecipient.isEmpty()) {
        check.rows << SetupRow {Text::tr("Cluster's age key"),
            SetupState::ToDo,
            Text::tr("The cluster needs its own age key to decrypt the secrets of applications and "
                     "charts."),
            {SetupFix::CreateClusterKey}};
    }
    co_return check;
}

Async<SetupCheck> checkOtherSecrets(SitePointer site)
{
    SetupCheck check {SetupTopic::Secrets};
    for (const NeededSecret &secret : neededSecrets(site->castle)) {
        CASTELLO_CO_TRY(value, site->keys->read(secret.entry));
        SetupRow row {secret.entry,
            SetupState::ToDo,
            Text::tr("%1: missing from the key store."),
            {SetupFix::EnterSecret},
            secret.entry};
        if (value) {
            const bool isValid = secret.accepts(KeptLogin::parse(*value).credentials);
            row.state = isValid ? SetupState::Ready : SetupState::Failed;
            row.text = isValid ? Text::tr("%1: saved in the key store, not tested.")
                               : Text::tr("%1: the saved value has the wrong format.");
        }
        row.text = row.text.arg(secret.purpose);
        check.rows << row;
    }
    co_return check;
}

/// A check that could not be made is a failed check. Errors: Cancelled.
Async<void> reportWhenDone(SetupTopic topic, Async<SetupCheck> running, ReportCheck report)
{
    const auto check = co_await running;
    if (!check && check.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(check.error());
    }
    report(check
            ? *check
            : SetupCheck {topic,
                  {{{}, SetupState::Failed, check.error().toString(), {SetupFix::CheckAgain}}}});
    co_return {};
}

} // namespace

SetupState SetupCheck::state() const
{
    return rows.isEmpty() ? SetupState::Unchecked
                          : std::ranges::max_element(rows, {}, &SetupRow::state)->state;
}

QList<SetupTopic> setupTopicsOf(const Castle &castle)
{
    QList<SetupTopic> topics {SetupTopic::KeyStore, SetupTopic::Provider};
    if (!castle.replica) {
        topics << SetupTopic::Image;
    }
    if (!hasAssignedAddresses(castle)) {
        topics << SetupTopic::Addresses;
    }
    topics << SetupTopic::AgeKey;
    if (hasFlux(castle) || castle.gitops.infrastructure) {
        topics << SetupTopic::Git;
    }
    if (hasFlux(castle) && castle.gitops.workloads->remote.startsWith(u"ssh://")) {
        topics << SetupTopic::DeployKey;
    }
    if (!neededSecrets(castle).isEmpty()) {
        topics << SetupTopic::Secrets;
    }
    if (followsImages(castle)) {
        topics << SetupTopic::Publishing;
    }
    return topics;
}

Async<void> checkSetup(SiteRequest request, ReportCheck report, std::stop_token stop)
{
    const auto site = openRealFiles(request);
    if (!site) {
        co_return std::unexpected(site.error());
    }
    if (const auto entry = co_await request.keys->read(kOperatorIdentityName); !entry) {
        report({SetupTopic::KeyStore,
            {{{},
                SetupState::Failed,
                isKeychainUnusable(entry.error()) ? unusableKeychainText()
                                                  : entry.error().toString(),
                {SetupFix::UsePassphraseFile, SetupFix::CheckAgain}}}});
        co_return {};
    }
    report({SetupTopic::KeyStore,
        {{{},
            SetupState::Ready,
            Text::tr("Castello stores your secrets in %1.").arg(request.keys->description())}}});
    // The checks that need no network come first.
    const QList<SetupTopic> topics = setupTopicsOf(request.castle);
    CASTELLO_CO_CHECK(reportWhenDone(SetupTopic::AgeKey, checkAgeKey(*site), report));
    if (topics.contains(SetupTopic::Secrets)) {
        CASTELLO_CO_CHECK(reportWhenDone(SetupTopic::Secrets, checkOtherSecrets(*site), report));
    }
    if (topics.contains(SetupTopic::Publishing)) {
        report(publishingSteps(request.castle));
    }
    const auto cluster = co_await observeVms(request, stop);
    if (cluster) {
        CASTELLO_CO_CHECK(
            reportWhenDone(SetupTopic::Provider, checkProviders(*cluster, stop), report));
    } else {
        report(unreachedProviders(request.castle, cluster.error()));
    }
    if (topics.contains(SetupTopic::Image) && cluster) {
        CASTELLO_CO_CHECK(
            reportWhenDone(SetupTopic::Image, checkImageFactory(*cluster, stop), report));
    } else if (topics.contains(SetupTopic::Image)) {
        report({SetupTopic::Image});
    }
    if (topics.contains(SetupTopic::Addresses) && cluster) {
        CASTELLO_CO_CHECK(
            reportWhenDone(SetupTopic::Addresses, scanAddresses(*cluster, stop), report));
    } else if (topics.contains(SetupTopic::Addresses)) {
        report({SetupTopic::Addresses,
            {{{},
                SetupState::Unchecked,
                Text::tr("Connect to the server first, so that the scan can leave out the "
                         "cluster's own machines.")}}});
    }
    if (topics.contains(SetupTopic::Git)) {
        CASTELLO_CO_CHECK(findTokens(*site, request.logins, stop));
        CASTELLO_CO_CHECK(reportWhenDone(
            SetupTopic::Git, checkRepositories(*site, request.logins.canAsk(), stop), report));
    }
    if (topics.contains(SetupTopic::DeployKey)) {
        CASTELLO_CO_CHECK(
            reportWhenDone(SetupTopic::DeployKey, checkDeployKey(*site, stop), report));
    }
    co_return {};
}

} // namespace castello
