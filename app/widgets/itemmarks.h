// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/edit/itempath.h"
#include "qml/workspace/livestate.h"

#include <QColor>
#include <QIcon>
#include <QString>

class QPainter;
class QRectF;

/// What stands for an item, a state or a severity wherever one is shown: each has a shape of its
/// own besides its colour.

namespace castello {

/// The name of its glyph (app/widgets/style/icons.h). `role` counts for groups and machines only.
[[nodiscard]] QString itemIcon(ItemKind kind, MachineRole role = MachineRole::Worker);
/// The same for the item at a path.
[[nodiscard]] QString itemIcon(const Castle &castle, const QString &path);

/// The same sign as on the canvas.
void paintState(QPainter &painter, const QRectF &square, ItemState state);

[[nodiscard]] QColor severityColor(Severity severity);
/// Octagon with a bar (error), triangle (warning), disc (hint).
void paintSeverity(QPainter &painter, const QRectF &square, Severity severity);

/// A glyph on a tile in the colour that its kind of item has on the canvas.
[[nodiscard]] QIcon itemTile(const QString &glyph);
/// The same for the item at a path.
[[nodiscard]] QIcon itemTile(const Castle &castle, const QString &path);

} // namespace castello
