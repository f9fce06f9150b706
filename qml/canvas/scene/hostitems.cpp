// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/scene/hostitems.h"

#include "model/base/text.h"
#include "model/providers/providerkind.h"
#include "qml/canvas/scene/hostcapacity.h"
#include "qml/canvas/scene/scenemetrics.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

CanvasItem hostItem(const SceneInput &input, const HostDrawing &drawing, const QPointF &place)
{
    CanvasItem item;
    item.key = drawing.key();
    item.shape = CanvasLook::Shape::Host;
    item.area = {place, drawing.size()};
    if (!drawing.host) {
        item.icon = u"unplaced"_s;
        item.title = Text::tr("Not placed");
        item.lines = {Text::tr("Drag these onto a host")};
        return item;
    }
    item.path = item.key;
    item.kind = ItemKind::Host;
    const ProviderKind &kind = kindAt(input.castle, *drawing.host);
    item.icon = kind.porting ? u"cloud"_s : u"host"_s;
    item.kindName = Text::tr("Host");
    item.title = kind.hostTitle
        ? kind.hostTitle(input.castle.providers.value(drawing.host->provider), drawing.host->host)
        : drawing.host->host;
    item.badges = {kind.words().host};
    if (drawing.groups.isEmpty()) {
        item.lines = {kind.porting
                ? Text::tr("To rehearse a replica, choose “Lab as %1”").arg(drawing.host->provider)
                : input.live.cloud().isEmpty()
                ? Text::tr("Drop control planes or workers here")
                : Text::tr("The replica at %1 is shown").arg(input.live.cloud())};
    }
    const auto &world = input.live.world();
    if (world && world->world.hosts.contains(*drawing.host)) {
        const bool isOnline = world->world.hosts.value(*drawing.host).isOnline;
        item.state = isOnline ? ItemState::Running : ItemState::Stopped;
    }
    item.state = input.live.troubleOf(item.path).value_or(item.state);
    item.capacity = capacityOf(input, drawing);
    return item;
}

bool leads(const GroupDrawing &drawing)
{
    return drawing.group && drawing.group->role == MachineRole::ControlPlane;
}

QString iconOf(const GroupDrawing &drawing)
{
    return leads(drawing) ? u"controlplane"_s : u"worker"_s;
}

QString whereaboutsIn(const HostDrawing &host)
{
    return host.host ? Text::tr("on host %1").arg(host.host->host) : Text::tr("on no host");
}

QString connectionsOf(const Machine &machine)
{
    QStringList networks;
    for (const MachineInterface &interface : machine.interfaces) {
        networks.append(interface.network);
    }
    return networks.isEmpty() ? QString() : Text::tr("connected to %1").arg(networks.join(u", "_s));
}

CanvasItem groupHeader(const HostDrawing &host, const GroupDrawing &drawing)
{
    CanvasItem item;
    item.path = groupPath(drawing.key);
    item.key = drawing.isMain ? item.path : item.path + u'@' + host.key();
    item.kind = ItemKind::Group;
    item.shape = CanvasLook::Shape::GroupHeader;
    item.icon = iconOf(drawing);
    item.kindName = Text::tr("Group");
    item.title = drawing.key;
    item.whereabouts = {whereaboutsIn(host)};
    item.container = host.key();
    if (!drawing.group) {
        item.lines = {Text::tr("no longer in the castle")};
        return item;
    }
    item.count = drawing.group->count;
    const auto isMoved = [](const auto &machine) { return machine.host.has_value(); };
    if (drawing.group->hosts.size() > 1 || std::ranges::any_of(drawing.group->overrides, isMoved)) {
        item.lines = {Text::tr("%1 of %2", "machines of a group: on this host, and in all")
                .arg(drawing.machines.size())
                .arg(*item.count)};
    }
    return item;
}

/// `8GiB`, as documents write it → “8 GiB”.
QString spaced(Mebibytes size)
{
    return size.toString().insert(size.toString().size() - 3, QChar::Nbsp);
}

QStringList machineLines(const Castle &castle, const MachineDrawing &drawing)
{
    const Machine &machine = drawing.machine;
    QStringList lines;
    if (const auto sizeName = kindAt(castle, machine.host).sizeName) {
        lines.append(sizeName(castle, machine));
    } else if (machine.interfaces.isEmpty()) {
        lines.append(drawing.state == ItemState::Leaving || drawing.state == ItemState::Gone
                ? Text::tr("VM %1").arg(machine.preferredId)
                : Text::tr("no network"));
    } else {
        lines.append(machine.address().toString());
    }
    lines.append(
        Text::tr("%Ln core(s) · %1", "machine", machine.cores).arg(spaced(machine.memory)));
    return lines;
}

/// What all machines of a group on a host have. There may be thousands: copies of it share its
/// texts.
CanvasItem machinePattern(const HostDrawing &host, const GroupDrawing &group)
{
    CanvasItem item;
    item.kind = ItemKind::Machine;
    item.shape = CanvasLook::Shape::Machine;
    item.icon = iconOf(group);
    item.kindName = leads(group) ? Text::tr("Control plane") : Text::tr("Worker");
    item.container = host.key();
    return item;
}

void describe(CanvasItem *item,
    const Castle &castle,

    const HostDrawing &host,
    const GroupDrawing &group,
    const MachineDrawing &drawing)
{
    item->path = drawing.machine.ordinal > 0 ? machinePath(drawing.machine)
                                             : machinePath(group.key, drawing.machine.name);
    item->key = item->path;
    item->title = drawing.machine.name;
    const QStringList whereabouts {whereaboutsIn(host), connectionsOf(drawing.machine)};
    if (item->whereabouts != whereabouts) { // as in the one before it
        item->whereabouts = whereabouts;
    }
    const QStringList lines = machineLines(castle, drawing);
    item->lines = item->lines.size() == lines.size() && item->lines.last() == lines.last()
        ? QStringList {lines.first(), item->lines.last()}
        : lines;
    item->state = drawing.state;
}

} // namespace

QList<CanvasItem> hostItems(
    const SceneInput &input, const HostDrawing &drawing, const QPointF &place)
{
    QList<CanvasItem> items {hostItem(input, drawing, place)};
    const int columns = drawing.columns();
    const double left = place.x() + kHostPadding;
    const double width = drawing.size().width() - 2 * kHostPadding;
    double y = place.y() + kHostHeader + (drawing.host ? kCapacityRow : 0);
    for (const GroupDrawing &group : drawing.groups) {
        CanvasItem header = groupHeader(drawing, group);
        header.area = {left, y, width, kGroupHeader};
        items.append(std::move(header));
        y += kGroupHeader;
        CanvasItem card = machinePattern(drawing, group);
        for (qsizetype i = 0; i < group.machines.size(); ++i) {
            describe(&card, input.castle, drawing, group, group.machines.at(i));
            card.area = {QPointF(left + double(i % columns) * (kCardSize.width() + kCardGap),
                             y + double(i / columns) * (kCardSize.height() + kCardGap)),
                kCardSize};
            items.append(card);
        }
        const double rows = std::ceil(double(group.machines.size()) / columns);
        y += rows * (kCardSize.height() + kCardGap) + kGroupGap;
    }
    return items;
}

} // namespace castello
