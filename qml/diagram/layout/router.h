// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"

namespace castello {

/// Gives each arrow a right-angled route that crosses no card, and a free place for its label.
/// Precondition: the cards keep the distances of freeplace.h.
void routeArrows(Scene &scene);

/// A segment as a rectangle with this margin on all sides.
[[nodiscard]] QRectF areaOfSegment(const QPointF &from, const QPointF &to, double margin);

} // namespace castello
