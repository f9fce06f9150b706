// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/marks.h"

#include "qml/diagram/drawing/paintersurface.h"

#include <QPainter>
#include <QPainterPath>

namespace castello {

namespace {

constexpr double kSide = 16; // every glyph is drawn on a square of this

QPainterPath polygon(std::initializer_list<QPointF> points)
{
    QPainterPath path;
    path.addPolygon(QPolygonF(QList<QPointF>(points)));
    path.closeSubpath();
    return path;
}

QPainterPath lines(std::initializer_list<QLineF> all)
{
    QPainterPath path;
    for (const QLineF &line : all) {
        path.moveTo(line.p1());
        path.lineTo(line.p2());
    }
    return path;
}

QPainterPath circle(double x, double y, double radius)
{
    QPainterPath path;
    path.addEllipse(QPointF(x, y), radius, radius);
    return path;
}

QPainterPath arc(double x, double y, double radius, double from, double length)
{
    const QRectF square(x - radius, y - radius, 2 * radius, 2 * radius);
    QPainterPath path;
    path.arcMoveTo(square, from);
    path.arcTo(square, from, length);
    return path;
}

/// All paths must run clockwise. The holes are reversed, so that every fill rule leaves them empty.
QPainterPath withHoles(QPainterPath path, std::initializer_list<QPainterPath> holes)
{
    for (const QPainterPath &hole : holes) {
        path.addPath(hole.toReversed());
    }
    return path;
}

QPainterPath crossOutline()
{
    QPolygonF outline;
    for (int arm = 0; arm < 4; ++arm) {
        outline += QTransform()
                       .translate(8, 8)
                       .rotate(45 + 90 * arm)
                       .map(QPolygonF(QList<QPointF> {{-1, -5}, {1, -5}, {1, -1}}));
    }
    QPainterPath path;
    path.addPolygon(outline);
    path.closeSubpath();
    return path;
}

/// On a square of kSide.
struct Figure
{
    QPainterPath filled {};
    QPainterPath stroked {};
    double width = 2.4;
};

Figure figureOf(CanvasLook::Mark mark, double angle)
{
    using CanvasLook::Mark;
    switch (mark) {
    case Mark::Plus:
        return {.stroked = lines({{8, 2.5, 8, 13.5}, {2.5, 8, 13.5, 8}})};
    case Mark::Minus:
        return {.stroked = lines({{2.5, 8, 13.5, 8}}), .width = 2.6};
    case Mark::Tilde: {
        QPainterPath wave(QPointF(2, 9.5));
        wave.cubicTo({5, 3.5}, {10, 14.5}, {14, 7});
        return {.stroked = wave};
    }
    case Mark::Spinner:
        return {.stroked = arc(8, 8, 5.2, 90 - angle, -270), .width = 2.6};
    case Mark::Power: {
        QPainterPath sign = arc(8, 8.5, 5.2, 130, 280);
        sign.addPath(lines({{8, 1.5, 8, 8}}));
        return {.stroked = sign, .width = 2};
    }
    case Mark::Dots:
        return {circle(2.5, 8, 2) + circle(8, 8, 2) + circle(13.5, 8, 2)};
    case Mark::HalfDisc:
        return {arc(8, 8, 5, 90, 180), circle(8, 8, 5), 2};
    case Mark::Triangle:
        return {withHoles(polygon({{8, 0.5}, {16, 15}, {0, 15}}),
            {polygon({{7, 5.5}, {9, 5.5}, {9, 10.5}, {7, 10.5}}),
                polygon({{7, 11.7}, {9, 11.7}, {9, 13.5}, {7, 13.5}})})};
    case Mark::Square: {
        QPainterPath square;
        square.addRoundedRect(1, 1, 14, 14, 2.5, 2.5);
        return {withHoles(square, {crossOutline()})};
    }
    case Mark::Diamond:
        return {polygon({{8, 0.5}, {15.5, 8}, {8, 15.5}, {0.5, 8}})};
    case Mark::Pause:
        return {.stroked = lines({{5, 3.5, 5, 12.5}, {11, 3.5, 11, 12.5}}), .width = 3.4};
    case Mark::Question:
        return {circle(8, 13.5, 1.7), arc(8, 5.5, 3.5, 180, -270)};
    case Mark::Ring:
        return {.stroked = circle(8, 8, 5), .width = 2};
    case Mark::Cross:
        return {.stroked = lines({{3.5, 3.5, 12.5, 12.5}, {12.5, 3.5, 3.5, 12.5}})};
    case Mark::Disc:
    case Mark::None:
        break;
    }
    return {};
}

} // namespace

void drawMark(
    Surface &surface, CanvasLook::Mark mark, const QColor &color, const QRectF &area, double angle)
{
    const double scale = area.width() / kSide;
    if (mark == CanvasLook::Mark::Disc) { // the usual mark, and a box is cheaper than a path
        surface.box(area.adjusted(2 * scale, 2 * scale, -2 * scale, -2 * scale), 6 * scale, color);
        return;
    }
    const Figure figure = figureOf(mark, angle);
    const QTransform place(scale, 0, 0, scale, area.left(), area.top());
    if (!figure.filled.isEmpty()) {
        surface.shape(place.map(figure.filled), color);
    }
    if (!figure.stroked.isEmpty()) {
        surface.shape(place.map(figure.stroked), {}, {color, figure.width * scale});
    }
}

void paintMark(QPainter *painter, CanvasLook::Mark mark, const QColor &color, const QRectF &area)
{
    painter->save();
    PainterSurface surface(painter, 1);
    drawMark(surface, mark, color, area);
    painter->restore();
}

} // namespace castello
