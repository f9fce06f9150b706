// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/ingresshosts.h"

#include "model/base/text.h"

#include <QJsonArray>
#include <QSet>

#include <algorithm>
#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString inSpaceOf(const QJsonObject &object, const QJsonValue &name)
{
    return object[u"metadata"][u"namespace"].toString() + u'/' + name.toString();
}

bool isForTraefik(const QJsonObject &ingress)
{
    const QJsonValue metadata = ingress[u"metadata"];
    const QString oldClass
        = metadata[u"annotations"][u"kubernetes.io/ingress.class"].toString(u"traefik"_s);
    return ingress[u"spec"][u"ingressClassName"].toString(oldClass) == u"traefik"
        && !metadata[u"labels"][u"acme.cert-manager.io/http01-solver"].isString();
}

/// Source: Kubernetes API, EndpointConditions: where `ready` is not said, it is true.
QSet<QString> readyServices(const QList<QJsonObject> &endpointSlices)
{
    QSet<QString> names;
    for (const QJsonObject &slice : endpointSlices) {
        if (std::ranges::any_of(slice[u"endpoints"].toArray(),
                [](const QJsonValue &it) { return it[u"conditions"][u"ready"].toBool(true); })) {
            names.insert(
                inSpaceOf(slice, slice[u"metadata"][u"labels"][u"kubernetes.io/service-name"]));
        }
    }
    return names;
}

/// `spec`: of the Service of that name; empty = there is none.
QString faultOfBackend(const QString &name,
    const QJsonValue &port,
    const QJsonObject &spec,
    bool isReady,
    bool allowsExternalNames)
{
    const auto isMeant = [&port](const QJsonValue &it) {
        return port[u"name"].isString() ? it[u"name"] == port[u"name"]
                                        : it[u"port"] == port[u"number"];
    };
    if (spec.isEmpty()) {
        return Text::tr("there is no Service %1").arg(name);
    }
    // It has no endpoints. Source: Traefik v3, pkg/provider/kubernetes/ingress/kubernetes.go.
    if (spec[u"type"] == "ExternalName"_L1) {
        return allowsExternalNames ? QString()
                                   : Text::tr("the Service %1 is of type ExternalName, which "
                                              "Traefik refuses without allowExternalNameServices")
                                         .arg(name);
    }
    if (std::ranges::none_of(spec[u"ports"].toArray(), isMeant)) {
        return Text::tr("the Service %1 lacks the port that the Ingress names").arg(name);
    }
    return isReady ? QString() : Text::tr("the Service %1 has no ready endpoint").arg(name);
}

} // namespace

QMap<QString, IngressHost> ingressHosts(const QList<QJsonObject> &ingresses,
    const QList<QJsonObject> &services,
    const QList<QJsonObject> &endpointSlices,
    bool allowsExternalNames)
{
    const QSet<QString> ready = readyServices(endpointSlices);
    QHash<QString, QJsonObject> specs;
    for (const QJsonObject &service : services) {
        specs.insert(
            inSpaceOf(service, service[u"metadata"][u"name"]), service[u"spec"].toObject());
    }
    QMap<QString, IngressHost> hosts;
    const auto add = [&](const QJsonObject &ingress, IngressHost &host, const QJsonValue &path) {
        const QString prefix = path[u"path"].toString();
        if (host.path.isEmpty()) {
            host.path = prefix.startsWith(u'/') ? prefix : u"/"_s;
        }
        if (const QJsonValue backend = path[u"backend"][u"service"];
            backend.isObject() && host.fault.isEmpty()) {
            const QString name = inSpaceOf(ingress, backend[u"name"]);
            host.fault = faultOfBackend(name,
                backend[u"port"],
                specs.value(name),
                ready.contains(name),
                allowsExternalNames);
        }
    };
    for (const QJsonObject &ingress : ingresses | std::views::filter(isForTraefik)) {
        for (const QJsonValue rule : ingress[u"spec"][u"rules"].toArray()) {
            const QString name = rule[u"host"].toString();
            if (name.isEmpty() || name.startsWith(u'*')) {
                continue;
            }
            for (const QJsonValue path : rule[u"http"][u"paths"].toArray()) {
                add(ingress, hosts[name], path);
            }
        }
    }
    return hosts;
}

} // namespace castello
