// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/config/pullsettings.h"

#include "model/yaml/yamljson.h"

#include <QJsonObject>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QString apiOf(const QJsonValue &url, const QJsonValue &options)
{
    return options[u"overridePath"].toBool() || url.toString().endsWith(u"/v2")
        ? url.toString()
        : url.toString() + u"/v2"_s;
}

QString loginOf(const QJsonValue &auth)
{
    return auth[u"username"].toString() + u':' + auth[u"password"].toString();
}

void readMachineSection(const QJsonValue &machine, PullSettings &settings)
{
    const QJsonValue mirrors = machine[u"registries"][u"mirrors"];
    for (const QString &registry : mirrors.toObject().keys()) {
        settings.mirrors.insert(
            registry, apiOf(mirrors[registry][u"endpoints"][0], mirrors[registry]));
    }
    const QJsonValue servers = machine[u"registries"][u"config"];
    for (const QString &server : servers.toObject().keys()) {
        settings.authorities.insert(
            server, QByteArray::fromBase64(servers[server][u"tls"][u"ca"].toString().toLatin1()));
        settings.logins.insert(server, loginOf(servers[server][u"auth"]));
    }
    settings.installer = machine[u"install"][u"image"].toString(settings.installer);
    settings.namesTimeServers |= machine[u"time"][u"servers"].isArray();
}

} // namespace

PullSettings readPullSettings(const QList<YamlValue> &documents)
{
    PullSettings settings;
    for (const YamlValue &yaml : documents) {
        const QJsonValue document = toJson(yaml);
        const QString kind = document[u"kind"].toString();
        const QString name = document[u"name"].toString();
        if (kind.isEmpty()) {
            readMachineSection(document[u"machine"], settings);
        } else if (kind == u"RegistryMirrorConfig") {
            settings.mirrors.insert(
                name, apiOf(document[u"endpoints"][0][u"url"], document[u"endpoints"][0]));
        } else if (kind == u"RegistryTLSConfig") {
            settings.authorities.insert(name, document[u"ca"].toString().toLatin1());
        } else if (kind == u"RegistryAuthConfig") {
            settings.logins.insert(name, loginOf(document));
        } else if (kind == u"UnattendedInstallConfig") {
            settings.installer = document[u"installer"][u"image"].toString();
        } else if (kind == u"TimeSyncConfig") {
            settings.namesTimeServers = true;
        }
    }
    return settings;
}

} // namespace castello::lab
