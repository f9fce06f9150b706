// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/outline/outlinetree.h"

#include "model/base/text.h"
#include "model/providers/providerkind.h"

#include <QHash>

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

OutlineItem item(ItemKind kind, const QString &path, const QString &label, const QString &detail)
{
    OutlineItem made;
    made.kind = kind;
    made.path = path;
    made.label = label;
    made.detail = detail;
    return made;
}

// --- Groups --------------------------------------------------------------------------------------

/// Where it runs, or will run.
HostRef actualHost(const Machine &machine, const LiveState &live)
{
    const ObservedVm *vm = live.vmOf(machine.id);
    return vm != nullptr ? vm->host : machine.host;
}

/// The machines of a group, and their hosts.
struct GroupMembers
{
    QList<OutlineItem> items;
    QList<HostRef> hosts;
};

QHash<QString, GroupMembers> machineItems(const Castle &castle, const LiveState &live)
{
    QHash<QString, GroupMembers> byGroup;
    for (const Machine &machine : machinesOf(castle)) {
        const QString address
            = machine.interfaces.isEmpty() ? QString() : machine.address().toString();
        OutlineItem made = item(ItemKind::Machine, machinePath(machine), machine.name, address);
        made.role = machine.role;
        made.state = live.stateOf(machine.id);
        byGroup[machine.groupKey].items.append(made);
        byGroup[machine.groupKey].hosts.append(actualHost(machine, live));
    }
    for (GroupMembers &members : byGroup) {
        const bool isSpread = members.hosts.count(members.hosts.first()) < members.hosts.size();
        for (qsizetype i = 0; isSpread && i < members.items.size(); ++i) {
            members.items[i].detail = Text::tr("on %1").arg(members.hosts.at(i).host);
        }
    }
    return byGroup;
}

OutlineItem groupItem(const Group &group, const QList<OutlineItem> &machines)
{
    const qsizetype count = machines.isEmpty() ? group.count : machines.size();
    OutlineItem made = item(ItemKind::Group,
        groupPath(group.key),
        Text::tr("%1 ×%2", "a group and how many machines it has").arg(group.key).arg(count),
        {});
    made.role = group.role;
    QSet<ItemState> states;
    for (const OutlineItem &machine : machines) {
        states.insert(machine.state.value_or(ItemState::Drawn));
    }
    made.state = mostNotable(states);
    made.children = machines;
    return made;
}

/// The path of the item that the group stands below.
QString homeOf(const Castle &castle, const QList<HostRef> &hosts)
{
    if (hosts.isEmpty() || !castle.providers.contains(hosts.first().provider)) {
        return {};
    }
    const HostRef &first = hosts.first();
    if (std::ranges::all_of(hosts, [&](const HostRef &host) { return host == first; })) {
        return hostPath(first);
    }
    const bool isOneProvider = std::ranges::all_of(
        hosts, [&](const HostRef &host) { return host.provider == first.provider; });
    return isOneProvider ? providerPath(first.provider) : QString();
}

// --- Providers and hosts -------------------------------------------------------------------------

using ItemsByHome = QHash<QString, QList<OutlineItem>>;

/// `there`: the castle at the place that is looked at, which may be a cloud.
QList<OutlineItem> providerItems(const Castle &castle,
    const Castle &there,
    const ItemsByHome &groups,
    const QHash<QString, int> &counts)
{
    QList<OutlineItem> items;
    QList<HostRef> hosts = castle.hosts();
    for (const HostRef &host : there.hosts()) {
        if (!hosts.contains(host)) {
            hosts.append(host);
        }
    }
    for (const QString &provider : castle.providers.keys()) {
        OutlineItem made = item(ItemKind::Provider,
            providerPath(provider),
            provider,
            kindOf(castle.providers.value(provider)).title);
        for (const HostRef &host : hosts) {
            if (host.provider == provider) {
                const QString path = hostPath(host);
                made.children.append(item(ItemKind::Host,
                    path,
                    host.host,
                    Text::tr("%Ln machine(s)", nullptr, counts.value(path))));
                made.children.last().children = groups.value(path);
            }
        }
        made.children += groups.value(made.path);
        items.append(made);
    }
    return items;
}

// --- Networks, components, repositories ----------------------------------------------------------

