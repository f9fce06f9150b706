// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/secretreferences.h"
#include "model/edit/gestures.h"
#include "model/generate/flux/fluxcomponents.h"
#include "model/generate/flux/imageupdates.h"
#include "model/providers/porting.h"
#include "model/validate/acmenames.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

#include <QRegularExpression>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Whether the image is the same one at every birth: it has a version, or its hash.
bool isPinned(const QString &image)
{
    const QString name = image.section(u'/', -1);
    return image.contains(u"@sha256:"_s)
        || (name.contains(u':') && name.section(u':', 1) != u"latest");
}

void checkImage(const QString &app, const QString &image, const QString &follow, Findings &findings)
{
    // Source: the grammar of references in the distribution project.
    static const QRegularExpression form(
        uR"(\A(?:localhost/|[\w-]*[.:][\w.:-]*/)?[a-z0-9]+(?:[._-]+[a-z0-9]+)*)"
        uR"((?:/[a-z0-9]+(?:[._-]+[a-z0-9]+)*)*(?::\w[\w.-]*)?(?:@sha256:[0-9a-f]{64})?\z)"_s);
    const QStringList path {u"apps"_s, app, u"image"_s};
    const QString lowered = imageName(image).toLower() + image.sliced(imageName(image).size());
    if (!form.match(image).hasMatch() && form.match(lowered).hasMatch()) {
        findings.error("app-image",
            path,
            Text::tr("The name of an image cannot have capital letters"),
            Text::tr("Use the lowercase image name %1.").arg(lowered),
            quickfix::write(path, lowered));
    } else if (!form.match(image).hasMatch()) {
        findings.error("app-image",
            path,
            Text::tr("“%1” is not a valid image reference").arg(image),
            Text::tr("Specify the registry, name and tag, for example ghcr.io/tazlab/blog:1.4."));
    } else if (follow.isEmpty() && !isPinned(image)) {
        findings.warning("app-image",
            path,
            Text::tr("“%1” has no version tag, so the next deploy may pull a different image")
                .arg(image),
            Text::tr("Add a version tag, for example %1:1.4.").arg(image.section(u':', 0, 0)));
    }
}

/// The official images of these web servers listen on port 80.
void checkPort(const QString &name, const App &app, Findings &findings)
{
    static const QRegularExpression server(
        uR"(\A(docker\.io/)?(library/)?(nginx|httpd|caddy|traefik/whoami)\z)"_s);
    const QStringList path {u"apps"_s, name, u"port"_s};
    if (app.port == App().port && imageName(app.image).contains(server)) {
        findings.warning("app-port",
            path,
            Text::tr(
                "%1 listens on port 80 unless it is configured otherwise, but apps.%2.port is %3")
                .arg(imageName(app.image), name)
                .arg(app.port),
            Text::tr("Set the port to 80."),
            quickfix::write(path, u"80"_s));
    }
}

void checkImageLogin(const Castle &castle, const QString &name, Findings &findings)
{
    const QString entry = castle.apps.value(name).credentials;
    const QStringList path {u"apps"_s, name, u"credentials"_s};
    if (!entry.isEmpty() && !isRegistryEntry(entry)) {
        findings.error("app-login",
            path,
            Text::tr("This is not a registry login; name a key store entry that starts with "
                     "“registry”, such as registry-blog"));
    } else if (!entry.isEmpty() && castle.secrets.cluster.isEmpty()) {
        findings.warning("app-login",
            path,
            Text::tr(
                "The image of %1 is pulled without its login, because the cluster has no SOPS key")
                .arg(name),
            Text::tr(
                "Create the key with “castello identity cluster”, or in the set-up checklist."));
    }
}

/// Only a warning: released castles have such names, and the lab accepts them.
void checkCertificateName(
    const Castle &castle, const QStringList &path, const QString &host, Findings &findings)
{
    const AcmeRefusal refusal = acmeRefusalOf(host);
    if (!castle.components.certManager || host.isEmpty()) {
        return;
    }
    if (refusal == AcmeRefusal::Example) {
        findings.placeholder(castle,
            "certificate-host",
            path,
            Text::tr("%1 is an example, which is fine in the lab. Let’s Encrypt refuses it; use "
                     "your own host name before a real deploy")
                .arg(host));
    } else if (refusal == AcmeRefusal::NotPublic) {
        findings.warning("certificate-host",
            path,
            Text::tr("Let’s Encrypt issues no certificate for %1, because it is not in a public "
                     "domain; use a name in a domain that you own")
                .arg(host));
    }
}

