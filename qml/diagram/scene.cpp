// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/scene.h"

#include <QPolygonF>

#include <algorithm>

namespace castello {

bool CanvasItem::isFree() const
{
    using enum CanvasLook::Shape;
    return shape == Service || shape == Note || shape == Frame;
}

bool CanvasItem::isCard() const
{
    using enum CanvasLook::Shape;
    return shape == Service || shape == Note || shape == Machine || shape == Balancer
        || shape == Endpoint || shape == Row;
}

QRectF CanvasItem::counterArea() const
{
    return count ? QRectF(area.left() + 12, area.top() + (footer.isEmpty() ? 50 : 66), 84, 24)
                 : QRectF();
}

qsizetype Scene::indexOf(const QString &key) const
{
    const auto it = std::ranges::find(items, key, &CanvasItem::key);
    return it == items.cend() ? -1 : it - items.cbegin();
}

const CanvasItem *Scene::find(const QString &key) const
{
    const qsizetype index = indexOf(key);
    return index < 0 ? nullptr : &items.at(index);
}

QRectF Scene::bounds() const
{
    QRectF bounds;
    for (const CanvasItem &item : items) {
        bounds |= item.area;
    }
    for (const SceneLine &line : lines) {
        if (!line.lane) {
            bounds |= QPolygonF(line.points).boundingRect() | line.labelArea;
        }
    }
    return bounds;
}

} // namespace castello
