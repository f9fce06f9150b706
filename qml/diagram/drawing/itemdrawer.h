// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/diagram/drawing/drawscene.h"

namespace castello {

/// Draws single items with as much detail as the zoom allows. carddrawing.cpp has the cards.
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
    static constexpr double kCardRadius = 10;
    static constexpr double kPanelRadius = 14;
    static constexpr double kReadable = 12; ///< pixels, for names from afar
    static constexpr double kReadableDetail = 10; ///< pixels
    static constexpr double kIllegible = 6.5; ///< pixels
    static constexpr double kFarCard = 14; ///< pixels; a lower card is a plain box
    static constexpr double kPillZoom = 0.55; ///< below it, the text of a pill is illegible
    static constexpr double kLiveZoom = 0.45; ///< below it, meters and symptoms have no room
    static constexpr int kTightPercent = 85; ///< a fuller bar is amber

    [[nodiscard]] Lettering readableDetail() const;
    [[nodiscard]] static QRectF squareAt(const QPointF &center, double side);
    [[nodiscard]] static bool hasMeters(const CanvasItem &item);
    /// Whether drawSigns marks its trouble, with a sign that is larger than the card's own mark.
    [[nodiscard]] bool hasTroubleSign(const CanvasItem &item) const;

    void drawArea(const CanvasItem &item);
    void drawHost(const CanvasItem &item);
    void drawFailureBanner(const CanvasItem &item);
    void drawMeters(const CanvasItem &item, const QRectF &header);
    void drawMeter(const QRectF &room, const QString &label, const Capacity &capacity);
    void drawRow(const CanvasItem &item);
    void drawCounter(const CanvasItem &item);
    void drawNetwork(const CanvasItem &item);
    void drawCard(const CanvasItem &item);
    void drawDisk(const CanvasItem &item);
    void drawPills(const CanvasItem &item);
    [[nodiscard]] QRectF roomForPills(const CanvasItem &item) const;
    [[nodiscard]] std::optional<QRectF> remarkArea(const CanvasItem &item) const;
    void drawSelection(const CanvasItem &item);
    void drawNote(const CanvasItem &item);
    void drawFrame(const CanvasItem &item);
    void drawHeading(const CanvasItem &item, QRectF room);
    void drawSecondLine(const CanvasItem &item, const QRectF &room);
    void drawTile(const QRectF &area, const CanvasItem &item);
    void drawPill(const QRectF &area, const QString &text, CanvasLook::Hue hue);
    /// At any zoom, but only if the whole text fits at a readable size.
    void drawIfReadable(const QRectF &room, const QString &text, const QColor &color);
    /// Only from near. The text keeps a readable size as far as `room` allows.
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