/// The branch becomes the first part of a tag, and Flux must be able to push.
void checkFollow(const Castle &castle, const QString &app, Findings &findings)
{
    static const QRegularExpression form(uR"(\A[A-Za-z0-9_][A-Za-z0-9_.-]{0,80}\z)"_s);
    const App &wanted = castle.apps.value(app);
    const QString &follow = wanted.follow;
    const QStringList path {u"apps"_s, app, u"follow"_s};
    const auto &workloads = castle.gitops.workloads;
    if (follow.isEmpty()) {
        return;
    }
    if (!form.match(follow).hasMatch()) {
        findings.error("app-follow",
            path,
            Text::tr("The branch name “%1” cannot be used in an image tag").arg(follow),
            Text::tr("Use a branch whose name has only letters, digits, dots and dashes, such as "
                     "main."));
    } else if (workloads && !workloads->remote.startsWith("ssh://"_L1)) {
        findings.error("app-follow",
            path,
            Text::tr("Flux cannot push image updates to %1").arg(workloads->remote),
            Text::tr("Use an ssh:// URL for gitops.workloads.remote, so that the cluster gets a "
                     "deploy key."));
    } else if (wanted.port != App().port && !isPinned(wanted.image)) {
        findings.error("app-follow",
            {u"apps"_s, app, u"image"_s},
            Text::tr("Until the application's first image is published, a placeholder web server "
                     "runs, and it listens only on port %1")
                .arg(App().port),
            Text::tr("In the image reference, add the tag of the first version that should run."));
    } else if (wanted.healthPath.size() > 1 && !isPinned(wanted.image)) {
        findings.error("app-follow",
            {u"apps"_s, app, u"image"_s},
            Text::tr("Until the application's first image is published, a placeholder web server "
                     "runs, and it fails the health check on %1")
                .arg(wanted.healthPath),
            Text::tr("In the image reference, add the tag of the first version that should run."));
    }
}

/// Its namespace, its Service and, as `app-NAME`, a label: the narrowest rule of the three.
void checkName(const Castle &castle, const QString &name, Findings &findings)
{
    constexpr qsizetype kLongest = 59;
    const QStringList path {u"apps"_s, name};
    if (!isDnsLabel(name) || name.size() > kLongest || name.front().isDigit()) {
        findings.error("app-name",
            path,
            Text::tr("“%1” cannot be the name of an application").arg(name),
            Text::tr("Use a name of up to %1 lowercase letters, digits and dashes, starting with a "
                     "letter.")
                .arg(kLongest));
    } else if (isTakenNamespace(castle, name)) {
        findings.error("app-name",
            path,
            Text::tr("The namespace “%1” is already in use").arg(name),
            Text::tr("Give the application another name."));
    }
}

quickfix::Fix bring(const Castle &castle, PaletteKind kind)
{
    const auto added = addFromPalette(castle, kind);
    return added ? quickfix::Fix(added->change) : std::nullopt;
}

quickfix::Fix bringPool(const Castle &castle)
{
    return bring(castle, PaletteKind::LoadBalancer);
}

/// `hosts`: those seen so far, and where they lead.
void checkHost(const Castle &castle,
    const QStringList &path,
    const QString &name,
    QMap<QString, QString> &hosts,
    Findings &findings)
{
    if (name.isEmpty()) {
        return;
    }
    if (!isDnsName(name) || IpAddress::parse(name)) {
        findings.error("app-host",
            path,
            Text::tr("“%1” is not a valid host name").arg(name),
            Text::tr("Write a host name, without https:// and without a path."));
    } else if (hosts.contains(name)) {
        findings.error("app-host",
            path,
            Text::tr("The host name %1 already routes to “%2”").arg(name, hosts.value(name)),
            Text::tr("Give each application its own host name."));
    } else if (!castle.components.traefik) {
        findings.error("app-host",
            path,
            Text::tr("%1 cannot be served, because the castle has no ingress controller").arg(name),
            Text::tr("Add components.traefik, and set components.metallb.pool to free addresses in "
                     "one of the networks."),
            bring(castle, PaletteKind::Ingress));
    }
    checkCertificateName(castle, path, name, findings);
    hosts.insert(name, path.at(1));
}

} // namespace

bool isTakenNamespace(const Castle &castle, const QString &name)
{
    static const QStringList taken {u"default"_s,
        u"flux-system"_s,
        u"longhorn-system"_s,
        u"metallb-system"_s,
        u"traefik"_s,
        u"cert-manager"_s};
    return taken.contains(name) || name.startsWith(u"kube-"_s)
        || componentNamespaces(castle).contains(name);
}

void checkIngress(const Castle &castle, Findings &findings)
{
    if (castle.components.traefik && !castle.components.traefik->isBehindTunnel
        && !castle.components.metallb && !hasProviderBalancer(castle)) {
        findings.error("ingress-without-pool",
            {u"components"_s, u"traefik"_s},
            Text::tr("No load balancer assigns an address to the ingress controller, so it would "
                     "wait for one indefinitely"),
            Text::tr("Set components.metallb.pool to free addresses in one of the networks, or set "
                     "components.traefik.tunnel if traffic arrives through a tunnel."),
            bringPool(castle));
    }
}

