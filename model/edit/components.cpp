// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/alterations.h"
#include "model/edit/freeplaces.h"
#include "model/edit/gestureparts.h"
#include "model/versions/locks.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kUsualPool = 11;
constexpr int kUsualReplicas = 3;

std::unexpected<Error> isThere()
{
    return failure(ErrorCode::Conflict,
        GestureText::tr("The castle already has this component, and can have only one"));
}

/// Addresses of repositories that are to be replaced; a rule says so.
GitRepository usualRepository(const Castle &castle, const QString &purpose)
{
    return {u"ssh://git@%1/%2/%2-%3"_s.arg(kExampleGitHost, castle.name, purpose), u"main"_s, {}};
}

void addWorkloads(Castle &castle)
{
    castle.gitops.workloads = usualRepository(castle, u"workloads"_s);
    castle.gitops.workloads->path = u"clusters/"_s + castle.name;
    lockVersion(castle, Product::Flux);
}

Result<AddedService> addLonghorn(Castle &castle)
{
    if (castle.components.longhorn) {
        return isThere();
    }
    addLonghornDisks(castle);
    lockVersion(castle, Product::Longhorn);
    const int machines = longhornMachineCount(castle);
    castle.components.longhorn
        = Longhorn {machines > 0 ? std::min(machines, kUsualReplicas) : kUsualReplicas};
    return AddedService {GestureText::tr("Add Longhorn"), u"components.longhorn"_s};
}

/// The network that `target` is, else that of the machines, else the first one.
QString networkForPool(const Castle &castle, const QString &target)
{
    if (itemKindAt(target) == ItemKind::Network) {
        return keyOf(target);
    }
    for (const Group &group : castle.groups) {
        if (!group.addresses.isEmpty()) {
            return group.addresses.firstKey();
        }
    }
    return castle.networks.keys().value(0);
}

Result<void> addPool(Castle &castle, const QString &target)
{
    if (castle.networks.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            GestureText::tr(
                "A load balancer assigns addresses from a network; add a network first"));
    }
    const QString network = networkForPool(castle, target);
    const auto pool = lastFreeRange(castle, network, kUsualPool, 1);
    if (!pool) {
        return failure(ErrorCode::Conflict,
            GestureText::tr("“%1” has no free address left for a load balancer").arg(network));
    }
    castle.components.metallb = MetalLb {*pool};
    if (isUsed(castle, Product::MetalLb)) {
        lockVersion(castle, Product::MetalLb);
    }
    return {};
}

Result<AddedService> addLoadBalancer(Castle &castle, const QString &target)
{
    if (castle.components.metallb) {
        return isThere();
    }
    if (auto added = addPool(castle, target); !added) {
        return std::unexpected(std::move(added).error());
    }
    return AddedService {GestureText::tr("Add load balancer"), u"components.metallb"_s};
}

Result<AddedService> addIngress(Castle &castle, const QString &target)
{
    if (castle.components.traefik) {
        return isThere();
    }
    if (!castle.components.metallb) {
        if (auto added = addPool(castle, target); !added) {
            return std::unexpected(std::move(added).error());
        }
    }
    castle.components.traefik = Traefik {castle.components.metallb->pool.first()};
    lockVersion(castle, Product::Traefik);
    return AddedService {GestureText::tr("Add ingress"), u"components.traefik"_s};
}

Result<AddedService> addCertificates(Castle &castle)
{
    if (castle.components.certManager) {
        return isThere();
    }
    castle.components.certManager = CertManager {AcmeIssuer::Staging, kExampleEmail};
    lockVersion(castle, Product::CertManager);
    return AddedService {GestureText::tr("Add certificates"), u"components.certManager"_s};
}

Result<AddedService> addFlux(Castle &castle)
{
    if (!castle.versions.flux.isEmpty() && castle.gitops.workloads) {
        return isThere();
    }
    lockVersion(castle, Product::Flux);
    if (!castle.gitops.workloads) {
        addWorkloads(castle);
    }
    return AddedService {GestureText::tr("Add Flux"), u"versions.flux"_s};
}

/// A page that says that it works, until there is an image of one's own. Flux comes with it: only
/// through Flux does anything reach the cluster.
AddedService addApp(Castle &castle)
{
    (void)addFlux(castle);
    const QString name = freeName(u"app"_s, castle.apps.keys());
    castle.apps.insert(name, App {kFirstImage, {}});
    return {GestureText::tr("Add application %1").arg(name), appPath(name)};
}

/// Its image name is an example; an empty web server runs until the first image is published.
AddedService addBlog(Castle &castle)
{
    (void)addFlux(castle);
    const QString name = freeName(u"blog"_s, castle.apps.keys());
    const QString host = castle.components.traefik ? name + u".example.org"_s : QString();
    castle.apps.insert(
        name, App {.image = u"ghcr.io/you/"_s + name, .host = host, .follow = u"main"_s});
    return {GestureText::tr("Add application %1").arg(name), appPath(name)};
}

