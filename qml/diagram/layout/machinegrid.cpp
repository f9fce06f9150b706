// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/layout/machinegrid.h"

#include "model/base/text.h"
#include "qml/diagram/layout/metrics.h"

#include <algorithm>

namespace castello {

namespace {

constexpr double kLanePitch = 14; ///< between the parallel lines to different networks
constexpr double kJogPitch = 6;
constexpr double kHostGap = 16;
constexpr double kHostInset = 12;
constexpr double kBandInset = 14;
constexpr double kBandGap = 10;
constexpr double kSmallestBand = 100;
constexpr double kDiskLine = 30;
constexpr double kNetworkPitch = 46;
constexpr double kRegionHeader = 48;
constexpr double kAreaInset = 12;
constexpr double kLabelMargin = 10; ///< between the label of a network and the lines
constexpr double kLabelGrowth = 1.3; ///< of a text, when the diagram is zoomed out

/// The machines of one host stand in columns. A gutter beside each column carries the lines of the
/// machines that have others below them.
struct HostColumn
{
    CanvasItem *item = nullptr;
    QList<QList<CanvasItem *>> cells {}; ///< by row
    int columns = 1;
    double gutter = kHostInset;
    double gridWidth = 0; ///< of its cards and gutters

    [[nodiscard]] int linesIn(qsizetype row) const
    {
        return int(cells.at(row).size() + columns - 1) / columns;
    }
};

/// In the order in which the user put them; those without a place come last.
void sortByPlace(
    QList<CanvasItem *> &items, const CanvasLayout &layout, qreal (QPointF::*coordinate)() const)
{
    const bool isArranged = std::ranges::any_of(
        items, [&layout](const CanvasItem *it) { return layout.positions.contains(it->key); });
    const auto &places = isArranged ? layout.positions : layout.formerPositions;
    constexpr double kLast = std::numeric_limits<double>::max();
    std::ranges::stable_sort(items, {}, [&](const CanvasItem *it) {
        return (places.value(it->key, {kLast, kLast}).*coordinate)();
    });
}

class MachineGrid
{
public:
    MachineGrid(Scene &scene, const CanvasLayout &layout)
        : m_scene(scene)
    {
        for (CanvasItem &item : scene.items) {
            m_byShape[item.shape].append(&item);
        }
        m_byShape[Shape::Area].removeIf(
            [](const CanvasItem *it) { return it->key == kKubernetesKey; });
        sortByPlace(m_byShape[Shape::Host], layout, &QPointF::x);
        sortByPlace(m_byShape[Shape::Network], layout, &QPointF::y);
        for (const SceneLine &line : std::as_const(scene.lines)) {
            m_lanes = std::max(m_lanes, line.lane.value_or(0) + 1);
        }
        fillCells();
    }

    QRectF layOut(const QRectF &room)
    {
        const double inset = all(Shape::Area).isEmpty() ? 0 : 2 * kAreaInset;
        const double top = room.top() + (inset > 0 ? kRegionHeader + kAreaInset : 0);
        m_left = room.left() + inset;
        m_right = room.right() - inset;
        placeColumns(m_left + labelWidth());
        m_bottom
            = m_hosts.isEmpty() && all(Shape::Row).isEmpty() ? top : placeRows(top + kHostHeader);
        for (const HostColumn &host : std::as_const(m_hosts)) {
            host.item->area.setTop(top);
            host.item->area.setBottom(m_bottom);
        }
        placeBuses();
        placeNetworkLabels(routeLines());

        const QRectF whole(room.topLeft(), QPointF(m_right + inset, m_bottom + inset));
        for (CanvasItem *area : all(Shape::Area)) {
            area->area = area->kind == ItemKind::Provider
                ? whole
                : whole.adjusted(kAreaInset, kRegionHeader, -kAreaInset, -kAreaInset);
        }
        return whole;
    }

private:
    using Shape = CanvasLook::Shape;

    [[nodiscard]] QList<CanvasItem *> all(Shape shape) const { return m_byShape.value(shape); }

