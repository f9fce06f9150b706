// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/site/generatesites.h"

#include "model/base/shellword.h"
#include "model/generate/flux/imageupdates.h"
#include "model/versions/catalogue.h"
#include "model/yaml/yamlemitter.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

// Hugo's image installs npm packages in its entrypoint, which RUN skips, and configures Git only
// for its own user. Source: gohugoio/hugo, Dockerfile and scripts/docker/entrypoint.sh.
const QString kContainerfile
    = uR"file(# Builds a Hugo site, and serves it with nginx as an unprivileged user.
FROM ghcr.io/gohugoio/hugo:%1 AS build
USER root
WORKDIR /site
COPY . .
# Without this, pages with non-ASCII file names lose their Git dates.
RUN git config --global core.quotepath false
RUN if [ -f package.json ]; then npm install --no-audit --no-fund; fi
RUN hugo --gc --minify --baseURL %2 --destination /public
RUN [ -s /public/index.html ] || { echo "The home page is empty or missing. Check the theme and its packages." >&2; exit 1; }
# A site whose default language is in a subfolder has its 404 page only there.
RUN page=/public/$(hugo config | sed -n "s/^defaultcontentlanguage = '\(.*\)'/\1/p")/404.html; \
    if [ ! -f /public/404.html ] && [ -f "$page" ]; then cp "$page" /public/404.html; fi

FROM %3
COPY nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /public /usr/share/nginx/html
)file"_s;

const QString kServerConfig
    = uR"file(# Serves the site behind Traefik. The Containerfile copies this file into the image.

# Hugo puts a hash into the names of fingerprinted files and processed images, so these never change.
map $uri $site_cache_control {
    default                                   "no-cache";
    "~([.-][0-9a-f]{32,}|_hu_[0-9a-f]+)\.\w+$" "public, max-age=31536000, immutable";
}

map $uri $site_language {
    "~^/([\w-]+)/" $1;
}

server {
    listen %1;
    root /usr/share/nginx/html;
    charset utf-8;
    server_tokens off;

    # Traefik ends TLS, so a redirect must not name this server's scheme or port.
    absolute_redirect off;

    gzip on;
    gzip_vary on;
    gzip_proxied any;
    gzip_types text/css text/plain text/xml text/javascript application/javascript application/json
        application/manifest+json application/xml application/rss+xml application/atom+xml image/svg+xml;

    add_header Cache-Control $site_cache_control always;

    # A folder without a page gives 403.
    error_page 403 404 =404 @not_found;
    location @not_found {
        try_files /$site_language/404.html /404.html =404;
        add_header Cache-Control "no-cache" always;
    }

    # nginx does not know these two types.
    location ~ \.mjs$ { default_type text/javascript; }
    location ~ \.webmanifest$ { default_type application/manifest+json; }
}
)file"_s;

QByteArray containerfile(const Castle &castle, const App &app)
{
    const Components &has = castle.components;
    const bool isHttps = has.certManager || (has.traefik && has.traefik->isBehindTunnel);
    const QString url
        = app.host.isEmpty() ? u"/"_s : (isHttps ? u"https://"_s : u"http://"_s) + app.host + u'/';
    return kContainerfile
        .arg(catalogue(Product::Hugo).usual,
            shellWord(url),
            webServerImage(catalogue(Product::Nginx).usual))
        .toUtf8();
}

YamlValue map(std::initializer_list<std::pair<QString, YamlValue>> entries)
{
    return YamlValue::mapping(entries);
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
            files.append(
                {name + u"/Containerfile"_s, containerfile(castle, app), Sensitivity::Public});
            files.append({name + u"/nginx.conf"_s,
                kServerConfig.arg(app.port).toUtf8(),
                Sensitivity::Public});
        }
    }
    return files;
}

} // namespace castello
