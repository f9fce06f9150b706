// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/drawing/surface.h"

class QPainter;

namespace castello {

/// The one drawing of every state's sign, for the canvas and for widgets. The spinner is turned by
/// `angle` degrees.
void drawMark(Surface &surface,
    CanvasLook::Mark mark,
    const QColor &color,
    const QRectF &area,
    double angle = 0);
void paintMark(QPainter *painter, CanvasLook::Mark mark, const QColor &color, const QRectF &area);

} // namespace castello
