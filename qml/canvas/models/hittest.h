// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"

/// What is under the pointer. `reach` is how far beside a thin thing still counts, in scene units.
namespace castello {

/// The topmost item; null over the background. A frame of the user is hit at its title and edges.
[[nodiscard]] const CanvasItem *itemUnder(const Scene &scene, const QPointF &point);

/// The path of a visible line that can be removed; empty if there is none, or a card is there.
[[nodiscard]] QString lineUnder(
    const Scene &scene, CanvasLook::Flows flows, const QPointF &point, double reach);

/// The points of an item at which a new line can start.
[[nodiscard]] QList<QPointF> connectorsOf(const CanvasItem &item);

/// The item that has a connector at the point; may be null.
[[nodiscard]] const CanvasItem *connectorUnder(
    const Scene &scene, const QPointF &point, double reach);

} // namespace castello
