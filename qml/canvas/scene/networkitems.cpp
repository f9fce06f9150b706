// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/scene/networkitems.h"

#include "model/base/text.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "qml/canvas/scene/automaticlayout.h"
#include "qml/canvas/scene/scenemetrics.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr double kParallelLines = 12; // between the lines of one column to several networks

/// The network stands beside it: of an IPv4 address in it the last part says enough.
QString shortAddress(const IpAddress &address, const Cidr &network)
{
    const QString text = address.toString();
    const bool isShort = address.family() == IpAddress::Family::Ipv4 && network.contains(address);
    return isShort ? u'.' + text.section(u'.', -1) : text;
}

/// Its gateway, and what the providers call it.
QString networkLine(const Castle &castle, const QString &key, const Network &network)
{
    QStringList parts;
    if (network.gateway) {
        parts.append(Text::tr("gateway %1").arg(shortAddress(*network.gateway, network.cidr)));
    }
    QMap<QString, QStringList> names; // by what such a name is
    for (const ProviderSettings &provider : castle.providers) {
        if (const QString name = networkAt(provider, key); !name.isEmpty()) {
            names[kindOf(provider).words().network].append(name);
        }
    }
    for (auto [phrase, list] : names.asKeyValueRange()) {
        list.removeDuplicates();
        parts.append(phrase.arg(list.join(u", ")));
    }
    return parts.join(u" · ");
}

CanvasItem networkItem(const Castle &castle, const QString &key, const Network &network)
{
    CanvasItem item;
    item.path = item.key = networkPath(key);
    item.kind = ItemKind::Network;
    item.shape = CanvasLook::Shape::Network;
    item.icon = u"network"_s;
    item.kindName = Text::tr("Network");
    item.title = key;
    item.lines = {network.cidr.toString(), networkLine(castle, key, network)};
    return item;
}

/// The network that holds the endpoint's address, else the first one.
QString endpointNetwork(const Castle &castle)
{
    const Endpoint &endpoint = castle.cluster.endpoint;
    const auto address = endpoint.vip ? endpoint.vip : endpoint.address;
    for (auto it = castle.networks.cbegin(); it != castle.networks.cend(); ++it) {
        if (address && it->cidr.contains(*address)) {
            return it.key();
        }
    }
    return castle.networks.isEmpty() ? QString() : castle.networks.firstKey();
}

void addEndpoint(const SceneInput &input, const Castle &castle, Scene &scene)
{
    const QString text
        = castle.replica ? Text::tr("API by load balancer") : endpointText(castle.cluster.endpoint);
    const CanvasItem *bus = scene.find(networkPath(endpointNetwork(castle)));
    if (text.isEmpty() || bus == nullptr) {
        return;
    }
    CanvasItem item;
    item.path = item.key = u"cluster.endpoint"_s;
    item.kind = ItemKind::Endpoint;
    item.shape = CanvasLook::Shape::Endpoint;
    item.icon = u"endpoint"_s;
    item.kindName = Text::tr("Endpoint");
    item.title = text;
    item.state = input.live.troubleOf(item.path).value_or(ItemState::Drawn);
    item.container = bus->key;
    const double inset = (kBusHeight - kEndpointSize.height()) / 2;
    item.area
        = {QPointF(bus->area.right() - kEndpointSize.width() - 2 * inset, bus->area.top() + inset),
            kEndpointSize};
    scene.items.append(item);
}

/// One line for each column of a host in which a machine has a card in the network. In a cloud's
/// network all have.
void addLines(
    const HostDrawing &host, const QString &network, bool isOfCloud, int place, Scene &scene)
{
    struct Column
    {
        bool isUsed = false;
        bool isPlanned = true;
    };
    const int columns = host.columns();
    QList<Column> used(columns);
    for (const GroupDrawing &group : host.groups) {
        for (qsizetype i = 0; i < group.machines.size(); ++i) {
            const MachineDrawing &drawing = group.machines.at(i);
            if (isOfCloud
                || std::ranges::contains(
                    drawing.machine.interfaces, network, &MachineInterface::network)) {
                Column &column = used[i % columns];
                column.isUsed = true;
                column.isPlanned = column.isPlanned && drawing.state == ItemState::Planned;
            }
        }
    }
    for (int i = 0; i < columns; ++i) {
        if (used.at(i).isUsed) {
            const double middle = kHostPadding + kCardSize.width() / 2
                + i * (kCardSize.width() + kCardGap) + place * kParallelLines;
            const auto tone
                = used.at(i).isPlanned ? CanvasLook::Tone::Ok : CanvasLook::Tone::Accent;
            scene.edges.append(
                {host.key(), networkPath(network), middle, tone, used.at(i).isPlanned});
        }
    }
}

} // namespace

QString endpointText(const Endpoint &endpoint)
{
    if (endpoint.vip) {
        return Text::tr("VIP %1", "shared address of the API").arg(endpoint.vip->toString());
    }
    return endpoint.host().isEmpty() ? QString() : Text::tr("API %1").arg(endpoint.host());
}

void addNetworks(const SceneInput &input, const QList<HostDrawing> &hosts, Scene &scene)
{
    const Castle there = castleAt(input.castle, input.live.cloud());
    const QRectF above = scene.bounds();
    const double width = std::max(kBusWidth, above.width());
    QList<QRectF> taken = takenAreas(input, scene);
    double y = above.isNull() ? 0 : roundedUpToGrid(above.bottom() + kItemGap);
    int place = 0;
    for (auto it = input.castle.networks.cbegin(); it != input.castle.networks.cend(); ++it) {
        CanvasItem item = networkItem(there, it.key(), *it);
        item.area = placeOf(input, item.key, {above.left(), y, width, kBusHeight}, taken);
        y = std::max(y, roundedUpToGrid(item.area.bottom() + kItemGap / 2));
        taken.append(item.area);
        scene.items.append(std::move(item));
        for (const HostDrawing &host : hosts) {
            addLines(
                host, it.key(), there.replica && there.networks.contains(it.key()), place, scene);
        }
        ++place;
    }
    addEndpoint(input, there, scene);
}

} // namespace castello
