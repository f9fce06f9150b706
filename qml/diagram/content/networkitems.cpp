// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/content/networkitems.h"

#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/generate/storagemachines.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlpath.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

CanvasItem networkItem(const SceneInput &input, const Castle &castle, const QString &key)
{
    const Network network = castle.networks.value(key);
    CanvasItem item;
    item.path = item.key = networkPath(key);
    item.kind = ItemKind::Network;
    item.shape = CanvasLook::Shape::Network;
    item.icon = u"network"_s;
    item.kindName = Text::tr("Network");
    item.title = key;
    QStringList parts {network.vlan ? u"VLAN %1"_s.arg(*network.vlan) : QString(),
        input.unlessHidden(network.cidr.toString())};
    if (castle.components.longhorn && castle.components.longhorn->network == key) {
        parts.append(u"Longhorn"_s);
    }
    parts.removeAll(QString());
    item.detail = parts.join(u" · ");
    if (network.gateway) {
        item.lines.append(Text::tr("gateway %1").arg(network.gateway->toString()));
    }
    if (!castle.cluster.proxy.isEmpty()) {
        item.lines.append(Text::tr("proxy %1").arg(castle.cluster.proxy));
    }
    for (const ProviderSettings &provider : castle.providers) {
        if (const QString name = networkAt(provider, key); !name.isEmpty()) {
            item.lines.append(kindOf(provider).words().network.arg(name));
        }
    }
    return item;
}

CanvasItem endpointItem(const SceneInput &input, CanvasLook::Shape shape, const QString &title)
{
    CanvasItem item;
    item.path = item.key = u"cluster.endpoint"_s;
    item.kind = ItemKind::Endpoint;
    item.shape = shape;
    item.icon = u"endpoint"_s;
    item.kindName = Text::tr("Endpoint");
    item.title = title.trimmed();
    item.state = input.live.troubleOf(item.path).value_or(ItemState::Drawn);
    return item;
}

/// On the network that has its address, else on the first one.
void addEndpoint(
    const SceneInput &input, const Castle &castle, const QStringList &networks, Scene &scene)
{
    const Endpoint &endpoint = castle.cluster.endpoint;
    if (endpoint.host().isEmpty() || networks.isEmpty()) {
        return;
    }
    const auto address = endpoint.vip ? endpoint.vip : endpoint.address;
    const auto holder = std::ranges::find_if(networks, [&](const QString &key) {
        return address && castle.networks[key].cidr.contains(*address);
    });
    CanvasItem item = endpointItem(input,
        CanvasLook::Shape::Endpoint,
        (endpoint.vip ? u"API VIP "_s : u"API "_s) + input.unlessHidden(endpoint.host()));
    item.container = networkPath(holder == networks.cend() ? networks.first() : *holder);
    item.hue = scene.find(item.container)->hue;
    scene.items.append(item);
}

void addCloudNetwork(
    const SceneInput &input, const Castle &there, const QList<DrawnMachine> &machines, Scene &scene)
{
    using namespace CanvasLook;
    const CloudTopology topology = kindOf(there.providers.first()).porting->topology(there);
    CanvasItem region;
    region.path = region.key = providerPath(there.providers.firstKey());
    region.kind = ItemKind::Provider;
    region.shape = Shape::Area;
    region.hue = Hue::Orange;
    region.icon = u"cloud"_s;
    region.kindName = Text::tr("Provider");
    region.title = topology.region;
    scene.items.append(region);
    if (!there.networks.isEmpty()) {
        CanvasItem network = networkItem(input, there, there.networks.firstKey());
        network.shape = Shape::Area;
        network.hue = Hue::Blue;
        network.title = topology.network;
        scene.items.append(network);
    }

    CanvasItem balancer = endpointItem(input, Shape::Balancer, topology.balancer);
    balancer.hue = Hue::Sky;
    balancer.icon = u"loadbalancer"_s;
    balancer.detail = topology.isApiPublic ? Text::tr("API open to the internet")
                                           : Text::tr("API limited to your networks");
    balancer.badges = {{u"API :6443"_s, Hue::Blue}};
    if (there.components.traefik) {
        balancer.badges.append({u"HTTP :80, HTTPS :443"_s, Hue::Sky});
    }
    const qsizetype to = scene.items.size();
    scene.items.append(balancer);
    for (const DrawnMachine &drawn : machines) {
        if (drawn.machine.role == MachineRole::ControlPlane) {
            scene.lines.append({.from = drawn.item,
                .to = to,
                .flow = Flow::Networks,
                .hue = Hue::Blue,
                .lane = 0});
        }
        if (there.components.traefik && runsWorkloads(there, drawn.machine.role)) {
            scene.lines.append(
                {.from = drawn.item, .to = to, .flow = Flow::Traffic, .hue = Hue::Sky, .lane = 1});
        }
    }
}

} // namespace

void addNetworks(
    const SceneInput &input, const Castle &there, const QList<DrawnMachine> &machines, Scene &scene)
{
    using enum CanvasLook::Hue;
    if (there.replica) {
        addCloudNetwork(input, there, machines, scene);
        return;
    }
    static constexpr std::array kHues {Blue, Teal, Amber, Pink, Slate};
    QStringList networks = there.networks.keys();
    std::ranges::stable_partition(
        networks, [main = mainNetwork(there)](const QString &it) { return it == main; });
    for (int lane = 0; lane < networks.size(); ++lane) {
        const QString &network = networks.at(lane);
        CanvasItem item = networkItem(input, there, network);
        item.hue = kHues.at(std::size_t(lane) % kHues.size());
        SceneLine line {.to = scene.items.size(),
            .flow = CanvasLook::Flow::Networks,
            .hue = item.hue,
            .lane = lane};
        scene.items.append(item);
        QString group;
        for (const DrawnMachine &drawn : machines) {
            if (!std::ranges::contains(
                    drawn.machine.interfaces, network, &MachineInterface::network)) {
                continue;
            }
            if (std::exchange(group, drawn.machine.groupKey) != drawn.machine.groupKey) {
                line.path = childYamlPath(groupPath(group) + u".addresses"_s, network);
            }
            line.from = drawn.item;
            scene.lines.append(line);
        }
    }
    addEndpoint(input, there, networks, scene);
}

} // namespace castello
