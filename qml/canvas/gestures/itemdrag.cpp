// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/gestures/itemdrag.h"

#include "model/base/text.h"
#include "qml/diagram/layout/metrics.h"

#include <array>
#include <cmath>

namespace castello {

namespace {

constexpr double kReach = 6; // scene units within which a line attracts

using Lines = std::array<double, 3>; ///< start, middle and end of an item on one axis

Lines linesAcross(const QRectF &area)
{
    return {area.left(), area.center().x(), area.right()};
}

Lines linesDown(const QRectF &area)
{
    return {area.top(), area.center().y(), area.bottom()};
}

struct Alignment
{
    double shift = 0;
    double line = 0;
};

/// The nearest line of another item that one of these lines can take.
std::optional<Alignment> alignment(
    const Lines &lines, const QList<QRectF> &others, Lines (*linesOf)(const QRectF &))
{
    std::optional<Alignment> nearest;
    for (const QRectF &other : others) {
        for (const double target : linesOf(other)) {
            for (const double line : lines) {
                const double shift = target - line;
                if (std::abs(shift) <= kReach
                    && (!nearest || std::abs(shift) < std::abs(nearest->shift))) {
                    nearest = Alignment {shift, target};
                }
            }
        }
    }
    return nearest;
}

} // namespace

ItemDrag::ItemDrag(Scene scene, CanvasLayout layout, QStringList keys, Kind kind)
    : m_scene(std::move(scene))
    , m_before(layout)
    , m_layout(std::move(layout))
    , m_keys(std::move(keys))
    , m_kind(kind)
    , m_first(*m_scene.find(m_keys.first()))
{ }

QString ItemDrag::name() const
{
    if (m_kind == Kind::Resize) {
        return Text::tr("Resize %1", "undo").arg(m_first.title);
    }
    return m_keys.size() == 1
        ? Text::tr("Move %1 in the diagram", "undo").arg(m_first.title)
        : Text::tr("Move %Ln item(s) in the diagram", "undo", int(m_keys.size()));
}

QPointF ItemDrag::aligned(const QPointF &distance)
{
    QList<QRectF> others {m_first.area}; // so that it can be put back
    for (const CanvasItem &item : std::as_const(m_scene.items)) {
        if (item.isFree() && !m_keys.contains(item.key)) {
            others.append(item.area);
        }
    }
    const QRectF wanted = m_first.area.translated(distance);
    const auto across = alignment(linesAcross(wanted), others, linesAcross);
    const auto down = alignment(linesDown(wanted), others, linesDown);
    m_verticalGuide = across ? std::optional(across->line) : std::nullopt;
    m_horizontalGuide = down ? std::optional(down->line) : std::nullopt;
    const double x = across ? wanted.left() + across->shift : snappedToGrid(wanted.left());
    const double y = down ? wanted.top() + down->shift : snappedToGrid(wanted.top());
    return QPointF(x, y) - m_first.area.topLeft();
}

bool ItemDrag::moveTo(const QPointF &distance)
{
    CanvasLayout layout = m_before;
    if (m_kind == Kind::Resize) {
        layout.notes[m_first.key].frameSize
            = QSizeF(snappedToGrid(m_first.area.width() + distance.x()),
                snappedToGrid(m_first.area.height() + distance.y()))
                  .expandedTo({kGrid, kGrid});
    } else if (!m_first.isFree()) {
        const bool isHost = m_first.shape == CanvasLook::Shape::Host;
        m_ghost = m_first.area.translated(isHost ? distance.x() : 0, isHost ? 0 : distance.y());
        layout.positions.insert(orderWith(m_scene, m_first.shape, m_first.key, m_ghost.center()));
    } else if (const QPointF shift = aligned(distance); !shift.isNull()) {
        for (const QString &key : std::as_const(m_keys)) {
            layout.positions.insert(key, m_scene.find(key)->area.topLeft() + shift);
        }
    }
    return std::exchange(m_layout, layout) != layout;
}

QHash<QString, QPointF> orderWith(
    const Scene &scene, CanvasLook::Shape shape, const QString &key, const QPointF &at)
{
    const bool isHost = shape == CanvasLook::Shape::Host;
    const auto along = [isHost](const QPointF &point) { return isHost ? point.x() : point.y(); };
    QMultiMap<double, QString> before;
    for (const CanvasItem &item : scene.items) {
        if (item.shape == shape) {
            before.insert(along(item.area.center()), item.key);
        }
    }
    QMultiMap<double, QString> after = before;
    after.removeIf([&key](const auto &entry) { return entry.value() == key; });
    after.insert(along(at), key);

    QHash<QString, QPointF> places;
    if (after.size() > 1 && after.values() != before.values()) {
        for (const QString &other : std::as_const(after)) {
            const auto rank = double(places.size());
            places.insert(other, isHost ? QPointF(rank, 0) : QPointF(0, rank));
        }
    }
    return places;
}

} // namespace castello
