// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/drawscene.h"

#include "qml/diagram/drawing/itemdrawer.h"
#include "qml/diagram/layout/router.h"

namespace castello {

namespace {

class SceneDrawer
{
public:
    SceneDrawer(Surface &surface, const Scene &scene, const DrawOptions &options)
        : m_surface(surface)
        , m_scene(scene)
        , m_options(options)
        , m_items(surface, options)
    { }

    void draw()
    {
        using enum CanvasLook::Shape;
        QList<const CanvasItem *> items;
        for (const CanvasItem &item : m_scene.items) {
            if (isVisible(item.area | item.extent)) {
                items.append(&item);
            }
        }
        const auto drawAll = [&](std::initializer_list<CanvasLook::Shape> shapes) {
            for (const CanvasLook::Shape shape : shapes) {
                for (const CanvasItem *item : std::as_const(items)) {
                    if (item->shape == shape) {
                        m_items.draw(*item);
                    }
                }
            }
        };
        const QList<const SceneLine *> lines = visibleLines();
        drawAll({Area, Host, Row, Frame, Network});
        for (const SceneLine *line : lines) {
            drawLine(*line);
        }
        drawAll({Machine, Service, Balancer, Endpoint, Note});
        for (const SceneLine *line : lines) {
            line->lane ? drawDots(*line) : drawArrowhead(*line);
        }
        for (const CanvasItem *item : std::as_const(items)) {
            m_items.drawSigns(*item);
        }
    }

private:
    [[nodiscard]] bool isVisible(const QRectF &area) const
    {
        const double margin = m_items.atLeast(12, 16); // for signs, ports and rings
        return !m_options.visible
            || m_options.visible->intersects(area.adjusted(-margin, -margin, margin, margin));
    }

    /// The part that no other line draws.
    [[nodiscard]] static QList<QPointF> ownPoints(const SceneLine &line)
    {
        QList<QPointF> points = line.points;
        if (line.junction) {
            points.last().setY(*line.junction);
        }
        return points;
    }

    [[nodiscard]] QList<const SceneLine *> visibleLines() const
    {
        constexpr double kLaneZoom = 0.25; // from farther away, the lines of machines only blur
        QList<const SceneLine *> lines;
        for (const SceneLine &line : m_scene.lines) {
            if (!m_options.flows.testFlag(line.flow) || (line.lane && m_options.zoom < kLaneZoom)) {
                continue;
            }
            const QPointF end(
                line.points.last().x(), line.junction.value_or(line.points.last().y()));
            if (!line.lane || isVisible(areaOfSegment(line.points.first(), end, 0))) {
                lines.append(&line);
            }
        }
        return lines;
    }

    [[nodiscard]] Stroke strokeOf(const SceneLine &line) const
    {
        const bool isSelected = m_options.selected.contains(line.path);
        // Other lines of machines share their path, so they cannot show one machine's state.
        const bool isOwn = line.lane && line.points.size() == 2 && !line.junction;
        const ItemState state = isOwn ? m_scene.items.at(line.from).state : ItemState::Drawn;
        const DiagramColors &colors = m_items.colors();
        return {state == ItemState::Failed ? colors.palette.error : colors.ink(line.hue),
            isSelected          ? m_items.atLeast(4, 4)
                : line.isDashed ? 1.5
                                : m_items.atLeast(m_options.zoom < 0.5 ? 1 : 1.5, 2),
            line.isDashed || state == ItemState::Planned || state == ItemState::Failed};
    }

    void drawLine(const SceneLine &line)
    {
        QList<QPointF> points = ownPoints(line);
        if (!line.lane) { // the tip of the arrowhead is thinner than the line
            points.last() -= directionAtEnd(line) * 4;
        }
        m_surface.line(points, strokeOf(line));
    }

    [[nodiscard]] static QPointF directionAtEnd(const SceneLine &line)
    {
        const QPointF last = line.points.last() - line.points.at(line.points.size() - 2);
        return last / last.manhattanLength();
    }

    void drawArrowhead(const SceneLine &line)
    {
        const QColor color = strokeOf(line).color;
        const QPointF tip = line.points.last();
        const QPointF back = directionAtEnd(line) * -std::min(m_items.atLeast(7, 10), 14.0);
        const QPointF side(back.y() / 2, -back.x() / 2);
        QPainterPath head;
        head.addPolygon(QPolygonF(QList {tip, tip + back + side, tip + back - side, tip}));
        m_surface.shape(head, color);
        constexpr double kLabelZoom = 0.5; // from farther away, only some labels would be legible
        if (!line.labelArea.isNull() && m_options.zoom >= kLabelZoom) {
            const double lift = m_options.zoom < 0.9 ? 2 : 0; // the text grows towards its line
            m_items.drawName(line.labelArea.translated(0, -lift),
                line.label,
                {kLabelText.size, line.flow == CanvasLook::Flow::Traffic && !line.isDashed},
                color);
        }
    }

    void drawDots(const SceneLine &line)
    {
        const QColor color = strokeOf(line).color;
        const auto dot = [](const QPointF &center, double radius) {
            return areaOfSegment(center, center, radius);
        };
        if (m_options.zoom >= 0.55) {
            m_surface.box(dot(line.points.first(), 5), 5, m_items.colors().card, {color, 2});
        }
        if (!line.junction) {
            m_surface.box(dot(line.points.last(), 5), 5, color);
        } else if (m_options.zoom >= kDetailZoom) {
            m_surface.box(dot({line.points.last().x(), *line.junction}, 3), 3, color);
        }
    }

    Surface &m_surface;
    const Scene &m_scene;
    const DrawOptions &m_options;
    ItemDrawer m_items;
};

} // namespace

void drawScene(Surface &surface, const Scene &scene, const DrawOptions &options)
{
    SceneDrawer(surface, scene, options).draw();
}

} // namespace castello
