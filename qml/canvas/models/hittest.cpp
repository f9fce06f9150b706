// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/hittest.h"

#include "qml/diagram/layout/metrics.h"
#include "qml/diagram/layout/router.h"

#include <algorithm>

namespace castello {

namespace {

int stacking(const CanvasItem &item)
{
    return item.isCard()                         ? 3
        : item.shape == CanvasLook::Shape::Frame ? 2
        : item.shape == CanvasLook::Shape::Area  ? 0
                                                 : 1;
}

bool covers(const CanvasItem &item, const QPointF &point)
{
    constexpr double kEdge = 10;
    constexpr double kTitle = 28;
    return item.area.contains(point)
        && (item.shape != CanvasLook::Shape::Frame
            || !item.area.adjusted(kEdge, kTitle, -kEdge, -kEdge).contains(point));
}

} // namespace

const CanvasItem *itemUnder(const Scene &scene, const QPointF &point)
{
    const CanvasItem *top = nullptr;
    for (const CanvasItem &item : scene.items) {
        if (covers(item, point) && (top == nullptr || stacking(item) >= stacking(*top))) {
            top = &item;
        }
    }
    return top;
}

QString lineUnder(const Scene &scene, CanvasLook::Flows flows, const QPointF &point, double reach)
{
    const CanvasItem *item = itemUnder(scene, point);
    if (item != nullptr
        && (item->isCard()
            || (item->shape == CanvasLook::Shape::Network
                && std::abs(item->area.center().y() - point.y()) < reach))) {
        return {};
    }
    for (const SceneLine &line : scene.lines) {
        bool isHit = line.labelArea.contains(point);
        for (qsizetype i = 1; i < line.points.size(); ++i) {
            isHit = isHit
                || areaOfSegment(line.points.at(i - 1), line.points.at(i), reach).contains(point);
        }
        if (isHit && !line.path.isEmpty() && flows.testFlag(line.flow)) {
            return line.path;
        }
    }
    return {};
}

QList<QPointF> connectorsOf(const CanvasItem &item)
{
    const QRectF &area = item.area;
    const QPointF left(area.left(), area.top() + kCardHeight / 2);
    const QPointF right(area.right(), left.y());
    switch (item.kind) {
    case ItemKind::Machine:
    case ItemKind::Group:
    case ItemKind::Longhorn:
        return {{area.center().x(), area.bottom()}};
    case ItemKind::Ingress:
        return {right};
    case ItemKind::App:
        return {left, right};
    case ItemKind::Monitoring:
        return {left};
    default:
        return {};
    }
}

const CanvasItem *connectorUnder(const Scene &scene, const QPointF &point, double reach)
{
    const QRectF around = areaOfSegment(point, point, reach);
    const auto it = std::ranges::find_if(scene.items, [&around](const CanvasItem &item) {
        return item.area.intersects(around)
            && std::ranges::any_of(
                connectorsOf(item), [&around](const QPointF &at) { return around.contains(at); });
    });
    return it == scene.items.cend() ? nullptr : &*it;
}

} // namespace castello
