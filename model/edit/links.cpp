// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/links.h"

#include "model/edit/alterations.h"
#include "model/edit/castlechange.h"
#include "model/edit/freeplaces.h"
#include "model/edit/gestureparts.h"
#include "model/validate/validate.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool isMachines(ItemKind kind)
{
    return kind == ItemKind::Group || kind == ItemKind::Machine;
}

bool isWebWorkload(ItemKind kind)
{
    return kind == ItemKind::App || kind == ItemKind::Monitoring;
}

/// Precondition: `item` is an application or the monitoring of the castle.
QString &hostNameOf(Castle &castle, const QString &item)
{
    return itemKindAt(item) == ItemKind::App ? castle.apps[keyOf(item)].host
                                             : castle.components.monitoring->host;
}

QString whyNoLink(ItemKind from, ItemKind to)
{
    if (to == ItemKind::Chart && (from == ItemKind::Ingress || from == ItemKind::Longhorn)) {
        return GestureText::tr("A Helm chart gets its host names and volumes from its values");
    }
    switch (from) {
    case ItemKind::Group:
    case ItemKind::Machine:
        return GestureText::tr("Machines can be connected only to a network");
    case ItemKind::Network:
        return GestureText::tr("A network can be connected only to machines");
    case ItemKind::Ingress:
        return GestureText::tr("Traefik routes a host name to an application or to Monitoring");
    case ItemKind::Longhorn:
        return GestureText::tr("Longhorn provides volumes to applications");
    case ItemKind::Monitoring:
        return GestureText::tr("Connect Monitoring to Traefik to give Grafana a host name");
    default:
        return GestureText::tr(
            "An application connects to Traefik for a host name, or to Longhorn for a volume");
    }
}

/// The link if `owner` is the end that gets the setting.
std::optional<Link> directedLink(const QString &owner, const QString &other)
{
    const ItemKind kind = itemKindAt(owner).value_or(ItemKind::Castle);
    const auto otherKind = itemKindAt(other);
    if (isMachines(kind) && otherKind == ItemKind::Network) {
        return Link {LinkKind::Network, groupPath(keyOf(owner)), other};
    }
    if (isWebWorkload(kind) && otherKind == ItemKind::Ingress) {
        return Link {LinkKind::Route, owner, other};
    }
    if (kind == ItemKind::App && otherKind == ItemKind::Longhorn) {
        return Link {LinkKind::Volume, owner, other};
    }
    return {};
}

/// Returns the path of the new setting.
QString applySettings(Castle &castle, const Link &link, const LinkValues &settings)
{
    if (link.kind == LinkKind::Route) {
        hostNameOf(castle, link.owner) = settings.host;
        return childYamlPath(link.owner, u"host"_s);
    }
    App &app = castle.apps[keyOf(link.owner)];
    const QString name = freeName(u"data"_s, app.volumes.keys());
    app.volumes[name] = {settings.size,
        settings.mountPath,
        app.replicas > 1 ? AccessMode::ReadWriteMany : AccessMode::ReadWriteOnce};
    return childYamlPath(childYamlPath(link.owner, u"volumes"_s), name);
}

} // namespace

bool isLinkable(const QString &item)
{
    const ItemKind kind = itemKindAt(item).value_or(ItemKind::Castle);
    return isMachines(kind) || isWebWorkload(kind) || kind == ItemKind::Ingress
        || kind == ItemKind::Longhorn || kind == ItemKind::Network;
}

Result<Link> linkBetween(const Castle &castle, const QString &from, const QString &to)
{
    const auto link = directedLink(from, to).or_else([&] { return directedLink(to, from); });
    if (!link) {
        return failure(ErrorCode::InvalidInput,
            whyNoLink(itemKindAt(from).value_or(ItemKind::Castle),
                itemKindAt(to).value_or(ItemKind::Castle)));
    }
    if (link->kind == LinkKind::Network) {
        return connectToNetwork(castle, link->owner, link->other).transform([&link](const auto &) {
            return *link;
        });
    }
    if (Castle copy = castle;
        link->kind == LinkKind::Route && !hostNameOf(copy, link->owner).isEmpty()) {
        return failure(ErrorCode::Conflict,
            GestureText::tr("%1 already has the host name %2")
                .arg(keyOf(link->owner), hostNameOf(copy, link->owner)));
    }
    return *link;
}

QString describeLink(const Link &link)
{
    switch (link.kind) {
    case LinkKind::Route:
        return GestureText::tr("Route a host name to %1").arg(keyOf(link.owner));
    case LinkKind::Volume:
        return GestureText::tr("Add a volume to %1").arg(keyOf(link.owner));
    case LinkKind::Network:
        break;
    }
    return GestureText::tr("Connect %1 to %2").arg(keyOf(link.owner), keyOf(link.other));
}

Result<Addition> addLink(const Castle &castle, const Link &link, const LinkValues &settings)
{
    if (link.kind == LinkKind::Network) {
        return connectToNetwork(castle, link.owner, link.other)
            .transform(
                [&link](const DocumentChange &change) { return Addition {change, link.owner}; });
    }
    if (link.kind == LinkKind::Route ? settings.host.isEmpty() : settings.mountPath.isEmpty()) {
        return failure(ErrorCode::InvalidInput, GestureText::tr("Fill in every field"));
    }
    Castle after = castle;
    const QString setting = applySettings(after, link, settings);
    const QList<Diagnostic> known = validate(castle);
    for (const Diagnostic &finding : validate(after)) {
        if (finding.severity == Severity::Error
            && !std::ranges::contains(known, finding.summary, &Diagnostic::summary)
            && (finding.subject.startsWith(setting) || finding.rule.startsWith(u"app-"))) {
            return failure(ErrorCode::InvalidInput, finding.summary + u". "_s + finding.detail);
        }
    }
    return Addition {changeBetween(describeLink(link), castle, after), link.owner};
}

std::optional<LinkKind> linkKindAt(const QString &path)
{
    const QStringList keys = splitYamlPath(path).value_or(QStringList());
    const ItemKind kind = itemKindAt(itemOf(path)).value_or(ItemKind::Castle);
    if (keys.size() == 3 && keys.last() == u"host" && isWebWorkload(kind)) {
        return LinkKind::Route;
    }
    if (keys.size() == 4 && keys.at(2) == u"volumes" && kind == ItemKind::App) {
        return LinkKind::Volume;
    }
    if (keys.size() == 4 && keys.at(2) == u"addresses" && kind == ItemKind::Group) {
        return LinkKind::Network;
    }
    return {};
}

void removeLink(Castle &castle, const QString &path)
{
    const QString owner = itemOf(path);
    const QString name = splitYamlPath(path)->last();
    if (Group *group = groupOfItem(castle, owner)) {
        group->addresses.remove(name);
    } else if (itemKindAt(owner) == ItemKind::Monitoring && castle.components.monitoring) {
        castle.components.monitoring->host.clear();
    } else if (const auto app = castle.apps.find(keyOf(owner));
        app != castle.apps.end() && itemKindAt(owner) == ItemKind::App) {
        if (linkKindAt(path) == LinkKind::Route) {
            app->host.clear();
        } else {
            app->volumes.remove(name);
        }
    }
}

} // namespace castello
