// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/routedhosts.h"

#include "model/base/printable.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Source: Traefik v3, "HTTP routers: rules".
QStringList hostsOfMatch(const QString &match)
{
    static const QRegularExpression host(uR"(\bHost(?:Regexp)?\(\s*[`"]([^`"]+)[`"])"_s);
    QStringList hosts;
    for (const QRegularExpressionMatch &found : host.globalMatch(match)) {
        hosts.append(found.captured(1));
    }
    return hosts.isEmpty() ? QStringList {u"*"_s} : hosts;
}

} // namespace

QStringList routedHosts(const QJsonObject &object)
{
    const QString kind = object[u"kind"].toString();
    const QJsonValue spec = object[u"spec"];
    QStringList hosts;
    if (kind == u"Ingress") {
        for (const QJsonValue rule : spec[u"rules"].toArray()) {
            hosts.append(rule[u"host"].toString(u"*"_s));
        }
        if (spec[u"defaultBackend"].isObject()) {
            hosts.append(u"*"_s);
        }
    } else if (kind == u"HTTPRoute") {
        hosts = spec[u"hostnames"].toVariant().toStringList();
        hosts = hosts.isEmpty() ? QStringList {u"*"_s} : hosts;
    } else if (kind == u"IngressRoute") {
        for (const QJsonValue route : spec[u"routes"].toArray()) {
            hosts += hostsOfMatch(route[u"match"].toString());
        }
    }
    for (QString &host : hosts) {
        host = printable(host);
    }
    hosts.removeDuplicates();
    return hosts;
}

} // namespace castello
