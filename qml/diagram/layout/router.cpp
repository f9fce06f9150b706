// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/layout/router.h"

#include "qml/diagram/layout/metrics.h"

#include <queue>

#include <algorithm>
#include <array>

namespace castello {

namespace {

using Route = QList<QPointF>;

constexpr double kClearance = 6; ///< at least, between a line and a card that it passes
constexpr double kBendCost = 40;

/// How far from a card the lines of a flow turn. It differs, so that flows do not cover each other.
double turningDistance(CanvasLook::Flow flow)
{
    return flow == CanvasLook::Flow::Traffic ? 20 : flow == CanvasLook::Flow::GitOps ? 16 : 12;
}

/// The port of a card, and the point in front of it where the line may turn.
std::pair<QPointF, QPointF> stubOf(const QRectF &card, const LinePort &port, double length)
{
    const double x = card.left() + port.offset.value_or(card.width() / 2);
    const double y = card.top() + port.offset.value_or(card.height() / 2);
    switch (port.side) {
    case Qt::TopEdge:
        return {{x, card.top()}, {x, card.top() - length}};
    case Qt::LeftEdge:
        return {{card.left(), y}, {card.left() - length, y}};
    case Qt::RightEdge:
        return {{card.right(), y}, {card.right() + length, y}};
    case Qt::BottomEdge:
        break;
    }
    return {{x, card.bottom()}, {x, card.bottom() + length}};
}

bool isPassable(const QPointF &from, const QPointF &to, const QList<QRectF> &cards)
{
    const QRectF area = areaOfSegment(from, to, kClearance);
    return std::ranges::none_of(
        cards, [&area](const QRectF &card) { return card.intersects(area); });
}

Route withoutStraightPoints(const Route &points)
{
    Route route;
    for (const QPointF &point : points) {
        while (route.size() > 1) {
            const QPointF &before = route.at(route.size() - 2);
            const QPointF &last = route.last();
            if (!(before.x() == last.x() && last.x() == point.x())
                && !(before.y() == last.y() && last.y() == point.y())) {
                break;
            }
            route.removeLast();
        }
        route.append(point);
    }
    return route;
}

QList<double> sortedOnce(QList<double> values)
{
    std::ranges::sort(values);
    values.erase(std::unique(values.begin(), values.end()), values.end());
    return values;
}

/// A* on the grid of lines that run along the cards. A state is a point of that grid and the
/// direction in which it was entered.
Route searchRoute(
    const QPointF &from, const QPointF &to, const QList<QRectF> &cards, double distance)
{
    QList<double> xs {from.x(), to.x()};
    QList<double> ys {from.y(), to.y()};
    for (const QRectF &card : cards) {
        xs << card.left() - distance << card.right() + distance;
        ys << card.top() - distance << card.bottom() + distance;
    }
    xs = sortedOnce(xs);
    ys = sortedOnce(ys);
    const auto stateOf = [&xs](qsizetype column, qsizetype row, bool isVertical) {
        return 2 * (row * xs.size() + column) + (isVertical ? 1 : 0);
    };
    const auto pointOf = [&](qsizetype state) {
        return QPointF(xs.at(state / 2 % xs.size()), ys.at(state / 2 / xs.size()));
    };

    QList<double> costs(2 * xs.size() * ys.size(), std::numeric_limits<double>::infinity());
    QList<qsizetype> previous(costs.size(), -1);
    using Entry = std::pair<double, qsizetype>;
    std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open;
    for (const bool isVertical : {false, true}) {
        const qsizetype start = stateOf(xs.indexOf(from.x()), ys.indexOf(from.y()), isVertical);
        costs[start] = 0;
        open.emplace(0, start);
    }
    while (!open.empty() && pointOf(open.top().second) != to) {
        const qsizetype state = open.top().second;
        open.pop();
        for (const QPoint step : {QPoint(1, 0), QPoint(-1, 0), QPoint(0, 1), QPoint(0, -1)}) {
            const qsizetype column = state / 2 % xs.size() + step.x();
            const qsizetype row = state / 2 / xs.size() + step.y();
            if (column < 0 || row < 0 || column >= xs.size() || row >= ys.size()) {
                continue;
            }
            const qsizetype next = stateOf(column, row, step.y() != 0);
            const double cost = costs.at(state) + (pointOf(next) - pointOf(state)).manhattanLength()
                + (next % 2 != state % 2 ? kBendCost : 0);
            if (cost < costs.at(next) && isPassable(pointOf(state), pointOf(next), cards)) {
                costs[next] = cost;
                previous[next] = state;
                open.emplace(cost + (to - pointOf(next)).manhattanLength(), next);
            }
        }
    }
    Q_ASSERT(!open.empty()); // the gaps between cards connect all ports
    Route route;
    for (qsizetype state = open.empty() ? -1 : open.top().second; state >= 0;
        state = previous.at(state)) {
        route.prepend(pointOf(state));
    }
    return route;
}

/// Routes with one corner between their stubs are tried first. They make the arrows that leave one
/// port share a trunk, and the automatic layout needs no others.
Route routeOf(const SceneLine &line, const Scene &scene, const QList<QRectF> &cards)
{
    const double distance = turningDistance(line.flow);
    const auto [start, from] = stubOf(scene.items.at(line.from).area, line.start, distance);
    const auto [end, to] = stubOf(scene.items.at(line.to).area, line.end, distance);
    Route best;
    for (const QPointF &corner : {QPointF(from.x(), to.y()), QPointF(to.x(), from.y())}) {
        const Route route = withoutStraightPoints({start, from, corner, to, end});
        if (isPassable(from, corner, cards) && isPassable(corner, to, cards)
            && (best.isEmpty() || route.size() < best.size())) {
            best = route;
        }
    }
    return best.isEmpty() ? withoutStraightPoints(Route {start}
                                + searchRoute(from, to, cards, distance) + Route {end})
                          : best;
}

/// Above the ends of horizontal segments, then beside vertical ones.
QList<QRectF> labelPlaces(const SceneLine &line)
{
    const QSizeF size(lineLabelWidth(line.label), kLabelHeight);
    QList<QRectF> above;
    QList<QRectF> beside;
    for (qsizetype i = line.points.size() - 1; i > 0; --i) {
        const QRectF span = areaOfSegment(line.points.at(i - 1), line.points.at(i), 0);
        const double top = span.top() - size.height() - 2;
        if (span.width() >= size.width() + 20) {
            above << QRectF({span.right() - size.width() - 14, top}, size)
                  << QRectF({span.left() + 8, top}, size);
        } else if (span.height() >= size.height() + 20) {
            beside << QRectF({span.left() + 9, span.top() + 10}, size)
                   << QRectF({span.left() - size.width() - 9, span.top() + 10}, size);
        }
    }
    return above + beside;
}

} // namespace

QRectF areaOfSegment(const QPointF &from, const QPointF &to, double margin)
{
    return QRectF(from, to).normalized().adjusted(-margin, -margin, margin, margin);
}

void routeArrows(Scene &scene)
{
    QList<QRectF> cards;
    for (const CanvasItem &item : std::as_const(scene.items)) {
        if (item.isFree() && item.isCard()) {
            cards.append(item.area);
        }
    }
    QList<QRectF> taken = cards;
    for (SceneLine &line : scene.lines) {
        if (!line.lane) {
            line.points = routeOf(line, scene, cards);
            for (qsizetype i = 1; i < line.points.size(); ++i) {
                taken.append(areaOfSegment(line.points.at(i - 1), line.points.at(i), 1));
            }
        }
    }
    for (SceneLine &line : scene.lines) {
        line.labelArea = {};
        for (const QRectF &place : line.label.isEmpty() ? QList<QRectF>() : labelPlaces(line)) {
            if (std::ranges::none_of(
                    taken, [&place](const QRectF &it) { return it.intersects(place); })) {
                line.labelArea = place;
                taken.append(place);
                break;
            }
        }
    }
}

} // namespace castello
