// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/diagram/drawing/drawscene.h"

namespace castello {

/// Draws single items with as much detail as the zoom allows.
class ItemDrawer
{
public:
    ItemDrawer(Surface &surface, const DrawOptions &options);

    void draw(const CanvasItem &item);
    /// The selection ring, and the signs of problems and trouble, which lie above all items.
    void drawSigns(const CanvasItem &item);
    /// The text at a readable size if `room` allows that. Too small a text is left out.
    void drawName(const QRectF &room,
        const QString &text,
        Lettering lettering,
        const QColor &color,
        Qt::AlignmentFlag alignment = Qt::AlignLeft);

    [[nodiscard]] const DiagramColors &colors() const { return m_colors; }
    /// A length in scene units that is at least so many pixels.
    [[nodiscard]] double atLeast(double pixels, double length) const;

private:
    void drawArea(const CanvasItem &item);
    void drawHost(const CanvasItem &item);
    void drawMeter(const QRectF &room, const QString &label, const Capacity &capacity);
    void drawRow(const CanvasItem &item);
    void drawCounter(const CanvasItem &item);
    void drawNetwork(const CanvasItem &item);
    void drawCard(const CanvasItem &item);
    void drawNote(const CanvasItem &item);
    void drawFrame(const CanvasItem &item);
    void drawHeading(const CanvasItem &item, QRectF room);
    void drawTile(const QRectF &area, const CanvasItem &item);
    void drawPill(const QRectF &area, const QString &text, CanvasLook::Hue hue);
    void drawDetail(const QRectF &room,
        const QString &text,
        const QColor &color,
        Qt::AlignmentFlag alignment = Qt::AlignLeft);

    Surface &m_surface;
    const DrawOptions &m_options;
    DiagramColors m_colors;
    bool m_isDetailed;
};

} // namespace castello
