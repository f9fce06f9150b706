// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxcharts.h"

#include "model/castle/secretreferences.h"
#include "model/generate/flux/imagelogins.h"
#include "model/yaml/yamlpath.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

QString namespaceOfChart(const Castle &castle, const QString &key)
{
    const QString space = castle.charts.value(key).space;
    return space.isEmpty() ? key : space;
}

QStringList chartsInOrder(const Castle &castle)
{
    QStringList ordered;
    const auto isSettled
        = [&](const QString &key) { return !castle.charts.contains(key) || ordered.contains(key); };
    for (qsizetype known = -1; known < ordered.size();) {
        known = ordered.size();
        for (const auto &[key, chart] : castle.charts.asKeyValueRange()) {
            if (!ordered.contains(key) && std::ranges::all_of(chart.after, isSettled)) {
                ordered.append(key);
            }
        }
    }
    return ordered;
}

QList<YamlValue> chartObjects(const Castle &castle, const QString &key)
{
    const HelmChart chart = castle.charts.value(key);
    ReleaseOptions options = awaitingAddresses(castle);
    options.keepsData = true;
    const QString space = namespaceOfChart(castle, key);
    QList<YamlValue> objects = helmRelease(chartOf(castle, key), space, chart.values, options);
    if (hasChartLogin(castle, key)) {
        YamlValue &source = objects[objects.size() - 2];
        source = *withYamlValue(
            source, {u"spec"_s, u"secretRef"_s, u"name"_s}, QString(key + u"-login"_s));
    }
    if (space != u"kube-system" && namespaceOwner(castle, key) == key) {
        const bool isPrivileged
            = std::ranges::any_of(castle.charts.keys(), [&](const QString &other) {
                  return namespaceOfChart(castle, other) == space
                      && castle.charts.value(other).isPrivileged;
              });
        objects.prepend(
            namespaceObject(space, isPrivileged ? PodSecurity::Privileged : PodSecurity::Default));
    }
    return objects;
}

QString namespaceOwner(const Castle &castle, const QString &key)
{
    const QString space = namespaceOfChart(castle, key);
    const auto isInside
        = [&](const QString &chart) { return namespaceOfChart(castle, chart) == space; };
    if (space == u"kube-system" || std::ranges::count_if(castle.charts.keys(), isInside) < 2) {
        return key;
    }
    const QStringList ordered = chartsInOrder(castle) << key;
    return *std::ranges::find_if(ordered, isInside);
}

bool hasChartLogin(const Castle &castle, const QString &key)
{
    return !castle.secrets.cluster.isEmpty() && !chartLogin(castle, key).isEmpty();
}

QString chartLoginFile(const Castle &castle, const QString &key)
{
    return u"infrastructure/%1/charts/%2/login.sops.yaml"_s.arg(castle.name, key);
}

// Source: source-controller 1.9, docs/spec/v1, “Secret reference” of both kinds of repository.
YamlValue chartLoginSecret(const Castle &castle, const QString &key, const Secret &login)
{
    const QString name = key + u"-login"_s;
    if (const Chart chart = chartOf(castle, key); chart.isOci()) {
        return registrySecret(name, namespaceOfChart(castle, key), serverOf(chart.url), login);
    }
    const auto encoded
        = [](const QByteArray &bytes) { return QString::fromLatin1(bytes.toBase64()); };
    const QByteArray pair = login.reveal().toByteArray();
    const qsizetype colon = pair.indexOf(':');
    YamlValue secret = kubernetesObject(u"v1"_s, u"Secret"_s, name, namespaceOfChart(castle, key));
    secret.insert(u"data"_s,
        YamlValue::mapping({{u"username"_s, encoded(pair.left(colon))},
            {u"password"_s, encoded(pair.mid(colon + 1))}}));
    return secret;
}

} // namespace castello