AddedService addChart(Castle &castle, const QString &usualName, const HelmChart &chart)
{
    (void)addFlux(castle);
    const QString name = freeName(usualName, castle.charts.keys());
    castle.charts.insert(name, chart);
    return {GestureText::tr("Add chart %1").arg(name), chartPath(name)};
}

/// These charts need no values, and install cluster-wide objects, so a cluster can have each once.
Result<AddedService> addCatalogueChart(Castle &castle, const HelmChart &chart)
{
    if (castle.charts.contains(chart.chart)
        || std::ranges::contains(castle.charts, chart.chart, &HelmChart::chart)) {
        return isThere();
    }
    return addChart(castle, chart.chart, chart);
}

/// A component that needs nothing said.
template <class Component>
Result<AddedService> addPlain(
    Castle &castle, std::optional<Component> &component, Product product, const QString &name)
{
    if (component) {
        return isThere();
    }
    component.emplace();
    lockVersion(castle, product);
    return AddedService {name, u"components."_s + catalogue(product).key};
}

Result<AddedService> addGateway(Castle &castle, const QString &target)
{
    if (!castle.components.traefik) {
        if (auto added = addIngress(castle, target); !added) {
            return added;
        }
    }
    return addPlain(castle,
        castle.components.gatewayApi,
        Product::GatewayApi,
        GestureText::tr("Add Gateway API"));
}

Result<AddedService> addAlerts(Castle &castle)
{
    if (castle.components.alerts) {
        return isThere();
    }
    castle.components.alerts.emplace();
    return AddedService {GestureText::tr("Add alerts"), u"components.alerts"_s};
}

/// With a target that is to be replaced; a rule says so.
Result<AddedService> addBackups(Castle &castle)
{
    if (castle.components.backups) {
        return isThere();
    }
    (void)addLonghorn(castle);
    (void)addFlux(castle);
    castle.components.backups = Backups {u"nfs://nas.example.com:/backups/"_s + castle.name};
    lockVersion(castle, Product::SnapshotController);
    return AddedService {GestureText::tr("Add backups"), u"components.backups"_s};
}

/// First the one of the castle's own files, then the one that Flux reads.
Result<AddedService> addRepository(Castle &castle)
{
    const QString name = GestureText::tr("Add Git repository");
    if (!castle.gitops.infrastructure) {
        castle.gitops.infrastructure
            = InfrastructureRepository {usualRepository(castle, u"infrastructure"_s)};
        return AddedService {name, u"gitops.infrastructure"_s};
    }
    if (!castle.gitops.workloads) {
        addWorkloads(castle);
        return AddedService {name, u"gitops.workloads"_s};
    }
    return failure(ErrorCode::Conflict,
        GestureText::tr(
            "The castle already has an infrastructure repository and a workloads repository"));
}

} // namespace

Result<AddedService> addService(Castle &castle, PaletteKind kind, const QString &target)
{
    switch (kind) {
    case PaletteKind::Longhorn:
        return addLonghorn(castle);
    case PaletteKind::LoadBalancer:
        return addLoadBalancer(castle, target);
    case PaletteKind::Ingress:
        return addIngress(castle, target);
    case PaletteKind::Certificates:
        return addCertificates(castle);
    case PaletteKind::Flux:
        return addFlux(castle);
    case PaletteKind::App:
        return addApp(castle);
    case PaletteKind::Chart:
        // one that runs as it is, to be overwritten
        return addChart(castle,
            u"chart"_s,
            {u"https://stefanprodan.github.io/podinfo"_s, u"6.9.2"_s, u"podinfo"_s});
    case PaletteKind::Blog:
        return addBlog(castle);
    case PaletteKind::CloudNativePg:
        return addCatalogueChart(castle,
            {u"https://cloudnative-pg.github.io/charts"_s, u"0.29.0"_s, u"cloudnative-pg"_s});
    case PaletteKind::Headlamp:
        return addCatalogueChart(
            castle, {u"https://kubernetes-sigs.github.io/headlamp"_s, u"0.43.0"_s, u"headlamp"_s});
    case PaletteKind::Reloader:
        return addCatalogueChart(
            castle, {u"https://stakater.github.io/stakater-charts"_s, u"2.2.16"_s, u"reloader"_s});
    case PaletteKind::Gateway:
        return addGateway(castle, target);
    case PaletteKind::Metrics:
        return addPlain(castle,
            castle.components.metricsServer,
            Product::MetricsServer,
            GestureText::tr("Add metrics-server"));
    case PaletteKind::Monitoring:
        return addPlain(castle,
            castle.components.monitoring,
            Product::Monitoring,
            GestureText::tr("Add monitoring"));
    case PaletteKind::Alerts:
        return addAlerts(castle);
    case PaletteKind::Backups:
        return addBackups(castle);
    default:
        return addRepository(castle);
    }
}

} // namespace castello
