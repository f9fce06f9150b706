// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/drawing/surface.h"

class QPainter;

namespace castello {

/// Draws on whole pixels of the device, so that lines and texts are sharp at every zoom.
class PainterSurface : public Surface
{
public:
    /// A point of the scene is drawn at `point * zoom + origin` in the painter's coordinates.
    /// Changes the state of the painter.
    PainterSurface(QPainter *painter, double zoom, const QPointF &origin = {});

    void box(const QRectF &area, double radius, const QColor &fill, const Stroke &border) override;
    void line(const QList<QPointF> &points, const Stroke &stroke) override;
    void shape(const QPainterPath &path, const QColor &fill, const Stroke &stroke) override;
    void text(const QRectF &room,
        const QString &text,
        Lettering lettering,
        const QColor &color,
        Qt::AlignmentFlag alignment) override;
    void icon(const QRectF &area, const QString &name, const QColor &color) override;

private:
    [[nodiscard]] QPoint toPixels(const QPointF &point) const;
    [[nodiscard]] QRect toPixels(const QRectF &area) const;
    [[nodiscard]] int pixelWidth(const Stroke &stroke) const;
    void cornerBox(const QRect &area, int radius, const QColor &fill, const Stroke &border);

    QPainter *m_painter;
    double m_scale;
    QPointF m_origin;
    bool m_isRaster;
};

} // namespace castello
