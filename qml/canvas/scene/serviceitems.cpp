// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/scene/serviceitems.h"

#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/generate/storagemachines.h"
#include "model/versions/locks.h"
#include "qml/canvas/scene/automaticlayout.h"
#include "qml/canvas/scene/scenemetrics.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Things that need each other, side by side, and the network that the first one hangs from (may be
/// empty).
struct Chain
{
    QList<CanvasItem> items;
    QString network;
};

CanvasItem service(const QString &path,
    ItemKind kind,
    const QString &icon,
    const QString &title,
    const QStringList &lines)
{
    CanvasItem item;
    item.path = item.key = path;
    item.kind = kind;
    item.icon = icon;
    item.title = title;
    item.lines = lines;
    return item;
}

QString networkOf(const Castle &castle, const IpAddress &address)
{
    for (auto it = castle.networks.cbegin(); it != castle.networks.cend(); ++it) {
        if (it->cidr.contains(address)) {
            return it.key();
        }
    }
    return {};
}

QString firstNetwork(const QList<Machine> &machines)
{
    const auto it = std::ranges::find_if(
        machines, [](const Machine &machine) { return !machine.interfaces.isEmpty(); });
    return it == machines.cend() ? QString() : it->interfaces.first().network;
}

/// Of each group no more machines are worked out than it takes to have one.
QString firstNetwork(Castle castle)
{
    for (Group &group : castle.groups) {
        group.count = std::min(group.count, int(group.overrides.size()) + 1);
    }
    return firstNetwork(machinesOf(castle));
}

/// From the outside to the applications: pool, ingress, certificates.
Chain trafficChain(const Castle &castle)
{
    const Components &components = castle.components;
    Chain chain;
    if (components.metallb) {
        chain.items.append(service(u"components.metallb"_s,
            ItemKind::LoadBalancer,
            u"loadbalancer"_s,
            Text::tr("Load balancer"),
            {components.metallb->pool.toString()}));
        chain.network = networkOf(castle, components.metallb->pool.first());
    }
    if (components.traefik) {
        const auto address = components.traefik->address;
        chain.items.append(service(u"components.traefik"_s,
            ItemKind::Ingress,
            u"ingress"_s,
            Text::tr("Ingress"),
            {address ? Text::tr("Traefik · %1").arg(address->toString()) : u"Traefik"_s}));
        if (chain.network.isEmpty() && address) {
            chain.network = networkOf(castle, *address);
        }
    }
    if (components.gatewayApi) {
        chain.items.append(service(u"components.gatewayApi"_s,
            ItemKind::Gateway,
            u"gateway"_s,
            u"Gateway API"_s,
            {components.gatewayApi->hosts.value(0, versionOf(castle, Product::GatewayApi))}));
    }
    if (components.certManager) {
        const bool isStaging = components.certManager->issuer == AcmeIssuer::Staging;
        chain.items.append(service(u"components.certManager"_s,
            ItemKind::Certificates,
            u"certificate"_s,
            Text::tr("Certificates"),
            {isStaging ? Text::tr("Let’s Encrypt, staging") : Text::tr("Let’s Encrypt")}));
    }
    return chain;
}

Chain storageChain(const Castle &castle)
{
    if (!castle.components.longhorn) {
        return {};
    }
    const QList<Machine> machines = storageMachines(castle);
    const QString replicas
        = Text::tr("%Ln replica(s)", nullptr, castle.components.longhorn->replicas);
    const QString places = Text::tr("%Ln machine(s)", nullptr, int(machines.size()));
    Chain chain {{service(u"components.longhorn"_s,
                     ItemKind::Longhorn,
                     u"storage"_s,
                     u"Longhorn"_s,
                     {replicas, places})},
        firstNetwork(machines)};
    if (const auto &backups = castle.components.backups) {
        chain.items.append(service(u"components.backups"_s,
            ItemKind::Backups,
            u"backups"_s,
            Text::tr("Backups"),
            {(backups->isBucket() ? u"S3 · "_s : u"NFS · "_s)
                + backups->target.section(u'/', 2, 2).section(u'@', 0, 0).section(u':', 0, 0)}));
    }
    return chain;
}

