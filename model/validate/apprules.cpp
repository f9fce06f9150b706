// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/gestures.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

#include <QRegularExpression>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Namespaces that have other tenants.
bool isTakenNamespace(const QString &name)
{
    static const QStringList taken {u"default"_s,
        u"flux-system"_s,
        u"longhorn-system"_s,
        u"metallb-system"_s,
        u"traefik"_s,
        u"cert-manager"_s};
    return taken.contains(name) || name.startsWith(u"kube-"_s);
}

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
    if (!form.match(image).hasMatch()) {
        findings.error("app-image",
            path,
            Text::tr("“%1” is no image").arg(image),
            Text::tr("Write its registry, name and version: ghcr.io/tazlab/blog:1.4."));
    } else if (follow.isEmpty() && !isPinned(image)) {
        findings.warning("app-image",
            path,
            Text::tr("“%1” has no version, and may be another image at the next birth").arg(image),
            Text::tr("Add the version: %1:1.4.").arg(image.section(u':', 0, 0)));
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
            Text::tr("Images cannot be tagged with the branch “%1”").arg(follow),
            Text::tr("Take one of letters, digits, dots and dashes: main."));
    } else if (workloads && !workloads->remote.startsWith("ssh://"_L1)) {
        findings.error("app-follow",
            path,
            Text::tr("Flux cannot write new versions to %1").arg(workloads->remote),
            Text::tr("Write gitops.workloads.remote with ssh://: then the cluster has a key."));
    } else if (wanted.port != App().port && !isPinned(wanted.image)) {
        findings.error("app-follow",
            {u"apps"_s, app, u"image"_s},
            Text::tr("Until there is an image, an empty web server runs, which answers on "
                     "port %1 only")
                .arg(App().port),
            Text::tr("Give the image the version that is to run first."));
    }
}

/// Its namespace, its Service and, as `app-NAME`, a label: the narrowest rule of the three.
void checkName(const QString &name, Findings &findings)
{
    constexpr qsizetype kLongest = 59;
    const QStringList path {u"apps"_s, name};
    if (!isDnsLabel(name) || name.size() > kLongest || name.front().isDigit()) {
        findings.error("app-name",
            path,
            Text::tr("“%1” cannot be the name of an application").arg(name),
            Text::tr("Write up to %1 small letters, digits and dashes, a letter first.")
                .arg(kLongest));
    } else if (isTakenNamespace(name)) {
        findings.error("app-name",
            path,
            Text::tr("“%1” is the namespace of something else").arg(name),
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

} // namespace

void checkIngress(const Castle &castle, Findings &findings)
{
    if (castle.components.traefik && !castle.components.metallb) {
        findings.error("ingress-without-pool",
            {u"components"_s, u"traefik"_s},
            Text::tr("Nothing gives the ingress an address, and it waits for one for ever"),
            Text::tr("Write free addresses of a network as components.metallb.pool."),
            bringPool(castle));
    }
}

void checkApps(const Castle &castle, Findings &findings)
{
    QMap<QString, QString> hosts;
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        checkName(name, findings);
        checkImage(name, app.image, app.follow, findings);
        checkFollow(castle, name, findings);
        const QStringList host {u"apps"_s, name, u"host"_s};
        if (app.host.isEmpty()) {
            continue;
        }
        if (!isDnsName(app.host) || IpAddress::parse(app.host)) {
            findings.error("app-host",
                host,
                Text::tr("“%1” is no name on the web").arg(app.host),
                Text::tr("Write a name, without https:// and without a path."));
        } else if (hosts.contains(app.host)) {
            findings.error("app-host",
                host,
                Text::tr("%1 leads to “%2” already").arg(app.host, hosts.value(app.host)),
                Text::tr("Give each application a name of its own on the web."));
        } else if (!castle.components.traefik) {
            findings.error("app-host",
                host,
                Text::tr("Nothing leads people to %1: the castle has no ingress").arg(app.host),
                Text::tr("Add components.traefik, and free addresses of a network as "
                         "components.metallb.pool."),
                bring(castle, PaletteKind::Ingress));
        }
        hosts.insert(app.host, name);
    }
    const Components &components = castle.components;
    const bool hasComponents
        = components.longhorn || components.metallb || components.traefik || components.certManager;
    if (castle.apps.isEmpty() && hasComponents && !castle.gitops.workloads) {
        findings.warning("components-without-flux",
            {u"components"_s},
            Text::tr("Nothing installs the components: the castle has no Flux"),
            {},
            bring(castle, PaletteKind::Flux));
    }
    if (!castle.apps.isEmpty() && !castle.gitops.workloads) {
        findings.error("flux-missing",
            {u"apps"_s},
            Text::tr("Applications reach the cluster through Flux, which is not there"),
            {},
            bring(castle, PaletteKind::Flux));
    }
}

} // namespace castello
