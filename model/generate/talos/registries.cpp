// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/registries.h"

#include "model/generate/talos/commonconfig.h"
#include "model/generate/talos/talosdocument.h"
#include "model/yaml/yamlpath.h"

#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Talos appends `/v2` to a path that does not end so, which Harbor's `/v2/PROJECT` must not get.
/// Source: Talos v1.13.9 internal/pkg/containers/image/resolver.go.
bool overridesPath(const QString &url)
{
    return QUrl(url).adjusted(QUrl::StripTrailingSlash).path().contains(u"/v2/");
}

YamlValue withSwitch(YamlValue mapping, const QString &key, bool isOn)
{
    if (isOn) {
        mapping.insert(key, true);
    }
    return mapping;
}

YamlValue withLogin(YamlValue mapping, const Secret &login)
{
    mapping.insert(u"username"_s, revealed(login).section(u':', 0, 0));
    mapping.insert(u"password"_s, revealed(login).section(u':', 1));
    return mapping;
}

} // namespace

QList<YamlValue> registryDocuments(const TalosSettings &settings)
{
    QList<YamlValue> documents;
    for (const auto &[registry, urls] : settings.registryMirrors.asKeyValueRange()) {
        YamlValue endpoints = YamlValue::sequence();
        for (const QString &url : urls) {
            endpoints.append(withSwitch(
                YamlValue::mapping({{u"url"_s, url}}), u"overridePath"_s, overridesPath(url)));
        }
        YamlValue mirror = talosDocument(u"RegistryMirrorConfig"_s, registry);
        mirror.insert(u"endpoints"_s, std::move(endpoints));
        documents.append(withSwitch(mirror, u"skipFallback"_s, settings.isOffline));
    }
    for (const auto &[server, pem] : settings.registryAuthorities.asKeyValueRange()) {
        documents.append(talosDocument(u"RegistryTLSConfig"_s, server));
        documents.last().insert(u"ca"_s, QString::fromLatin1(pem));
    }
    for (const auto &[server, login] : settings.registryLogins.asKeyValueRange()) {
        documents.append(withLogin(talosDocument(u"RegistryAuthConfig"_s, server), login));
    }
    return documents;
}

YamlValue registriesSection(const TalosSettings &settings)
{
    YamlValue section = YamlValue::mapping();
    const auto put = [&section](const QStringList &path, const YamlValue &value) {
        section = *withYamlValue(section, path, value);
    };
    for (const auto &[registry, urls] : settings.registryMirrors.asKeyValueRange()) {
        const YamlValue mirror
            = withSwitch(YamlValue::mapping({{u"endpoints"_s, textSequence(urls)}}),
                u"overridePath"_s,
                std::ranges::any_of(urls, overridesPath));
        put({u"mirrors"_s, registry}, withSwitch(mirror, u"skipFallback"_s, settings.isOffline));
    }
    for (const auto &[server, pem] : settings.registryAuthorities.asKeyValueRange()) {
        put({u"config"_s, server, u"tls"_s, u"ca"_s}, pemToYaml(pem));
    }
    for (const auto &[server, login] : settings.registryLogins.asKeyValueRange()) {
        put({u"config"_s, server, u"auth"_s}, withLogin(YamlValue::mapping(), login));
    }
    return section;
}

} // namespace castello