std::optional<OutlineItem> endpointItem(const Castle &castle)
{
    const Endpoint &endpoint = castle.cluster.endpoint;
    const QString path = u"cluster.endpoint"_s;
    if (endpoint.vip) {
        return item(ItemKind::Endpoint,
            path,
            Text::tr("VIP", "shared address of the control planes"),
            endpoint.vip->toString());
    }
    if (endpoint.host().isEmpty()) {
        return {};
    }
    return item(ItemKind::Endpoint, path, Text::tr("Endpoint"), endpoint.host());
}

QList<OutlineItem> networkItems(const Castle &castle, const Castle &there)
{
    QList<OutlineItem> items;
    std::optional<OutlineItem> endpoint = there.replica ? std::nullopt : endpointItem(castle);
    const std::optional<IpAddress> &vip = castle.cluster.endpoint.vip;
    for (auto it = castle.networks.cbegin(); it != castle.networks.cend(); ++it) {
        items.append(item(ItemKind::Network, networkPath(it.key()), it.key(), it->cidr.toString()));
        if (endpoint && vip && it->cidr.contains(*vip)) {
            items.last().children.append(*endpoint);
            endpoint.reset();
        }
    }
    if (endpoint) {
        items.append(*endpoint);
    }
    return items;
}

QList<OutlineItem> componentItems(const Components &components)
{
    QList<OutlineItem> items;
    if (components.longhorn) {
        items.append(item(ItemKind::Longhorn,
            u"components.longhorn"_s,
            u"Longhorn"_s,
            Text::tr("%n replica(s)", nullptr, components.longhorn->replicas)));
    }
    if (components.metallb) {
        const AddressRange &pool = components.metallb->pool;
        items.append(item(ItemKind::LoadBalancer,
            u"components.metallb"_s,
            Text::tr("Load balancer"),
            u"%1–%2"_s.arg(pool.first().toString(), pool.last().toString())));
    }
    if (components.traefik) {
        const auto &address = components.traefik->address;
        items.append(item(ItemKind::Ingress,
            u"components.traefik"_s,
            u"Traefik"_s,
            address ? address->toString() : QString()));
    }
    if (components.certManager) {
        items.append(item(ItemKind::Certificates,
            u"components.certManager"_s,
            u"cert-manager"_s,
            components.certManager->issuer == AcmeIssuer::Production
                ? Text::tr("production issuer", "issuer of certificates")
                : Text::tr("staging issuer", "issuer of certificates")));
    }
    if (components.gatewayApi) {
        items.append(item(ItemKind::Gateway,
            u"components.gatewayApi"_s,
            u"Gateway API"_s,
            components.gatewayApi->hosts.join(u", ")));
    }
    if (components.metricsServer) {
        items.append(
            item(ItemKind::Metrics, u"components.metricsServer"_s, u"metrics-server"_s, {}));
    }
    if (components.monitoring) {
        items.append(item(ItemKind::Monitoring,
            u"components.monitoring"_s,
            Text::tr("Monitoring"),
            components.monitoring->host));
    }
    if (components.backups) {
        items.append(item(ItemKind::Backups,
            u"components.backups"_s,
            Text::tr("Backups"),
            components.backups->target));
    }
    if (components.alerts) {
        items.append(item(ItemKind::Alerts, u"components.alerts"_s, Text::tr("Alerts"), {}));
    }
    return items;
}

QList<OutlineItem> appItems(const Castle &castle)
{
    QList<OutlineItem> items;
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        items.append(item(ItemKind::App, appPath(name), name, app.host));
    }
    for (const auto &[name, chart] : castle.charts.asKeyValueRange()) {
        items.append(item(ItemKind::Chart, chartPath(name), name, chart.version));
    }
    return items;
}

QList<OutlineItem> gitOpsItems(const Castle &castle)
{
    QList<OutlineItem> items;
    if (!castle.versions.flux.isEmpty()) {
        items.append(item(ItemKind::Flux, u"versions.flux"_s, u"Flux"_s, castle.versions.flux));
    }
    const auto add = [&](const QString &key, const std::optional<GitRepository> &repository) {
        if (repository) {
            items.append(item(ItemKind::Repository,
                u"gitops."_s + key,
                repository->remote.section(u'/', -1),
                key));
        }
    };
    add(u"infrastructure"_s, castle.gitops.infrastructure);
    add(u"workloads"_s, castle.gitops.workloads);
    return items;
}

/// Of those that Flux tells something about.
QList<OutlineItem> withStates(QList<OutlineItem> services, const LiveState &live)
{
    for (OutlineItem &service : services) {
        const ItemState state = live.stateOfService(service.path);
        if (state != ItemState::Drawn) {
            service.state = state;
        }
    }
    return services;
}

