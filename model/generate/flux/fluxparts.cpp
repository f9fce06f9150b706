// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxparts.h"

#include "model/generate/flux/fluxapps.h"
#include "model/generate/flux/fluxcharts.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/flux/imageupdates.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Each castle has folders of its own, so that changing one changes no other in the repository.
FluxPart partIn(const QString &folder, const QString &name, const QList<YamlValue> &objects)
{
    FluxPart part;
    part.name = name;
    part.path = folder;
    part.file = u"%1/%2.yaml"_s.arg(folder, folder.section(u'/', -1));
    part.objects = objects;
    return part;
}

QList<FluxPart> infrastructureParts(const Castle &castle, const QList<FluxComponent> &components)
{
    QList<FluxPart> parts;
    for (const FluxComponent &component : components) {
        FluxPart controller
            = partIn(u"infrastructure/%1/controllers/%2"_s.arg(castle.name, component.name),
                component.controllerName(),
                component.controller);
        controller.after = component.after;
        controller.timeout = u"15m"_s;
        controller.prunes = !component.isKept;
        controller.waits = component.waits;
        controller.chart = component.chart;
        parts.append(controller);
        if (!component.config.isEmpty()) {
            FluxPart config
                = partIn(u"infrastructure/%1/configs/%2"_s.arg(castle.name, component.name),
                    component.configName(),
                    component.config);
            config.after = {controller.name};
            config.healthCheckExprs = component.configHealth;
            parts.append(config);
        }
    }
    return parts;
}

/// What is ready when a component is: the last of its parts that waits. Nothing where the castle
/// has no such component.
QStringList readyWith(const QString &component, const QList<FluxPart> &parts)
{
    QStringList last;
    for (const FluxPart &part : parts) {
        if (part.waits && itemOfKustomization(part.name) == u"components."_s + component) {
            last = {part.name};
        }
    }
    return last;
}

FluxPart chartPart(const Castle &castle, const QString &key, const QList<FluxPart> &parts)
{
    FluxPart part = partIn(u"infrastructure/%1/charts/%2"_s.arg(castle.name, key),
        u"chart-"_s + key,
        chartObjects(castle, key));
    part.timeout = u"15m"_s;
    part.chart = chartOf(castle, key);
    for (const QString &needed : castle.charts.value(key).after) {
        part.after += castle.charts.contains(needed) ? QStringList {u"chart-"_s + needed}
                                                     : readyWith(needed, parts);
    }
    if (const QString owner = namespaceOwner(castle, key); owner != key) {
        part.after.append(u"chart-"_s + owner);
    }
    part.after.removeDuplicates();
    return part;
}

/// An app waits only for the components that it uses.
FluxPart appPart(const Castle &castle, const QString &app, const QList<FluxPart> &parts)
{
    FluxPart part
        = partIn(u"apps/%1/%2"_s.arg(castle.name, app), u"app-"_s + app, appObjects(castle, app));
    part.timeout = u"10m"_s;
    if (!castle.apps.value(app).host.isEmpty()) {
        part.after = readyWith(u"traefik"_s, parts);
        // Not the issuer: it needs Let's Encrypt, and a saved certificate does not.
        if (castle.components.certManager) {
            part.after.append(u"infra-cert-manager"_s);
        }
    }
    if (!castle.apps.value(app).volumes.isEmpty()) {
        part.after += readyWith(u"longhorn"_s, parts);
    }
    return part;
}

/// What finds newer images; nothing waits for that, since there may be no image yet.
FluxPart updatesPart(const Castle &castle)
{
    FluxPart part = partIn(
        u"infrastructure/%1/updates"_s.arg(castle.name), u"updates"_s, imageUpdateObjects(castle));
    part.file = part.path + u"/images.yaml"_s;
    part.waits = false;
    return part;
}

/// People's own apps wait for storage and ingress only: not for Let's Encrypt, which may be away.
FluxPart ownAppsPart(const Castle &castle, const QList<FluxPart> &parts)
{
    FluxPart part;
    part.name = u"apps"_s;
    part.path = u"apps/"_s + castle.name;
    part.timeout = u"10m"_s;
    part.after = readyWith(u"longhorn"_s, parts) + readyWith(u"traefik"_s, parts);
    part.keepsData = true;
    return part;
}

} // namespace

bool decrypts(const Castle &castle)
{
    return !castle.secrets.cluster.isEmpty();
}

Result<QList<FluxPart>> fluxParts(const Castle &castle)
{
    return fluxComponents(castle).transform([&castle](const QList<FluxComponent> &components) {
        QList<FluxPart> parts = infrastructureParts(castle, components);
        for (const QString &chart : chartsInOrder(castle)) {
            parts.append(chartPart(castle, chart, parts));
        }
        for (const QString &app : castle.apps.keys()) {
            parts.append(appPart(castle, app, parts));
        }
        if (followsImages(castle)) {
            parts.append(updatesPart(castle));
        }
        parts.append(ownAppsPart(castle, parts));
        for (FluxPart &part : parts) {
            part.decrypts = decrypts(castle);
        }
        return parts;
    });
}

} // namespace castello
