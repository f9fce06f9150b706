// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/content/serviceitems.h"

#include "model/base/text.h"
#include "model/generate/flux/generateflux.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/versions/locks.h"
#include "model/yaml/yamlpath.h"
#include "qml/diagram/content/machineitems.h"
#include "qml/diagram/layout/metrics.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kVisitorsKey = "outside.visitors"_L1;
constexpr auto kIssuerKey = "outside.letsEncrypt"_L1;
constexpr auto kBalancerKey = "outside.balancer"_L1;
constexpr auto kTraefikPath = "components.traefik"_L1;
constexpr auto kLonghornItem = "components.longhorn"_L1;
constexpr auto kFluxPath = "versions.flux"_L1;

/// `ssh://git@github.com/tazlab/tazlab-k8s.git` → `tazlab-k8s`
QString repositoryName(const GitRepository &repository)
{
    QString name = repository.remote.section(u'/', -1, -1, QString::SectionSkipEmpty);
    name.chop(name.endsWith(u".git") ? 4 : 0);
    return name.isEmpty() ? Text::tr("Repository") : name;
}

/// `192.168.1.240-192.168.1.250` → `192.168.1.240–250`
QString rangeText(const AddressRange &range)
{
    const QString first = range.first().toString();
    const QString last = range.last().toString();
    const bool isShort
        = first.contains(u'.') && first.section(u'.', 0, 2) == last.section(u'.', 0, 2);
    return first == last ? first : first + u'–' + (isShort ? last.section(u'.', -1) : last);
}

QString scheduleText(const Backups &backups)
{
    static const QRegularExpression daily(uR"(\A\d+ \d+ \* \* \*\z)"_s);
    return (daily.match(backups.schedule).hasMatch() ? Text::tr("daily, keep %1")
                                                     : Text::tr("keep %1 backups"))
        .arg(backups.retain);
}

QStringList hostNamesOf(const Castle &castle)
{
    const Components &has = castle.components;
    QStringList names = has.gatewayApi ? has.gatewayApi->hosts : QStringList();
    std::ranges::transform(castle.apps, std::back_inserter(names), &App::host);
    names.append(has.monitoring ? has.monitoring->host : QString());
    names.removeAll(QString());
    return names;
}

class ServiceItems
{
public:
    ServiceItems(const SceneInput &input, const Castle &there, Scene &scene)
        : m_input(input)
        , m_there(there)
        , m_has(there.components)
        , m_scene(scene)
    { }

    void add()
    {
        addTraffic();
        addCertificates();
        addGitOps();
        addStorage();
        addClouds();
        addWorkloads();
        std::ranges::stable_sort(m_scene.items, {}, [](const CanvasItem &it) {
            return std::pair(
                it.cell.row == Cell::kWorkloads ? std::numeric_limits<int>::max() : it.cell.row,
                it.cell.column);
        });
        addArrows();
    }

private:
    using Hue = CanvasLook::Hue;
    using Flow = CanvasLook::Flow;

    struct Arrow
    {
        QString from;
        QString to;
        SceneLine line;
    };

    /// `key` is also the path, if the castle has such an item.
    CanvasItem &card(const QString &key,
        Cell cell,
        Hue hue,
        const QString &icon,
        const QString &title,
        const QString &detail)
    {
        CanvasItem &item = m_scene.items.emplace_back();
        item.key = key;
        if (const auto kind = itemKindAt(key)) {
            item.path = key;
            item.kind = *kind;
            item.state = m_input.live.stateOfService(key);
        }
        item.cell = cell;
        item.hue = hue;
        item.icon = icon;
        item.title = title;
        item.detail = detail;
        return item;
    }

    /// Points down unless the caller changes its ports. It is left out if one of its items is.
    SceneLine &arrow(const QString &from, const QString &to, Flow flow, const QString &label = {})
    {
        return m_arrows
            .emplace_back(Arrow {from, to, {.flow = flow, .hue = hueOf(flow), .label = label}})
            .line;
    }

