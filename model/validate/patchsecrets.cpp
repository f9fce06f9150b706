// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/patchsecrets.h"

#include "model/validate/clearsecrets.h"
#include "model/yaml/yamlpath.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

static QString memberText(const YamlValue &value, QStringView key)
{
    const YamlValue *found = value.find(key);
    return found != nullptr ? found->text() : QString();
}

bool isWhereSecretsAre(const QString &path)
{
    static const QStringList places {u"cluster.extraManifestHeaders"_s,
        u"headers"_s,
        u"cluster.inlineManifests"_s,
        u"machine.files"_s,
        u"machine.kubelet.credentialProviderConfig"_s,
        u"machine.pods"_s,
        u"machine.registries.config"_s};
    return places.contains(path);
}

bool isSecretKind(const QString &kind)
{
    static const QStringList kinds {u"ExtensionServiceConfig"_s,
        u"CRICustomizationConfig"_s,
        u"EtcFileConfig"_s,
        u"KubeCredentialProviderConfig"_s,
        u"KubeInlineManifestConfig"_s,
        u"KubeStaticPodConfig"_s,
        u"RegistryAuthConfig"_s,
        u"RegistryTLSConfig"_s,
        u"SideroLinkConfig"_s,
        u"WireguardConfig"_s};
    return kinds.contains(kind);
}

bool isSecretKey(const QString &key, const YamlValue &around, const QString &path)
{
    static const QRegularExpression separators(uR"([-_. ])"_s);
    static const QStringList endings {u"secret"_s,
        u"token"_s,
        u"password"_s,
        u"passwd"_s,
        u"passphrase"_s,
        u"authorization"_s,
        u"authkey"_s,
        u"apikey"_s,
        u"accesskey"_s,
        u"secretkey"_s,
        u"privatekey"_s};
    const QString plain
        = (key == u"value" ? memberText(around, u"name") : key).toLower().remove(separators);
    const bool isKeyOfPair = plain == u"key"
        && (around.find(u"crt") || around.find(u"cert") || path.endsWith("serviceAccount"_L1));
    return isKeyOfPair || key.endsWith("_pass"_L1, Qt::CaseInsensitive)
        || std::ranges::any_of(
            endings, [&plain](const QString &ending) { return plain.endsWith(ending); });
}

bool isSecretText(const QString &text)
{
    static const QRegularExpression assigned(
        uR"((?:auth[_-]?key|token|secret|password|api[_-]?key)\s*=\s*\S)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return assigned.match(text).hasMatch() || !findClearSecrets(text.toUtf8()).isEmpty()
        || QByteArray::fromBase64(text.toLatin1()).contains("PRIVATE KEY");
}

static YamlValue withoutSecrets(const YamlValue &value, const QString &path, QStringList &secrets)
{
    if (isWhereSecretsAre(path) || (value.isScalar() && isSecretText(value.text()))) {
        secrets.append(path);
        return {};
    }
    if (value.isSequence()) {
        YamlValue items = YamlValue::sequence();
        for (const YamlValue &item : value.items()) {
            if (YamlValue rest = withoutSecrets(item, path, secrets); !rest.isNull()) {
                items.append(std::move(rest));
            }
        }
        return items.items().isEmpty() && !value.items().isEmpty() ? YamlValue() : items;
    }
    if (!value.isMapping()) {
        return value;
    }
    YamlValue members = YamlValue::mapping();
    for (const YamlValue::Entry &entry : value.entries()) {
        const QString inside = childYamlPath(path, entry.key);
        const bool isSaid = entry.value.isScalar() && !entry.value.text().isEmpty();
        if (isSaid && isSecretKey(entry.key, value, path)) {
            secrets.append(inside);
        } else if (YamlValue rest = withoutSecrets(entry.value, inside, secrets); !rest.isNull()) {
            members.insert(entry.key, std::move(rest));
        }
    }
    return members.entries().isEmpty() && !value.entries().isEmpty() ? YamlValue() : members;
}

YamlValue withoutSecrets(const YamlValue &document, QStringList &secrets)
{
    const QString kind = memberText(document, u"kind");
    if (isSecretKind(kind)) {
        secrets.append(kind);
        return {};
    }
    const qsizetype before = secrets.size();
    YamlValue rest = withoutSecrets(document, QString(), secrets);
    const bool saysNothing = !kind.isEmpty() && secrets.size() > before
        && std::ranges::all_of(rest.entries(), [](const YamlValue::Entry &entry) {
               return entry.key == u"apiVersion" || entry.key == u"kind" || entry.key == u"name";
           });
    return saysNothing ? YamlValue() : rest;
}

} // namespace castello
