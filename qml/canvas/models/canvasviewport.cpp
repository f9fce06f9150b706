// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/canvasviewport.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace castello {

namespace {

constexpr double kControlsRoom = 54; // pixels above and below what is fitted
constexpr double kWidthOfAllControls = 840; // pixels, with the zoom bar in their row
constexpr double kMargin = 16; // pixels around what is fitted or revealed
constexpr double kNarrowDiagram = 0.85; // of the width of the canvas

/// How far a range must be moved to lie within another; its start wins when it is longer.
double distanceInto(double start, double end, double from, double to)
{
    if (start < from || end - start > to - from) {
        return from - start;
    }
    return std::min(0.0, to - end);
}

} // namespace

void CanvasViewport::setSize(const QSizeF &size)
{
    if (size != m_size) {
        m_size = size;
        Q_EMIT changed();
        Q_EMIT sizeChanged();
    }
}

QRectF CanvasViewport::visibleArea() const
{
    return {-m_pan / m_zoom, m_size / m_zoom};
}

QPointF CanvasViewport::toScene(const QPointF &view) const
{
    return (view - m_pan) / m_zoom;
}

QPointF CanvasViewport::toView(const QPointF &scene) const
{
    return scene * m_zoom + m_pan;
}

void CanvasViewport::panBy(const QPointF &distance)
{
    set(m_pan + distance, m_zoom);
}

void CanvasViewport::zoomAbout(const QPointF &view, double factor)
{
    const double zoom = std::clamp(m_zoom * factor, kSmallestZoom, kLargestZoom);
    set(view - (view - m_pan) * (zoom / m_zoom), zoom);
}

void CanvasViewport::zoomTo(double zoom)
{
    zoomAbout({m_size.width() / 2, m_size.height() / 2}, zoom / m_zoom);
}

void CanvasViewport::fit(const QRectF &scene)
{
    if (m_size.isEmpty()) {
        return;
    }
    const QRectF area = scene.isEmpty() ? QRectF(0, 0, 1, 1) : scene;
    const auto zoomIn = [&area](const QRectF &room) {
        return std::clamp(std::min(room.width() / area.width(), room.height() / area.height()),
            kSmallestZoom,
            1.0);
    };
    const QRectF whole
        = QRectF({}, m_size).adjusted(kMargin, kControlsRoom, -kMargin, -kMargin / 2);
    const QRectF above = whole.adjusted(0, 0, 0, kMargin / 2 - kControlsRoom);
    // Messages appear at the bottom, so the diagram takes that room only if it is short of height.
    const bool fillsHeight = m_size.width() >= kWidthOfAllControls && zoomIn(above) < zoomIn(whole)
        && area.width() * zoomIn(above) < kNarrowDiagram * whole.width();
    const QRectF room = fillsHeight ? whole : above;
    // Whole pixels, so that lines are crisp.
    set((room.center() - area.center() * zoomIn(room)).toPoint(), zoomIn(room));
    if (std::exchange(m_fillsHeight, fillsHeight) != fillsHeight) {
        Q_EMIT changed();
    }
    m_isFitted = true;
}

void CanvasViewport::turnWheel(
    const QPointF &view, const QPointF &angle, const QPointF &pixels, int modifiers)
{
    constexpr double kZoomPerAngle = 1.0015;
    const bool hasControl = (modifiers & Qt::ControlModifier) != 0;
    const QPointF distance = pixels.isNull() ? angle / 2 : pixels;
    if ((modifiers & Qt::ShiftModifier) != 0 && distance.x() == 0) {
        panBy(distance.transposed());
    } else if (hasControl != (m_wheelZooms && pixels.isNull() && angle.y() != 0)) {
        zoomAbout(view, std::pow(kZoomPerAngle, angle.y()));
    } else {
        panBy(distance);
    }
}

void CanvasViewport::reveal(const QRectF &scene)
{
    if (m_isFitted && visibleArea().contains(scene)) {
        return; // a pan into the margins would stop the view from following its size
    }
    const QRectF area(toView(scene.topLeft()), scene.size() * m_zoom);
    panBy({distanceInto(area.left(), area.right(), kMargin, m_size.width() - kMargin),
        distanceInto(area.top(), area.bottom(), kMargin, m_size.height() - kMargin)});
}

void CanvasViewport::centerOn(const QPointF &scene)
{
    const QPointF middle(m_size.width() / 2, m_size.height() / 2);
    set((middle - scene * m_zoom).toPoint(), m_zoom);
}

void CanvasViewport::set(const QPointF &pan, double zoom)
{
    if (pan != m_pan || zoom != m_zoom) {
        m_pan = pan;
        m_isFitted = false;
        if (zoom != m_zoom) {
            m_zoom = zoom;
            Q_EMIT zoomChanged();
        }
        Q_EMIT changed();
    }
}

} // namespace castello
