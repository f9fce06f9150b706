// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello::test {

/// The part of brokenCastles() about repositories and what Flux runs.
void addBrokenWorkloads(const auto &row)
{
    using namespace Qt::StringLiterals;
    row("a remote as scp writes it",
        u"git-remote"_s,
        u"gitops.workloads.remote = 'git@github.com:tazlab/k8s.git'"_s,
        u"gitops.workloads.remote"_s);
    row("a remote with a token",
        u"git-remote"_s,
        u"gitops.workloads.remote = 'https://hunter2@git.lan/tazlab/k8s'"_s,
        u"gitops.workloads.remote"_s);
    row("a project for a contract that the provider lacks",
        u"tofu-unwritten"_s,
        u"versions.talos = v1.14.0\nversions.contract = v1.14\ncomponents = {}\ngitops.infrastructure.tofu = true"_s,
        u"gitops.infrastructure.tofu"_s);
    row("a remote on disk",
        u"git-remote"_s,
        u"gitops.infrastructure.remote = /srv/git"_s,
        u"gitops.infrastructure.remote"_s);
    row("the example of a remote",
        u"git-remote-example"_s,
        u"gitops.infrastructure.remote = 'ssh://git@git.example.com/a/b'"_s,
        u"gitops.infrastructure.remote"_s);
    row("a folder outside the repository",
        u"git-folder"_s,
        u"gitops.workloads.path = clusters/../../home"_s,
        u"gitops.workloads.path"_s);
    row("Git's own folder",
        u"git-folder"_s,
        u"gitops.workloads.path = .git/hooks"_s,
        u"gitops.workloads.path"_s);
    row("a branch that climbs out of refs/heads",
        u"git-branch"_s,
        u"gitops.workloads.branch = ../../HEAD"_s,
        u"gitops.workloads.branch"_s);
    row("the backup key as a Git token",
        u"credentials-reserved"_s,
        u"gitops.workloads.credentials = backups"_s,
        u"gitops.workloads.credentials"_s);
    row("the alerts webhook as a Git token",
        u"credentials-reserved"_s,
        u"gitops.workloads.credentials = alerts"_s,
        u"gitops.workloads.credentials"_s);
    row("a folder of the whole computer",
        u"git-folder"_s,
        u"gitops.workloads.path = /clusters/home"_s,
        u"gitops.workloads.path"_s);
    row("the repository itself as a folder",
        u"git-folder"_s,
        u"gitops.workloads.path = ./"_s,
        u"gitops.workloads.path"_s);
    row("the example of an e-mail address",
        u"certificate-email"_s,
        u"components.certManager = {email: you@example.com}"_s,
        u"components.certManager.email"_s);
    for (const char *address : {"you@example.org", "you@example.net", "me@home.lan"}) {
        row(address,
            u"certificate-email"_s,
            u"components.certManager = {email: %1}"_s.arg(QLatin1StringView(address)),
            u"components.certManager.email"_s);
    }
    for (const char *host : {"blog.home.lan", "blog.example.org"}) {
        row(host,
            u"certificate-host"_s,
            u"components.metallb = {pool: 192.168.1.240-192.168.1.250}\ncomponents.traefik = {}\ncomponents.certManager = {issuer: production, email: me@tazlab.net}\napps = {blog: {image: 'blog:1', host: %1}}"_s
                .arg(QLatin1StringView(host)),
            u"apps.blog.host"_s);
    }
    row("nginx on the default port",
        u"app-port"_s,
        u"apps = {web: {image: 'nginx:1.29'}}"_s,
        u"apps.web.port"_s);
    row("another secret as a registry login",
        u"app-login"_s,
        u"apps = {blog: {image: 'blog:1', credentials: proxmox}}"_s,
        u"apps.blog.credentials"_s);
    row("a registry login without a SOPS key",
        u"app-login"_s,
        u"apps = {blog: {image: 'blog:1', credentials: registry-blog}}"_s,
        u"apps.blog.credentials"_s);
    row("no e-mail address",
        u"certificate-email"_s,
        u"components.certManager = {email: me}"_s,
        u"components.certManager.email"_s);
    row("an application without a version",
        u"app-image"_s,
        u"apps = {blog: {image: ghcr.io/tazlab/blog}}"_s,
        u"apps.blog.image"_s);
    row("the image of the examples",
        u"app-image"_s,
        u"apps = {blog: {image: 'ghcr.io/you/blog:1'}}"_s,
        u"apps.blog.image"_s);
    row("an application from no image",
        u"app-image"_s,
        u"apps = {blog: {image: '-v'}}"_s,
        u"apps.blog.image"_s);
    row("an application of an image that no runtime takes",
        u"app-image"_s,
        u"apps = {blog: {image: ghcr.io/TazLab/blog:1.4}}"_s,
        u"apps.blog.image"_s);
    row("an application of an image with an empty version",
        u"app-image"_s,
        u"apps = {blog: {image: 'blog:'}}"_s,
        u"apps.blog.image"_s);
    row("an application with a name that no Service has",
        u"app-name"_s,
        u"apps = {'2048': {image: 'blog:1'}}"_s,
        u"apps.2048"_s);
    row("an application in another's namespace",
        u"app-name"_s,
        u"apps = {kube-system: {image: 'blog:1'}}"_s,
        u"apps.kube-system"_s);
    row("an application with a name that no namespace has",
        u"app-name"_s,
        u"apps = {My_blog: {image: 'blog:1'}}"_s,
        u"apps.My_blog"_s);
    row("a web address without an ingress",
        u"app-host"_s,
        u"apps = {blog: {image: 'blog:1', host: example.org}}"_s,
        u"apps.blog.host"_s);
    row("a chart with a login",
        u"chart-source"_s,
        u"charts.a = {repository: 'https://u:p@example.org', version: 1.0.0}"_s,
        u"charts.a.repository"_s);
    row("a chart with a range",
        u"version-form"_s,
        u"charts.a = {repository: 'https://example.org', version: 1.x}"_s,
        u"charts.a.version"_s);
    row("alerts with another secret",
        u"alerts-credentials"_s,
        u"components.alerts = {provider: generic, credentials: age-operator}"_s,
        u"components.alerts.credentials"_s);
    row("a bucket without its region",
        u"backups-form"_s,
        u"components.backups = {target: 's3://backups/castle/'}"_s,
        u"components.backups.target"_s);
    row("a bucket with its keys",
        u"backups-form"_s,
        u"components.backups = {target: 's3://id:hunter2@backups/'}"_s,
        u"components.backups.target"_s);
    row("a share with an endpoint",
        u"backups-form"_s,
        u"components.backups = {target: 'nfs://nas:/a', endpoint: 'https://s3.lan'}"_s,
        u"components.backups.endpoint"_s);
    row("a share on one of the machines",
        u"backups-form"_s,
        u"components.backups = {target: 'nfs://192.168.1.155:/a'}"_s,
        u"components.backups.target"_s);
    row("backups with another secret",
        u"backups-form"_s,
        u"components.backups = {target: 's3://a@b/', credentials: age-operator}"_s,
        u"components.backups.credentials"_s);
    row("backups at no hour",
        u"backups-form"_s,
        u"components.backups = {target: 'nfs://nas:/a', schedule: '0 24 * * *'}"_s,
        u"components.backups.schedule"_s);
    row("the example of a target",
        u"backups-example"_s,
        u"components.backups = {target: 'nfs://nas.example.com:/a'}"_s,
        u"components.backups.target"_s);
    row("backups to a loopback address",
        u"backups-loopback"_s,
        u"components.backups = {target: 'nfs://127.0.0.1:/a'}"_s,
        u"components.backups.target"_s);
    row("backups without Longhorn",
        u"backups-longhorn"_s,
        u"components = {backups: {target: 'nfs://nas:/a'}}"_s,
        u"components.backups"_s);
    row("monitoring without room",
        u"monitoring-storage"_s,
        u"components.monitoring = {storage: 100MiB}"_s,
        u"components.monitoring.storage"_s);
    row("Grafana's name without an ingress",
        u"app-host"_s,
        u"components.monitoring = {host: example.org}"_s,
        u"components.monitoring.host"_s);
    row("Gateway API without an ingress",
        u"gateway"_s,
        u"components.gatewayApi = {}"_s,
        u"components.gatewayApi"_s);
    row("applications without Flux",
        u"flux-missing"_s,
        u"gitops = {}\napps = {blog: {image: 'blog:1'}}"_s,
        u"apps"_s);
    row("components without Flux", u"components-without-flux"_s, u"gitops = {}"_s, u"components"_s);
    row("an application that follows a branch with a slash",
        u"app-follow"_s,
        u"apps = {blog: {image: ghcr.io/a/blog, follow: feature/x}}"_s,
        u"apps.blog.follow"_s);
    row("an application that follows a branch, at a port of its own",
        u"app-follow"_s,
        u"apps = {blog: {image: ghcr.io/a/blog, follow: main, port: 3000}}"_s,
        u"apps.blog.image"_s);
    row("an application whose versions Flux cannot push",
        u"app-follow"_s,
        u"apps = {blog: {image: ghcr.io/a/blog, follow: main}}\n"
        "gitops.workloads.remote = https://github.com/a/b"_s,
        u"apps.blog.follow"_s);
    row("replicas that share a ReadWriteOnce volume",
        u"app-volume"_s,
        u"apps = {shop: {image: 'shop:1', replicas: 2, volumes: {data: {size: 1GiB, mountPath: /data}}}}"_s,
        u"apps.shop.volumes.data"_s);
    row("a relative mount path",
        u"app-volume"_s,
        u"apps = {shop: {image: 'shop:1', volumes: {data: {size: 1GiB, mountPath: data}}}}"_s,
        u"apps.shop.volumes.data.mountPath"_s);
    row("a volume without Longhorn",
        u"app-volume"_s,
        u"apps = {shop: {image: 'shop:1', volumes: {data: {size: 1GiB, mountPath: /data}}}}\ncomponents = {}"_s,
        u"apps.shop.volumes"_s);
    row("a variable that begins with a digit",
        u"app-env"_s,
        u"apps = {shop: {image: 'shop:1', env: {1A: b}}}"_s,
        u"apps.shop.env.1A"_s);
    row("a password among the variables",
        u"app-env"_s,
        u"apps = {shop: {image: 'shop:1', env: {DB_PASSWORD: hunter2}}}"_s,
        u"apps.shop.env.DB_PASSWORD"_s);
    row("an application that asks for the API token",
        u"app-secret"_s,
        u"apps = {shop: {image: 'shop:1', secrets: {STOLEN: proxmox}}}"_s,
        u"apps.shop.secrets.STOLEN"_s);
    row("secrets without a key of the cluster",
        u"app-secret"_s,
        u"apps = {shop: {image: 'shop:1', secrets: {PASSWORD: env-shop}}}"_s,
        u"apps.shop.secrets"_s);
    row("a memory limit below the request",
        u"app-resources"_s,
        u"apps = {shop: {image: 'shop:1', resources: {memory: 1GiB, memoryLimit: 512MiB}}}"_s,
        u"apps.shop.resources.memoryLimit"_s);
    row("a health check that is a URL",
        u"app-health"_s,
        u"apps = {shop: {image: 'shop:1', healthPath: 'http://shop/health'}}"_s,
        u"apps.shop.healthPath"_s);
    row("Traefik outside the pool",
        u"traefik-address"_s,
        u"components.metallb = {pool: 192.168.1.240-192.168.1.250}\ncomponents.traefik = {address: 192.168.1.239}"_s,
        u"components.traefik.address"_s);
    row("Traefik without a pool",
        u"ingress-without-pool"_s,
        u"components.traefik = {address: 192.168.1.239}"_s,
        u"components.traefik"_s);
    row("certificates by DNS without a token",
        u"certificate-challenge"_s,
        u"components.certManager = {email: me@tazlab.net, challenge: cloudflare}"_s,
        u"components.certManager.dnsCredentials"_s);
}

} // namespace castello::test
