// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QRectF>

namespace castello {

/// A card, as far as other cards keep their distance from it.
struct Occupant
{
    QRectF area;
    bool isStackable = false; ///< two such cards need only kStackGap above each other
};

[[nodiscard]] bool isClear(const Occupant &card, const QList<Occupant> &others);

/// The nearest area that is clear of the others and has its top left corner in `corners`.
[[nodiscard]] QRectF nearestFreeArea(
    Occupant card, const QList<Occupant> &others, const QRectF &corners);

} // namespace castello