    void fillCells()
    {
        const qsizetype rows = all(Shape::Row).size();
        m_hosts.resize(all(Shape::Host).size());
        for (CanvasItem *host : all(Shape::Host)) {
            m_hosts[host->cell.column] = {host, QList<QList<CanvasItem *>>(rows)};
        }
        const double diskLabel = textWidth(Text::tr("Longhorn disk"), kDetailText) + 34;
        m_cardWidth = std::max(kSmallestCard, m_lanes * kLanePitch + 2 * kHostInset);
        for (CanvasItem *machine : all(Shape::Machine)) {
            m_hosts[machine->cell.column].cells[machine->cell.row].append(machine);
            m_cardWidth = std::max({m_cardWidth,
                cardWidth(*machine),
                machine->footer.isEmpty() ? 0
                                          : diskLabel + textWidth(machine->footer, kDetailText)});
        }
        for (HostColumn &host : m_hosts) {
            qsizetype largest = 1;
            qsizetype total = 0;
            for (const auto &cell : std::as_const(host.cells)) {
                largest = std::max(largest, cell.size());
                total += cell.size();
            }
            // With this many columns, a large cluster has about the shape of a screen.
            const auto wide
                = qsizetype(std::ceil(std::sqrt(0.8 * double(total) / double(m_hosts.size()))));
            host.columns
                = int(std::min(largest, std::max<qsizetype>(wide, m_hosts.size() < 3 ? 3 : 2)));
            host.gutter = total > std::min<qsizetype>(largest, host.columns)
                ? m_lanes * kLanePitch + 6
                : kHostInset;
        }
        for (HostColumn &host : m_hosts) {
            host.gridWidth = host.columns * (m_cardWidth + host.gutter)
                - (usesLastGutter(host) ? 0 : host.gutter);
            if (host.columns == 1 && rows > 0 && isOverGutters(host, 0)) {
                host.gridWidth = m_cardWidth + (m_cardWidth + host.gutter) / 2;
            }
        }
    }

    /// A top row that has one card less than the host has columns stands over the gutters, where
    /// its lines go straight down. So does the top card of a single column that has several.
    [[nodiscard]] static bool isOverGutters(const HostColumn &host, qsizetype row)
    {
        const int gutters = host.columns == 1 && usesLastGutter(host) ? 1 : host.columns - 1;
        return row == 0 && gutters > 0 && host.cells.at(row).size() == gutters;
    }

    [[nodiscard]] static bool usesLastGutter(const HostColumn &host)
    {
        int linesOfLastColumn = 0;
        for (const auto &cell : host.cells) {
            linesOfLastColumn += int(cell.size()) / host.columns;
        }
        return linesOfLastColumn > 1;
    }

    /// Of the column left of the hosts. The labels of networks reach on to the first line.
    [[nodiscard]] double labelWidth() const
    {
        const double firstLine = kHostInset + (m_cardWidth - (m_lanes - 1) * kLanePitch) / 2;
        double width = 136;
        for (const CanvasItem *item : all(Shape::Row) + all(Shape::Area)) {
            if (item->kind != ItemKind::Provider) {
                width = std::max({width,
                    textWidth(item->title, kNameText) + 24,
                    textWidth(item->detail, kDetailText) + 24,
                    textWidth(item->footer, kDetailText) + 24});
            }
        }
        for (const CanvasItem *network : all(Shape::Network)) {
            width = std::max(width,
                std::ceil(kLabelGrowth * textWidth(network->title, kNameText) + kNetworkLabelGap
                    + textWidth(network->detail, kDetailText) + kLabelMargin - firstLine));
        }
        return width;
    }

    void placeColumns(double left)
    {
        constexpr double kMeterGap = 20; // the bars end left of the state mark, unlike the detail
        QList<double> widths;
        double needed = left + kHostInset - kHostGap;
        for (const CanvasItem *item : all(Shape::Host)) {
            const double header
                = cardWidth(*item) + (item->capacity.isEmpty() ? 0 : kMeterWidth + kMeterGap);
            widths.append(
                std::max(header, m_hosts.at(item->cell.column).gridWidth + 2 * kHostInset));
            needed += widths.last() + kHostGap;
        }
        for (const CanvasItem *balancer : all(Shape::Balancer)) {
            m_right = std::max(m_right, left + cardWidth(*balancer) + kHostInset);
        }
        m_right = std::max(m_right, needed);
        m_hostsLeft = left;
        const double spare
            = widths.isEmpty() ? 0 : std::floor((m_right - needed) / double(widths.size()));
        for (CanvasItem *item : all(Shape::Host)) {
            item->area = {left, 0, widths.takeFirst() + spare, 0};
            left = item->area.right() + kHostGap;
        }
    }

    /// Returns the bottom of the hosts.
    double placeRows(double top)
    {
        const double jogRoom = 10 + m_lanes * kJogPitch;
        for (CanvasItem *row : all(Shape::Row)) {
            const int index = row->cell.row;
            int lines = 1;
            double height = kCardHeight;
            for (const HostColumn &host : std::as_const(m_hosts)) {
                lines = std::max(lines, host.linesIn(index));
                const auto hasDisk = [](const CanvasItem *it) { return !it->footer.isEmpty(); };
                height = std::ranges::any_of(host.cells.at(index), hasDisk)
                    ? kCardHeight + kDiskLine
                    : height;
            }
            const double pitch = height + jogRoom + 4;
            const double band = std::max(kSmallestBand, kBandInset + lines * pitch - 4);
            row->area = {m_left, top, m_hostsLeft - m_left - 4, kSmallestBand};
            row->extent = {m_left, top, m_right - m_left, band};
            for (const HostColumn &host : std::as_const(m_hosts)) {
                const double step = m_cardWidth + host.gutter;
                const double left = std::round(host.item->area.center().x() - host.gridWidth / 2
                    + (isOverGutters(host, index) ? step / 2 : 0));
                const QList<CanvasItem *> &cell = host.cells.at(index);
                for (int i = 0; i < cell.size(); ++i) {
                    const int line = i / host.columns;
                    cell.at(i)->area = {left + (i % host.columns) * step,
                        top + kBandInset + line * pitch,
                        m_cardWidth,
                        height};
                }
            }
            top += band + kBandGap;
        }
        return top + (all(Shape::Row).isEmpty() ? kSmallestBand : 4);
    }

