// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/site/generatesites.h"

#include "model/generate/flux/imageupdates.h"
#include "model/yaml/yamlemitter.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QByteArray kContainerfile = R"(# A Hugo site, served by a web server that needs no rights.
FROM ghcr.io/gohugoio/hugo:v0.168.0 AS build
USER root
WORKDIR /site
COPY . .
RUN hugo --gc --minify --destination /public

FROM docker.io/nginxinc/nginx-unprivileged:1.29-alpine
COPY --from=build /public /usr/share/nginx/html
)";

YamlValue map(std::initializer_list<std::pair<QString, YamlValue>> entries)
{
    return YamlValue::mapping(entries);
}

/// Names without a server are Docker Hub's.
QString registryOf(const QString &image)
{
    const QString first = image.section(u'/', 0, 0);
    const bool isServer = image.contains(u'/')
        && (first.contains(u'.') || first.contains(u':') || first == u"localhost");
    return isServer ? first : u"docker.io"_s;
}

/// GitHub's own registry takes its token; any other one a login that is kept as secrets there.
YamlValue login(const QString &registry)
{
    const bool isGitHub = registry == u"ghcr.io";
    return map({
        {u"uses"_s, u"docker/login-action@v4"_s},
        {u"with"_s,
            map({
                {u"registry"_s, registry},
                {u"username"_s,
                    isGitHub ? u"${{ github.actor }}"_s : u"${{ secrets.REGISTRY_USER }}"_s},
                {u"password"_s,
                    isGitHub ? u"${{ secrets.GITHUB_TOKEN }}"_s
                             : u"${{ secrets.REGISTRY_PASSWORD }}"_s},
            })},
    });
}

YamlValue workflow(const App &app)
{
    const QString name = imageName(app.image);
    const QString tag
        = u"echo \"tag=%1-${GITHUB_SHA::7}-$(date +%s)\" >> \"$GITHUB_OUTPUT\""_s.arg(app.follow);
    const YamlValue steps = YamlValue::sequence({
        map({
            {u"uses"_s, u"actions/checkout@v7"_s},
            {u"with"_s, // themes are submodules, and dates of pages come from the history
                map({{u"submodules"_s, u"recursive"_s}, {u"fetch-depth"_s, 0}})},
        }),
        login(registryOf(name)),
        map({{u"id"_s, u"version"_s}, {u"run"_s, tag}}),
        map({
            {u"uses"_s, u"docker/build-push-action@v7"_s},
            {u"with"_s,
                map({
                    {u"context"_s, u"."_s},
                    {u"file"_s, u"Containerfile"_s},
                    {u"push"_s, true},
                    {u"tags"_s, name + u":${{ steps.version.outputs.tag }}"_s},
                })},
        }),
    });
    return map({
        {u"name"_s, u"publish"_s},
        {u"on"_s, map({{u"push"_s, map({{u"branches"_s, YamlValue::sequence({app.follow})}})}})},
        {u"permissions"_s, map({{u"contents"_s, u"read"_s}, {u"packages"_s, u"write"_s}})},
        {u"jobs"_s,
            map({{u"image"_s, map({{u"runs-on"_s, u"ubuntu-24.04"_s}, {u"steps"_s, steps}})}})},
    });
}

} // namespace

QList<GeneratedFile> generateSites(const Castle &castle)
{
    QList<GeneratedFile> files;
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        if (!app.follow.isEmpty()) {
            files.append({name + u"/.github/workflows/publish.yaml"_s,
                emitYaml(workflow(app)),
                Sensitivity::Public});
            files.append({name + u"/Containerfile"_s, kContainerfile, Sensitivity::Public});
        }
    }
    return files;
}

} // namespace castello
