// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/layout/freeplace.h"

#include "qml/diagram/layout/metrics.h"

#include <algorithm>

namespace castello {

namespace {

/// The area around `other` that `card` must not enter. No line can pass through a stack, so only
/// aligned cards form one: staggered cards could enclose a port.
QRectF surroundings(const Occupant &card, const Occupant &other)
{
    const bool isStack
        = card.isStackable && other.isStackable && card.area.left() == other.area.left();
    const double above = isStack ? kStackGap : kCardGap;
    return other.area.adjusted(-kCardGap, -above, kCardGap, above);
}

} // namespace

bool isClear(const Occupant &card, const QList<Occupant> &others)
{
    return std::ranges::none_of(others,
        [&card](const Occupant &other) { return surroundings(card, other).intersects(card.area); });
}

QRectF nearestFreeArea(Occupant card, const QList<Occupant> &others, const QRectF &corners)
{
    const QPointF wanted(std::round(std::clamp(card.area.left(), corners.left(), corners.right())),
        std::round(std::clamp(card.area.top(), corners.top(), corners.bottom())));
    card.area.moveTopLeft(wanted);
    if (isClear(card, others)) {
        return card.area;
    }
    // The nearest free place touches the surroundings of other cards.
    QList<double> lefts {wanted.x()};
    QList<double> tops {wanted.y()};
    for (const Occupant &other : others) {
        const QRectF around = surroundings(card, other);
        lefts << around.left() - card.area.width() << around.right();
        tops << around.top() - card.area.height() << around.bottom();
    }
    QRectF best;
    double shortest = std::numeric_limits<double>::infinity();
    for (const double left : std::as_const(lefts)) {
        for (const double top : std::as_const(tops)) {
            card.area.moveTo(left, top);
            const double distance = (card.area.topLeft() - wanted).manhattanLength();
            if (distance < shortest && corners.contains(left, top) && isClear(card, others)) {
                shortest = distance;
                best = card.area;
            }
        }
    }
    return best;
}

} // namespace castello