    void placeBuses()
    {
        m_bottom += all(Shape::Network).isEmpty() ? 0 : 14;
        for (CanvasItem *network : all(Shape::Network)) {
            network->area = {m_left, m_bottom, m_right - m_left, kNetworkPitch};
            m_bottom += kNetworkPitch;
        }
        for (CanvasItem *balancer : all(Shape::Balancer)) {
            balancer->area = {
                m_hostsLeft, m_bottom + kCardGap, m_right - m_hostsLeft - kHostInset, kCardHeight};
            m_bottom = balancer->area.bottom();
        }
    }

    /// Returns where the lines come down.
    QList<double> routeLines()
    {
        QHash<double, double> lowest; // top of the lowest card, by the middle of its column
        for (const CanvasItem *machine : all(Shape::Machine)) {
            double &top = lowest[machine->area.center().x()];
            top = std::max(top, machine->area.top());
        }
        QMap<double, QList<SceneLine *>> trunks; // by x
        for (SceneLine &line : m_scene.lines) {
            if (!line.lane) {
                continue;
            }
            const CanvasItem &machine = m_scene.items.at(line.from);
            const CanvasItem &bus = m_scene.items.at(line.to);
            const double shift = (*line.lane - (m_lanes - 1) / 2.0) * kLanePitch;
            const double end = bus.shape == Shape::Network ? bus.area.center().y() : bus.area.top();
            const QPointF port(machine.area.center().x() + shift, machine.area.bottom());
            if (lowest.value(machine.area.center().x()) == machine.area.top()) {
                line.points = {port, {port.x(), end}};
            } else {
                const double x
                    = machine.area.right() + m_hosts.at(machine.cell.column).gutter / 2 + shift;
                const double y = port.y() + 4
                    + (m_lanes - *line.lane) * kJogPitch; // so that they do not cross
                line.points = {port, {port.x(), y}, {x, y}, {x, end}};
            }
            trunks[line.points.last().x()].append(&line);
        }
        for (QList<SceneLine *> &trunk : trunks) {
            const auto entry
                = [](const SceneLine *it) { return it->points.at(it->points.size() - 2).y(); };
            std::ranges::sort(trunk, {}, entry);
            for (qsizetype i = 0; i < trunk.size(); ++i) {
                trunk.at(i)->junction
                    = i + 1 < trunk.size() ? std::optional(entry(trunk.at(i + 1))) : std::nullopt;
            }
        }
        return trunks.keys();
    }

    /// The endpoint takes the last gap between the lines that is wide enough, or lengthens them.
    void placeNetworkLabels(const QList<double> &lines)
    {
        double labelsEnd = m_left;
        for (CanvasItem *network : all(Shape::Network)) {
            const double wanted = kLabelGrowth * textWidth(network->title, kNameText)
                + kLabelGrowth * textWidth(network->detail, kDetailText) + kLabelMargin;
            network->extent = network->area;
            network->extent.setRight(std::min(
                m_left + wanted, lines.isEmpty() ? m_right : lines.first() - kLabelMargin));
            labelsEnd = std::max(labelsEnd, network->extent.right());
        }
        for (CanvasItem *endpoint : all(Shape::Endpoint)) {
            const double width = pillWidth(endpoint->title);
            const QList<double> edges = QList {labelsEnd} + lines + QList {m_right + kLabelMargin};
            qsizetype gap = edges.size() - 1;
            while (gap > 0 && edges.at(gap) - edges.at(gap - 1) < width + 2 * kLabelMargin) {
                --gap;
            }
            if (gap == 0) {
                m_right = edges.at(edges.size() - 2) + kLabelMargin + width;
            }
            const double right = gap == 0 ? m_right : edges.at(gap) - kLabelMargin;
            endpoint->area = {right - width,
                m_scene.find(endpoint->container)->area.center().y() - kPillHeight - 6,
                width,
                kPillHeight};
        }
        for (CanvasItem *network : all(Shape::Network)) {
            network->area.setRight(m_right);
        }
    }

    Scene &m_scene;
    QMap<Shape, QList<CanvasItem *>> m_byShape;
    QList<HostColumn> m_hosts; ///< by Cell::column
    int m_lanes = 1;
    double m_cardWidth = 0;
    double m_left = 0;
    double m_hostsLeft = 0;
    double m_right = 0;
    double m_bottom = 0;
};

} // namespace

QRectF layOutMachines(Scene &scene, const CanvasLayout &layout, const QRectF &room)
{
    return MachineGrid(scene, layout).layOut(room);
}

} // namespace castello