/// `ssh://git@github.com/tazlab/tazlab-k8s` → `tazlab-k8s`.
QString repositoryName(const GitRepository &repository)
{
    QString name = repository.remote.section(u'/', -1, -1, QString::SectionSkipEmpty);
    name.remove(u".git"_s);
    return name.isEmpty() ? Text::tr("Repository") : name;
}

CanvasItem repositoryItem(
    const QString &path, const GitRepository &repository, const QString &purpose)
{
    CanvasItem item = service(path,
        ItemKind::Repository,
        u"repository"_s,
        repositoryName(repository),
        repository.remote.contains(kExampleGitHost)
            ? QStringList {Text::tr("example: fine in the lab")}
            : QStringList {purpose, repository.branch});
    item.kindName = Text::tr("Repository");
    return item;
}

Chain workloadsChain(const Castle &castle)
{
    Chain chain;
    if (!castle.versions.flux.isEmpty() && castle.gitops.workloads) {
        chain.items.append(service(
            u"versions.flux"_s, ItemKind::Flux, u"flux"_s, u"Flux"_s, {castle.versions.flux}));
        chain.network = firstNetwork(castle);
    }
    if (castle.gitops.workloads) {
        chain.items.append(
            repositoryItem(u"gitops.workloads"_s, *castle.gitops.workloads, Text::tr("workloads")));
    }
    return chain;
}

Chain infrastructureChain(const Castle &castle)
{
    if (!castle.gitops.infrastructure) {
        return {};
    }
    return {
        {repositoryItem(
            u"gitops.infrastructure"_s, *castle.gitops.infrastructure, Text::tr("infrastructure"))},
        {}};
}

/// A line that went behind a card of an upper row would seem to be that card's.
bool hasCardBetween(const Scene &scene, const QRectF &below, const QRectF &above)
{
    const QRectF line(below.center().x(), above.bottom(), 1, below.top() - above.bottom());
    return line.isValid() && std::ranges::any_of(scene.items, [&line](const CanvasItem &it) {
        return it.area.size() == kServiceSize && it.area.intersects(line);
    });
}

void connectChain(const Chain &chain, Scene &scene)
{
    const double middle = kServiceSize.width() / 2;
    QString before = chain.network.isEmpty() ? QString() : networkPath(chain.network);
    for (const CanvasItem &item : chain.items) {
        const CanvasItem *to = before.isEmpty() ? nullptr : scene.find(before);
        if (to != nullptr && !hasCardBetween(scene, scene.find(item.key)->area, to->area)) {
            scene.edges.append({item.key, before, middle});
        }
        before = item.key;
    }
}

/// Cards side by side, each with its distance from the row's left end.
using ServiceRow = QList<std::pair<double, CanvasItem>>;

/// A chain goes into the next row as a whole, unless it is longer than any.
QList<ServiceRow> wrapChains(const QList<Chain> &chains, double rowWidth)
{
    const double step = kServiceSize.width() + kLinkGap;
    QList<ServiceRow> rows;
    double x = 0;
    for (const Chain &chain : chains) {
        double needed = double(chain.items.size()) * step - kLinkGap;
        for (const CanvasItem &item : chain.items) {
            if (rows.isEmpty() || x + std::exchange(needed, kServiceSize.width()) > rowWidth) {
                rows.emplace_back();
                needed = kServiceSize.width();
                x = 0;
            }
            rows.last().append({x, item});
            x += step;
        }
        x += kItemGap - kLinkGap;
    }
    return rows;
}

/// A card that stands by itself, and the key of what leads to it.
struct Workload
{
    CanvasItem item;
    QString above;
};

