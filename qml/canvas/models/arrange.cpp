// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/canvasviewmodel.h"
#include "qml/diagram/layout/metrics.h"
#include "qml/diagram/layout/scenelayout.h"

#include <algorithm>

/// Moving, aligning and distributing items.

namespace castello {

QList<const CanvasItem *> CanvasViewModel::selectedFreeItems() const
{
    QList<const CanvasItem *> found;
    for (const CanvasItem &item : m_items.items()) {
        if (item.isFree() && m_selection->contains(item.path)) {
            found.append(&item);
        }
    }
    return found;
}

bool CanvasViewModel::beginDrag(const QString &key)
{
    const CanvasItem *item = m_items.find(key);
    if (item == nullptr
        || !(item->isFree() || item->shape == CanvasLook::Shape::Host
            || item->shape == CanvasLook::Shape::Network)) {
        return false;
    }
    QStringList keys {key};
    if (!m_selection->contains(item->path)) {
        m_selection->select(item->path);
    } else if (item->isFree()) {
        std::ranges::transform(selectedFreeItems(), std::back_inserter(keys), &CanvasItem::key);
        keys.removeDuplicates();
    }
    m_drag.emplace(scene(), m_session->layout(), keys);
    Q_EMIT dragged();
    return true;
}

void CanvasViewModel::preview(const CanvasLayout &layout)
{
    Scene moved = scene();
    layOut(moved, layout);
    show(moved);
}

void CanvasViewModel::dragBy(const QPointF &distance)
{
    if (m_drag && m_drag->moveTo(distance)) {
        preview(m_drag->layout());
    }
    Q_EMIT dragged();
}

void CanvasViewModel::endDrag()
{
    if (const auto drag = std::exchange(m_drag, std::nullopt)) {
        std::ignore = m_session->changeWithLayout({drag->name(), {}}, drag->layout());
    }
    scheduleUpdate();
    Q_EMIT dragged();
}

void CanvasViewModel::cancelDrag()
{
    m_drag.reset();
    preview(m_session->layout());
    endDrag();
}

void CanvasViewModel::layoutAutomatically()
{
    CanvasLayout layout = m_session->layout();
    layout.positions.removeIf([](const auto &entry) { return !isNotePath(entry.key()); });
    std::ignore = m_session->changeWithLayout({tr("Arrange automatically", "undo"), {}}, layout);
    update();
    zoomToFit();
}

void CanvasViewModel::alignSelection(Qt::Edge edge)
{
    QRectF all;
    const QList<const CanvasItem *> items = selectedFreeItems();
    for (const CanvasItem *item : items) {
        all |= item->area;
    }
    DocumentSession::Places places;
    for (const CanvasItem *item : items) {
        QRectF area = item->area;
        switch (edge) {
        case Qt::LeftEdge:
            area.moveLeft(all.left());
            break;
        case Qt::RightEdge:
            area.moveRight(all.right());
            break;
        case Qt::TopEdge:
            area.moveTop(all.top());
            break;
        case Qt::BottomEdge:
            area.moveBottom(all.bottom());
            break;
        }
        places.insert(item->key, area.topLeft());
    }
    if (items.size() > 1) {
        m_session->place(tr("Align %Ln item(s)", "undo", int(items.size())), places);
    }
}

void CanvasViewModel::nudgeSelection(const QPointF &direction)
{
    catchUp();
    const CanvasItem *current = m_items.find(m_selection->current());
    if (current == nullptr) {
        return;
    }
    QPointF distance = direction * kGrid;
    if (!current->isFree()) { // just past the middle of its neighbour
        double nearest = std::numeric_limits<double>::infinity();
        for (const CanvasItem &other : m_items.items()) {
            const double ahead
                = QPointF::dotProduct(other.area.center() - current->area.center(), direction);
            nearest
                = other.shape == current->shape && ahead > 0 ? std::min(nearest, ahead) : nearest;
        }
        distance = std::isinf(nearest) ? QPointF() : direction * (nearest + 1);
    }
    if (beginDrag(current->key)) {
        dragBy(distance);
        endDrag();
    }
}

void CanvasViewModel::resizeCurrent(const QPointF &direction)
{
    catchUp();
    const CanvasItem *current = m_items.find(m_selection->current());
    if (current != nullptr && current->shape == CanvasLook::Shape::Frame) {
        m_drag.emplace(
            scene(), m_session->layout(), QStringList {current->key}, ItemDrag::Kind::Resize);
        dragBy(direction * kGrid);
        endDrag();
    }
}

void CanvasViewModel::distributeSelection(Qt::Orientation orientation)
{
    QList<const CanvasItem *> items = selectedFreeItems();
    if (items.size() < 3) {
        return;
    }
    const bool isAcross = orientation == Qt::Horizontal;
    const auto start
        = [&](const CanvasItem *item) { return isAcross ? item->area.left() : item->area.top(); };
    const auto length = [&](const CanvasItem *item) {
        return isAcross ? item->area.width() : item->area.height();
    };
    std::ranges::sort(items, {}, start);
    double room = start(items.last()) + length(items.last()) - start(items.first());
    for (const CanvasItem *item : std::as_const(items)) {
        room -= length(item);
    }
    const double gap = room / double(items.size() - 1);
    double next = start(items.first());
    DocumentSession::Places places;
    for (const CanvasItem *item : std::as_const(items)) {
        const QPointF place = item->area.topLeft();
        places.insert(item->key, isAcross ? QPointF(next, place.y()) : QPointF(place.x(), next));
        next += length(item) + gap;
    }
    m_session->place(tr("Distribute %Ln item(s)", "undo", int(items.size())), places);
}

} // namespace castello