    SceneLine &arrowUp(const QString &from, const QString &to, Flow flow, const QString &label = {})
    {
        SceneLine &line = arrow(from, to, flow, label);
        std::swap(line.start, line.end);
        return line;
    }

    void addArrows()
    {
        for (Arrow &arrow : m_arrows) {
            arrow.line.from = m_scene.indexOf(arrow.from);
            arrow.line.to = m_scene.indexOf(arrow.to);
            if (arrow.line.from >= 0 && arrow.line.to >= 0) {
                m_scene.items[arrow.line.from].whereabouts.append(
                    Text::tr("connected in the diagram by an arrow to %1")
                        .arg(m_scene.items.at(arrow.line.to).title));
                m_scene.lines.append(arrow.line);
            }
        }
    }

    void addTraffic()
    {
        QString entrance = kTraefikPath;
        if (m_has.metallb) {
            entrance = u"components.metallb"_s;
            card(entrance,
                {TrafficColumn, 1},
                Hue::Sky,
                u"loadbalancer"_s,
                m_there.cluster.cni == Cni::Cilium ? u"Cilium LB"_s : u"MetalLB"_s,
                m_input.unlessHidden(rangeText(m_has.metallb->pool)
                        + (m_has.metallb->ipv6Pool ? u" + IPv6"_s : QString()),
                    Text::tr("Load balancer")));
        } else if (m_has.traefik && !m_has.traefik->isBehindTunnel
            && hasProviderBalancer(m_there)) {
            entrance = kBalancerKey;
            card(entrance,
                {TrafficColumn, 1},
                Hue::Sky,
                u"loadbalancer"_s,
                Text::tr("Load balancer"),
                kindOf(m_there.providers.first()).title);
        }
        int row = 2;
        if (m_has.traefik) {
            const QStringList names = hostNamesOf(m_there);
            const QString count = Text::tr("%n host name(s)", nullptr, int(names.size()));
            card(kVisitorsKey,
                {TrafficColumn, Cell::kOutside},
                Hue::Slate,
                u"globe"_s,
                Text::tr("Visitors"),
                names.size() == 1 ? m_input.unlessHidden(names.first(), count) : count);
            const bool isBehindTunnel = m_has.traefik->isBehindTunnel;
            const QString role
                = isBehindTunnel ? Text::tr("Behind a tunnel") : Text::tr("Ingress controller");
            const auto &address = m_has.traefik->address;
            card(kTraefikPath,
                {TrafficColumn, row++},
                Hue::Sky,
                u"ingress"_s,
                u"Traefik"_s,
                address && !isBehindTunnel ? m_input.unlessHidden(address->toString(), role)
                                           : role);
            entrance = isBehindTunnel ? QString(kTraefikPath) : entrance;
            arrow(kVisitorsKey,
                entrance,
                Flow::Traffic,
                isBehindTunnel          ? Text::tr("tunnel")
                    : m_has.certManager ? u":443"_s
                                        : u":80"_s);
            if (entrance != kTraefikPath) {
                arrow(entrance, kTraefikPath, Flow::Traffic);
            }
        }
        if (m_has.gatewayApi) {
            const QString path = u"components.gatewayApi"_s;
            card(path,
                {TrafficColumn, row++},
                Hue::Sky,
                u"gateway"_s,
                u"Gateway API"_s,
                versionOf(m_there, Product::GatewayApi));
            arrow(kTraefikPath, path, Flow::Traffic, u"HTTPRoutes"_s);
        }
        if (m_has.metricsServer) {
            card(u"components.metricsServer"_s,
                m_has.alerts ? Cell {TrafficColumn, row} : Cell {SpareColumn, 1},
                Hue::Amber,
                u"metrics"_s,
                u"metrics-server"_s,
                Text::tr("CPU and memory usage"));
        }
    }

