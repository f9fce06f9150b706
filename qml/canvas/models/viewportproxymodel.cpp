// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/viewportproxymodel.h"

#include "qml/canvas/models/canvasitemsmodel.h"

#include <cmath>

namespace castello {

namespace {

constexpr double kCell = 100;
constexpr qsizetype kMany = 120; // items

/// The cells that the view touches: at most one cell more than is in view on every side.
QRectF cellsAround(const QRectF &view)
{
    const auto down = [](double value) { return std::floor(value / kCell) * kCell; };
    const auto up = [](double value) { return std::ceil(value / kCell) * kCell; };
    return {
        QPointF(down(view.left()), down(view.top())), QPointF(up(view.right()), up(view.bottom()))};
}

} // namespace

void ViewportProxyModel::setViewport(CanvasViewport *viewport)
{
    if (viewport == m_viewport) {
        return;
    }
    if (m_viewport != nullptr) {
        m_viewport->disconnect(this);
    }
    m_viewport = viewport;
    if (viewport != nullptr) {
        connect(viewport, &CanvasViewport::changed, this, &ViewportProxyModel::look);
        look();
    }
    Q_EMIT viewportChanged();
}

void ViewportProxyModel::look()
{
    const QRectF cells = cellsAround(m_viewport->visibleArea());
    if (cells != m_cells) {
        m_cells = cells;
        invalidateRowsFilter();
    }
}

bool ViewportProxyModel::filterAcceptsRow(int row, const QModelIndex &) const
{
    const auto *model = qobject_cast<const CanvasItemsModel *>(sourceModel());
    if (model == nullptr) {
        return false;
    }
    const CanvasItem &item = model->items().at(row);
    const bool isOneOfMany
        = item.shape == CanvasLook::Shape::Machine && model->items().size() > kMany;
    return (!isOneOfMany || model->isCurrent(item)) && item.area.intersects(m_cells);
}

} // namespace castello
