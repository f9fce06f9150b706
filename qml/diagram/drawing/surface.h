// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/layout/metrics.h"

#include <QColor>
#include <QPainterPath>

namespace castello {

struct Stroke
{
    QColor color {}; ///< invalid = none
    double width = 1;
    bool isDashed = false;
};

/// What a diagram is drawn on: the screen, an image, a PDF or an SVG file. All in scene units. An
/// invalid colour fills nothing.
class Surface
{
public:
    virtual ~Surface() = default;

    virtual void box(
        const QRectF &area, double radius, const QColor &fill, const Stroke &border = {})
        = 0;
    /// Its segments are horizontal or vertical.
    virtual void line(const QList<QPointF> &points, const Stroke &stroke) = 0;
    virtual void shape(const QPainterPath &path, const QColor &fill, const Stroke &stroke = {}) = 0;
    /// One line, centred vertically in `room`.
    virtual void text(const QRectF &room,
        const QString &text,
        Lettering lettering,
        const QColor &color,
        Qt::AlignmentFlag alignment = Qt::AlignLeft)
        = 0;
    /// A glyph of resources/icons.
    virtual void icon(const QRectF &area, const QString &name, const QColor &color) = 0;
};

} // namespace castello