    void addCertificates()
    {
        if (!m_has.certManager) {
            return;
        }
        const QString path = u"components.certManager"_s;
        const QString challenge
            = m_has.certManager->challenge == AcmeChallenge::Http ? u"HTTP-01"_s : u"DNS-01"_s;
        card(kIssuerKey,
            {CertificateColumn, Cell::kOutside},
            Hue::Slate,
            u"lock"_s,
            u"Let’s Encrypt"_s,
            m_has.certManager->issuer == AcmeIssuer::Staging ? challenge + u", staging"_s
                                                             : challenge);
        card(path,
            {CertificateColumn, 1},
            Hue::Sky,
            u"certificate"_s,
            u"cert-manager"_s,
            Text::tr("TLS certificates"));
        const auto quiet = [](SceneLine &line) -> SceneLine & {
            line.hue = Hue::Slate;
            line.isDashed = true;
            return line;
        };
        quiet(arrowUp(path, kIssuerKey, Flow::Traffic, u"ACME"_s));
        quiet(arrow(path, kTraefikPath, Flow::Traffic, u"TLS"_s)).end.offset = kSmallestCard - 24;
    }

    void addRepository(
        const QString &path, int column, const GitRepository &repository, const QString &purpose)
    {
        CanvasItem &item = card(path,
            {column, Cell::kOutside},
            Hue::Slate,
            u"repository"_s,
            m_input.unlessHidden(repositoryName(repository), u"Git"_s),
            purpose + u" · "_s + repository.branch);
        item.kindName = Text::tr("Repository");
        item.lines = {repository.remote};
    }

    void addGitOps()
    {
        if (const auto &repository = m_there.gitops.infrastructure) {
            addRepository(
                u"gitops.infrastructure"_s, SpareColumn, *repository, Text::tr("infrastructure"));
        }
        if (const auto &repository = m_there.gitops.workloads) {
            addRepository(u"gitops.workloads"_s, GitOpsColumn, *repository, Text::tr("workloads"));
        }
        if (hasFlux(m_there)) {
            card(kFluxPath,
                {GitOpsColumn, 1},
                Hue::Violet,
                u"flux"_s,
                u"Flux"_s,
                m_there.versions.flux);
            arrow(u"gitops.workloads"_s, kFluxPath, Flow::GitOps, Text::tr("every minute"));
        }
        if (m_has.alerts) {
            const QString path = u"components.alerts"_s;
            card(path,
                {SpareColumn, 1},
                Hue::Amber,
                u"alerts"_s,
                Text::tr("Alerts"),
                Text::tr("when Flux fails"));
            SceneLine &line = arrow(kFluxPath, path, Flow::GitOps);
            line.start = {Qt::LeftEdge};
            line.end = {Qt::RightEdge};
        }
    }

    void addStorage()
    {
        if (m_has.longhorn) {
            card(kLonghornItem,
                {StorageColumn, 1},
                Hue::Teal,
                u"storage"_s,
                u"Longhorn"_s,
                Text::tr("%Ln replica(s)", nullptr, m_has.longhorn->replicas));
        }
        if (const auto &backups = m_has.backups) {
            const QString path = u"components.backups"_s;
            const QString kind = backups->isBucket() ? u"S3"_s : u"NFS"_s;
            const QString name
                = backups->target.section(u'/', 2, 2).section(u'@', 0, 0).section(u':', 0, 0);
            card(path,
                {StorageColumn, Cell::kOutside},
                Hue::Slate,
                u"backups"_s,
                Text::tr("Backups"),
                m_input.unlessHidden(kind + u" · "_s + name, kind));
            arrowUp(kLonghornItem, path, Flow::Storage, scheduleText(*backups));
        }
    }

    /// The clouds that are not the target.
    void addClouds()
    {
        int column = CloudColumn;
        for (const QString &cloud : m_there.replica ? QStringList() : cloudsOf(m_input.castle)) {
            const ProviderKind &kind = kindOf(*m_input.castle.providers.constFind(cloud));
            CanvasItem &item = card(providerPath(cloud),
                {column++, Cell::kOutside},
                Hue::Orange,
                u"cloud"_s,
                kind.title,
                kind.porting->topology(castleAt(m_input.castle, cloud)).region);
            item.kindName = Text::tr("Provider");
            item.state = ItemState::Drawn;
            item.lines
                = {Text::tr("Choose “%1” as the target to see the cloud deployment").arg(cloud)};
        }
    }

