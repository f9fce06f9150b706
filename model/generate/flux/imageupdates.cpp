// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/imageupdates.h"

#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/imagelogins.h"
#include "model/versions/catalogue.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kApi = u"image.toolkit.fluxcd.io/v1"_s;
const QString kSpace = u"flux-system"_s;

/// Where the version begins: after the last colon, unless that belongs to a port.
qsizetype versionStart(const QString &image)
{
    const qsizetype digest = image.indexOf(u'@');
    const qsizetype colon = image.lastIndexOf(u':', digest < 0 ? -1 : digest);
    const bool isTag = colon > image.lastIndexOf(u'/');
    return isTag ? colon : digest < 0 ? image.size() : digest;
}

YamlValue imageObject(const QString &kind, const QString &name, YamlValue spec)
{
    YamlValue object = kubernetesObject(kApi, kind, name, kSpace);
    object.insert(u"spec"_s, std::move(spec));
    return object;
}

YamlValue policy(const QString &name, const App &app)
{
    return imageObject(u"ImagePolicy"_s,
        name,
        YamlValue::mapping({
            {u"imageRepositoryRef"_s, YamlValue::mapping({{u"name"_s, name}})},
            {u"filterTags"_s,
                YamlValue::mapping({
                    {u"pattern"_s,
                        u"^%1-[a-f0-9]+-(?P<time>[0-9]+)$"_s.arg(
                            QRegularExpression::escape(app.follow).replace("\\-"_L1, "-"_L1))},
                    {u"extract"_s, u"$time"_s},
                })},
            {u"policy"_s,
                YamlValue::mapping(
                    {{u"numerical"_s, YamlValue::mapping({{u"order"_s, u"asc"_s}})}})},
        }));
}

YamlValue automation(const Castle &castle)
{
    const QString branch = castle.gitops.workloads->branch;
    const YamlValue author = YamlValue::mapping(
        {{u"name"_s, u"Flux"_s}, {u"email"_s, u"flux@%1.invalid"_s.arg(castle.name)}});
    return imageObject(u"ImageUpdateAutomation"_s,
        castle.name,
        YamlValue::mapping({
            {u"interval"_s, u"5m"_s},
            {u"sourceRef"_s,
                YamlValue::mapping(
                    {{u"kind"_s, u"GitRepository"_s}, {u"name"_s, u"flux-system"_s}})},
            {u"git"_s,
                YamlValue::mapping({
                    {u"checkout"_s,
                        YamlValue::mapping(
                            {{u"ref"_s, YamlValue::mapping({{u"branch"_s, branch}})}})},
                    // Without the marker, a workflow in the same repository builds a new image for
                    // each of these commits.
                    {u"commit"_s,
                        YamlValue::mapping({{u"author"_s, author},
                            {u"messageTemplate"_s, u"Update images [skip ci]"_s}})},
                    {u"push"_s, YamlValue::mapping({{u"branch"_s, branch}})},
                })},
            {u"update"_s,
                YamlValue::mapping(
                    {{u"path"_s, u"./apps/"_s + castle.name}, {u"strategy"_s, u"Setters"_s}})},
        }));
}

} // namespace

bool followsImages(const Castle &castle)
{
    return castle.gitops.workloads
        && std::ranges::any_of(castle.apps, [](const App &app) { return !app.follow.isEmpty(); });
}

QString imageName(const QString &image)
{
    return image.first(versionStart(image));
}

QString registryOf(const QString &image)
{
    const QString first = image.section(u'/', 0, 0);
    const bool isServer = image.contains(u'/')
        && (first.contains(u'.') || first.contains(u':') || first == u"localhost");
    return isServer ? first : u"docker.io"_s;
}

QString webServerImage(const QString &version)
{
    return u"docker.io/nginxinc/nginx-unprivileged:%1-alpine"_s.arg(version);
}

QString firstImage(const App &app)
{
    const bool hasVersion = versionStart(app.image) < app.image.size();
    return app.follow.isEmpty() || hasVersion ? app.image
                                              : webServerImage(catalogue(Product::Nginx).assumed);
}

QByteArray withImageMarker(QByteArray manifest, const QString &name, const QString &image)
{
    const QByteArray line = "image: " + image.toUtf8() + '\n';
    const QByteArray marker = " # {\"$imagepolicy\": \"flux-system:" + name.toUtf8() + "\"}\n";
    return manifest.replace(line, line.chopped(1) + marker);
}

QList<YamlValue> imageUpdateObjects(const Castle &castle)
{
    QList<YamlValue> objects;
    if (!followsImages(castle)) {
        return objects;
    }
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        if (!app.follow.isEmpty()) {
            YamlValue spec = YamlValue::mapping(
                {{u"image"_s, imageName(app.image)}, {u"interval"_s, u"5m"_s}});
            if (hasImageLogin(castle, name)) {
                spec.insert(
                    u"secretRef"_s, YamlValue::mapping({{u"name"_s, imageLoginName(name)}}));
            }
            objects.append(imageObject(u"ImageRepository"_s, name, spec));
            objects.append(policy(name, app));
        }
    }
    objects.append(automation(castle));
    return objects;
}

} // namespace castello
