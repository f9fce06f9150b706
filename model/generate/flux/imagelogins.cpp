// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/imagelogins.h"

#include "model/generate/flux/fluxobjects.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace castello {

using namespace Qt::StringLiterals;

bool hasImageLogin(const Castle &castle, const QString &app)
{
    return !castle.secrets.cluster.isEmpty() && !castle.apps.value(app).credentials.isEmpty();
}

QString imageLoginName(const QString &app)
{
    return app + u"-registry"_s;
}

QMap<QString, QString> imageLoginFiles(const Castle &castle, const QString &app)
{
    if (!hasImageLogin(castle, app)) {
        return {};
    }
    const QString folder = u"apps/%1/%2/"_s.arg(castle.name, app);
    QMap<QString, QString> files {{folder + u"registry.sops.yaml"_s, app}};
    if (!castle.apps.value(app).follow.isEmpty()) {
        files.insert(folder + u"registry-scan.sops.yaml"_s, u"flux-system"_s);
    }
    return files;
}

YamlValue registrySecret(
    const QString &name, const QString &space, const QString &registry, const Secret &login)
{
    const auto encoded
        = [](const QByteArray &bytes) { return QString::fromLatin1(bytes.toBase64()); };
    const QJsonObject servers {
        {registry, QJsonObject {{u"auth"_s, encoded(login.reveal().toByteArray())}}}};
    const QJsonDocument config(QJsonObject {{u"auths"_s, servers}});
    YamlValue secret = kubernetesObject(u"v1"_s, u"Secret"_s, name, space);
    secret.insert(u"type"_s, u"kubernetes.io/dockerconfigjson"_s);
    secret.insert(u"data"_s,
        YamlValue::mapping(
            {{u".dockerconfigjson"_s, encoded(config.toJson(QJsonDocument::Compact))}}));
    return secret;
}

} // namespace castello