    CanvasItem &workload(const QString &path,
        const QString &icon,
        const QString &title,
        const QString &detail,
        bool hasVolumes)
    {
        SceneLine &line = arrow(kFluxPath, path, Flow::GitOps);
        line.end = {Qt::RightEdge, hasVolumes ? std::optional(kFirstPort) : std::nullopt};
        CanvasItem &item = card(path, {0, Cell::kWorkloads}, Hue::Pink, icon, title, detail);
        if (const auto time = m_input.live.forecastOf(path)) {
            item.lines.append(Text::tr("ready about %n min after Flux is installed",
                nullptr,
                int(std::chrono::ceil<std::chrono::minutes>(*time).count())));
        }
        return item;
    }

    void addRoute(CanvasItem &item, const QString &host)
    {
        item.lines.append(host.isEmpty() ? Text::tr("no host name: internal") : host);
        if (!host.isEmpty()) {
            SceneLine &line
                = arrow(kTraefikPath, item.path, Flow::Traffic, m_input.unlessHidden(host));
            line.path = childYamlPath(item.path, u"host"_s);
            line.start = {Qt::RightEdge};
            line.end = {Qt::LeftEdge, kCardHeight / 2};
        }
    }

    SceneLine &addVolume(CanvasItem &item, Mebibytes size, const QString &label)
    {
        item.badges.append({sizeText(size), Hue::Teal});
        SceneLine &line = arrow(item.path, kLonghornItem, Flow::Storage, label);
        line.start = {Qt::RightEdge, kFirstPort + double(item.badges.size()) * kPortPitch};
        line.end = {Qt::BottomEdge};
        return line;
    }

    void addWorkloads()
    {
        for (const auto &[name, app] : m_there.apps.asKeyValueRange()) {
            const bool isSite = !app.follow.isEmpty();
            CanvasItem &item = workload(appPath(name),
                isSite ? u"page"_s : u"app"_s,
                name,
                (isSite ? Text::tr("Follows %1").arg(app.follow) : Text::tr("Container")) + u" · "_s
                    + Text::tr("%n pod(s)", nullptr, app.replicas),
                !app.volumes.isEmpty());
            item.kindName = Text::tr("Application");
            if (const QString caption = m_input.live.snapshot().captions.value(item.path);
                !caption.isEmpty()) {
                item.lines.prepend(std::exchange(item.detail, caption));
            }
            addRoute(item, app.host);
            for (const auto &[claim, volume] : app.volumes.asKeyValueRange()) {
                addVolume(item, volume.size, volume.mountPath).path
                    = childYamlPath(item.path + u".volumes"_s, claim);
            }
        }
        if (const auto &monitoring = m_has.monitoring) {
            CanvasItem &item = workload(u"components.monitoring"_s,
                u"monitoring"_s,
                Text::tr("Monitoring"),
                u"Prometheus, Grafana"_s,
                m_has.longhorn.has_value());
            item.hue = Hue::Amber;
            addRoute(item, monitoring->host);
            if (m_has.longhorn) {
                addVolume(item,
                    monitoring->storage,
                    Text::tr("%n day(s) of metrics", nullptr, monitoring->retentionDays));
            }
        }
        for (const auto &[name, chart] : m_there.charts.asKeyValueRange()) {
            workload(chartPath(name),
                u"chart"_s,
                name,
                Text::tr("Helm chart %1").arg(chart.version),
                false)
                .kindName
                = Text::tr("Chart");
        }
    }

    const SceneInput &m_input;
    const Castle &m_there;
    const Components &m_has;
    Scene &m_scene;
    QList<Arrow> m_arrows;
};

} // namespace

void addServices(const SceneInput &input, const Castle &there, Scene &scene)
{
    ServiceItems(input, there, scene).add();
}

} // namespace castello