// --- Problems ------------------------------------------------------------------------------------

void indexPaths(OutlineItem &tree, QHash<QString, OutlineItem *> &index)
{
    index.insert(tree.path, &tree);
    for (OutlineItem &child : tree.children) {
        indexPaths(child, index);
    }
}

/// Marks the item that each diagnostic is about, or the nearest that there is.
void markProblems(OutlineItem &tree, const QList<Diagnostic> &diagnostics)
{
    QHash<QString, OutlineItem *> index;
    indexPaths(tree, index);
    for (const Diagnostic &diagnostic : diagnostics) {
        QString path = itemOf(diagnostic.subject);
        while (!index.contains(path)) {
            path = itemOf(path.section(u'.', 0, -2));
        }
        OutlineItem &marked = *index.value(path);
        marked.severity = std::min(marked.severity.value_or(Severity::Hint), diagnostic.severity);
        marked.problems += (marked.problems.isEmpty() ? u""_s : u"\n"_s) + diagnostic.summary;
    }
}

/// What an item is and what it is called: the eye knows it by its icon.
QString spokenLabel(const OutlineItem &item)
{
    const bool leads = item.role == MachineRole::ControlPlane;
    switch (item.kind) {
    case ItemKind::Castle:
        return Text::tr("Castle %1").arg(item.label);
    case ItemKind::Provider:
        return Text::tr("Provider %1").arg(item.label);
    case ItemKind::Host:
        return Text::tr("Host %1").arg(item.label);
    case ItemKind::Group:
        return Text::tr("Group %1").arg(item.label);
    case ItemKind::Machine:
        return leads ? Text::tr("Control plane %1").arg(item.label)
                     : Text::tr("Worker %1").arg(item.label);
    case ItemKind::Network:
        return Text::tr("Network %1").arg(item.label);
    case ItemKind::Repository:
        return Text::tr("Repository %1").arg(item.label);
    case ItemKind::App:
        return Text::tr("Application %1").arg(item.label);
    case ItemKind::Chart:
        return Text::tr("Chart %1").arg(item.label);
    default:
        return item.label; // says what it is
    }
}

} // namespace

std::optional<ItemState> mostNotable(const QSet<ItemState> &states)
{
    static constexpr std::array kByWeight {
        ItemState::Failed,
        ItemState::Degraded,
        ItemState::Unknown,
        ItemState::Suspended,
        ItemState::Rebooting,
        ItemState::Working,
        ItemState::Waiting,
        ItemState::Leaving,
        ItemState::Changing,
        ItemState::Planned,
        ItemState::Drifted,
        ItemState::Stopped,
        ItemState::Gone,
        ItemState::Starting,
        ItemState::Running,
    };
    for (const ItemState state : kByWeight) {
        if (states.contains(state)) {
            return state;
        }
    }
    return {};
}

QString OutlineItem::spokenText() const
{
    QStringList parts {spokenLabel(*this)};
    if (state) {
        parts.append(toText(*state));
    }
    if (!detail.isEmpty()) {
        parts.append(detail);
    }
    if (severity) {
        parts.append(*severity == Severity::Error ? Text::tr("has errors")
                : *severity == Severity::Warning  ? Text::tr("has warnings")
                                                  : Text::tr("has hints"));
    }
    return parts.join(u", "_s);
}

OutlineItem outlineOf(
    const Castle &castle, const QList<Diagnostic> &diagnostics, const LiveState &live)
{
    const Castle there = live.lookedAt(castle);
    const auto machines = machineItems(there, live);
    ItemsByHome groups;
    QHash<QString, int> counts; // of machines, by host
    for (const Group &group : there.groups) {
        const GroupMembers members = machines.value(group.key);
        groups[homeOf(castle, members.hosts.isEmpty() ? group.hosts : members.hosts)].append(
            groupItem(group, members.items));
        for (const HostRef &host : members.hosts) {
            ++counts[hostPath(host)];
        }
    }
    OutlineItem tree = item(ItemKind::Castle, {}, castle.name, {});
    tree.children = providerItems(castle, there, groups, counts) + groups.value({})
        + networkItems(castle, there)
        + withStates(
            componentItems(castle.components) + appItems(castle) + gitOpsItems(castle), live);
    markProblems(tree, diagnostics);
    return tree;
}

} // namespace castello