void checkGateway(const Castle &castle, Findings &findings)
{
    const Components &has = castle.components;
    if (!has.gatewayApi) {
        return;
    }
    const QStringList path {u"components"_s, u"gatewayApi"_s};
    const QStringList &hosts = has.gatewayApi->hosts;
    if (!has.traefik) {
        findings.warning("gateway",
            path,
            Text::tr("Gateway API gets its CRDs but no Gateway, because the castle has no ingress "
                     "controller"),
            {},
            bring(castle, PaletteKind::Ingress));
    } else if (has.certManager && hosts.isEmpty()) {
        findings.warning("gateway",
            path,
            Text::tr("Traefik redirects to HTTPS, but the Gateway has no HTTPS listener; add the "
                     "host names of your routes to components.gatewayApi.hosts"));
    } else if (!has.certManager && !hosts.isEmpty()) {
        findings.warning("gateway",
            path,
            Text::tr("The Gateway's hosts get no certificate: the castle has no cert-manager"),
            {},
            bring(castle, PaletteKind::Certificates));
    }
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        const QString &host = hosts.at(i);
        const QStringList place = path + QStringList {u"hosts"_s, QString::number(i)};
        const bool isWildcard = host.startsWith(u"*.");
        if (!isDnsName(host.sliced(isWildcard ? 2 : 0)) || IpAddress::parse(host)) {
            findings.error("app-host",
                place,
                Text::tr("“%1” is not a valid host name").arg(host),
                Text::tr("Write a host name, without https:// and without a path."));
        } else if (isWildcard && has.certManager
            && has.certManager->challenge == AcmeChallenge::Http) {
            findings.error("certificate-challenge",
                place,
                Text::tr("Let's Encrypt issues a certificate for %1 only with a DNS challenge; "
                         "list each host name, or set components.certManager.challenge")
                    .arg(host));
        }
    }
}

void checkApps(const Castle &castle, Findings &findings)
{
    QMap<QString, QString> hosts;
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        checkName(castle, name, findings);
        checkImage(name, app.image, app.follow, findings);
        if (app.image.startsWith(u"ghcr.io/you/")) {
            findings.placeholder(castle,
                "app-image",
                {u"apps"_s, name, u"image"_s},
                Text::tr("%1 is an example, which is fine in the lab; use an image in your own "
                         "registry account before a real deploy")
                    .arg(app.image));
        }
        checkFollow(castle, name, findings);
        checkPort(name, app, findings);
        checkImageLogin(castle, name, findings);
        checkHost(castle, {u"apps"_s, name, u"host"_s}, app.host, hosts, findings);
    }
    if (const auto &monitoring = castle.components.monitoring) {
        checkHost(castle,
            {u"components"_s, u"monitoring"_s, u"host"_s},
            monitoring->host,
            hosts,
            findings);
    }
    for (const QString &host : castle.components.gatewayApi.value_or(GatewayApi()).hosts) {
        checkCertificateName(
            castle, {u"components"_s, u"gatewayApi"_s, u"hosts"_s}, host, findings);
    }
    const auto &certificates = castle.components.certManager;
    if (!hosts.isEmpty() && certificates && certificates->issuer == AcmeIssuer::Staging) {
        const QStringList issuer {u"components"_s, u"certManager"_s, u"issuer"_s};
        findings.warning("certificate-staging",
            issuer,
            Text::tr("Browsers will show a warning for %1: its certificate comes from the Let's "
                     "Encrypt staging environment")
                .arg(hosts.firstKey()),
            Text::tr("When the Let's Encrypt staging certificate has been issued, set issuer to "
                     "production."),
            DocumentChange {Text::tr("Use Let's Encrypt production"),
                quickfix::write(issuer, u"production"_s)->edits});
    }
    const bool hasWorkloads = !castle.apps.isEmpty() || !castle.charts.isEmpty();
    if (!hasWorkloads && castle.components != Components() && !castle.gitops.workloads) {
        findings.warning("components-without-flux",
            {u"components"_s},
            Text::tr("The components will not be installed, because the castle has no Flux"),
            {},
            bring(castle, PaletteKind::Flux));
    }
    if (hasWorkloads && !castle.gitops.workloads) {
        findings.error("flux-missing",
            {castle.apps.isEmpty() ? u"charts"_s : u"apps"_s},
            Text::tr("Applications are deployed by Flux, but the castle has no Flux"),
            {},
            bring(castle, PaletteKind::Flux));
    }
}

} // namespace castello
