// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/drawing/surface.h"

namespace castello {

/// Writes SVG with one element a line. Text stays text. The same calls give the same bytes.
class SvgSurface : public Surface
{
public:
    void box(const QRectF &area, double radius, const QColor &fill, const Stroke &border) override;
    void line(const QList<QPointF> &points, const Stroke &stroke) override;
    void shape(const QPainterPath &path, const QColor &fill, const Stroke &stroke) override;
    void text(const QRectF &room,
        const QString &text,
        Lettering lettering,
        const QColor &color,
        Qt::AlignmentFlag alignment) override;
    void icon(const QRectF &area, const QString &name, const QColor &color) override;

    /// The file, showing `area` of the scene.
    [[nodiscard]] QByteArray document(const QRectF &area, const QString &title) const;

private:
    QString m_elements;
};

} // namespace castello
