// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/diagramexcerpt.h"

#include "qml/diagram/drawing/drawscene.h"
#include "qml/diagram/drawing/paintersurface.h"
#include "qml/theme/theme.h"

#include <QPainter>
#include <QPaintEvent>

namespace castello {

void DiagramExcerpt::showItem(const Scene &scene, const QString &item)
{
    const CanvasItem *found = item.isEmpty() ? nullptr : scene.find(item);
    setHidden(found == nullptr);
    if (found == nullptr) {
        return;
    }
    const CanvasItem *host = scene.find(found->container);
    // Only the item, with its host and neighbours there: anything else would be cut off.
    m_area = (host != nullptr ? host : found)->area.adjusted(-12, -12, 12, 12);
    m_scene.items = scene.items;
    m_scene.items.removeIf(
        [this](const CanvasItem &other) { return !m_area.contains(other.area); });
    m_item = item;
    setFixedHeight(std::min(220, int(m_area.height())));
    update();
}

void DiagramExcerpt::paintEvent(QPaintEvent *)
{
    const Theme &theme = *Theme::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(theme.palette().border);
    painter.setBrush(theme.palette().canvas);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 10, 10);
    const double zoom = std::min({1.0, width() / m_area.width(), height() / m_area.height()});
    PainterSurface surface(&painter, zoom, QRectF(rect()).center() - m_area.center() * zoom);
    drawScene(surface, m_scene, {.isDark = theme.isDark(), .zoom = zoom, .selected = {m_item}});
}

} // namespace castello