QList<Workload> workloadsOf(const Castle &castle, const Scene &scene)
{
    const QString ingress = u"components.traefik"_s;
    const QString network = networkPath(firstNetwork(castle));
    const QString flux = u"versions.flux"_s;
    const auto wayTo = [&](const QString &host) {
        return !host.isEmpty() && scene.find(ingress) ? ingress : network;
    };
    const auto reach = [](const QString &host) {
        return host.isEmpty() ? Text::tr("no host name: internal") : host;
    };
    QList<Workload> all;
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        all.append({service(appPath(name), ItemKind::App, u"app"_s, name, {reach(app.host)}),
            wayTo(app.host)});
        all.last().item.kindName = Text::tr("Application");
    }
    const Components &has = castle.components;
    if (has.monitoring) {
        all.append({service(u"components.monitoring"_s,
                        ItemKind::Monitoring,
                        u"monitoring"_s,
                        Text::tr("Monitoring"),
                        {reach(has.monitoring->host)}),
            has.monitoring->host.isEmpty() ? flux : wayTo(has.monitoring->host)});
    }
    for (const auto &[name, chart] : castle.charts.asKeyValueRange()) {
        all.append(
            {service(chartPath(name), ItemKind::Chart, u"chart"_s, name, {chart.version}), flux});
        all.last().item.kindName = Text::tr("Chart");
    }
    if (has.metricsServer) {
        all.append({service(u"components.metricsServer"_s,
                        ItemKind::Metrics,
                        u"metrics"_s,
                        Text::tr("Metrics"),
                        {u"metrics-server"_s}),
            flux});
    }
    if (has.alerts) {
        all.append({service(u"components.alerts"_s,
                        ItemKind::Alerts,
                        u"alerts"_s,
                        Text::tr("Alerts"),
                        {Text::tr("when Flux fails")}),
            flux});
    }
    return all;
}

/// In rows of their own below the others.
void addWorkloads(const SceneInput &input, Scene &scene, double top)
{
    const QList<Workload> workloads = workloadsOf(input.castle, scene);
    const QList<QPointF> places
        = flowInRows(QList<QSizeF>(workloads.size(), kServiceSize), input.rowWidth);
    const double width = places.isEmpty()
        ? 0
        : std::ranges::max(places, {}, &QPointF::x).x() + kServiceSize.width();
    const QPointF corner(snappedToGrid(scene.bounds().center().x() - width / 2), top);
    QList<QRectF> taken = takenAreas(input, scene);
    qsizetype place = 0;
    for (auto [item, above] : workloads) {
        item.state = input.live.stateOfService(item.path);
        if (const auto time = input.live.forecastOf(item.path)) {
            item.lines.prepend(Text::tr("up about %n min after Flux",
                nullptr,
                int(std::chrono::ceil<std::chrono::minutes>(*time).count())));
        }
        item.area = placeOf(input, item.key, {corner + places.at(place++), kServiceSize}, taken);
        taken.append(item.area);
        if (scene.find(above)) {
            scene.edges.append({item.key, above, kServiceSize.width() / 2});
        }
        scene.items.append(item);
    }
}

} // namespace

void addServices(const SceneInput &input, Scene &scene)
{
    QList<Chain> chains {trafficChain(input.castle),
        storageChain(input.castle),
        workloadsChain(input.castle),
        infrastructureChain(input.castle)};
    chains.removeIf([](const Chain &chain) { return chain.items.isEmpty(); });
    const QRectF above = scene.bounds();
    double top = above.isNull() ? 0 : roundedUpToGrid(above.bottom() + kItemGap);
    QList<QRectF> taken = takenAreas(input, scene);
    for (const ServiceRow &row : wrapChains(chains, input.rowWidth)) {
        const double left
            = snappedToGrid(above.center().x() - (row.last().first + kServiceSize.width()) / 2);
        for (auto [x, item] : row) {
            item.state = input.live.stateOfService(item.path);
            item.area = placeOf(input, item.key, {{left + x, top}, kServiceSize}, taken);
            taken.append(item.area);
            scene.items.append(item);
        }
        top += roundedUpToGrid(kServiceSize.height()) + kLinkGap;
    }
    for (const Chain &chain : std::as_const(chains)) {
        connectChain(chain, scene);
    }
    addWorkloads(input, scene, top);
}

} // namespace castello
