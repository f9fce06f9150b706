// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"
#include "qml/workspace/canvaslayout.h"

namespace castello {

/// A drag as the layout that it would give. Cards follow the pointer on the grid, or on the lines
/// of other cards. A host or a network changes its place among its kind.
class ItemDrag
{
public:
    enum class Kind { Move, Resize };

    /// The first key is of the item under the pointer.
    ItemDrag(Scene scene, CanvasLayout layout, QStringList keys, Kind kind = Kind::Move);

    /// `distance` is how far the pointer has moved, in scene units. Returns whether that changes
    /// the layout.
    bool moveTo(const QPointF &distance);

    [[nodiscard]] const CanvasLayout &layout() const { return m_layout; }
    /// Translated, for the undo list.
    [[nodiscard]] QString name() const;
    /// The outline of a host or a network at the pointer; else null.
    [[nodiscard]] QRectF ghost() const { return m_ghost; }
    /// The line of other items on which the dragged ones lie now, if any.
    [[nodiscard]] std::optional<double> verticalGuide() const { return m_verticalGuide; }
    [[nodiscard]] std::optional<double> horizontalGuide() const { return m_horizontalGuide; }

private:
    [[nodiscard]] QPointF aligned(const QPointF &distance);

    Scene m_scene; ///< when the drag began
    CanvasLayout m_before;
    CanvasLayout m_layout;
    QStringList m_keys;
    Kind m_kind;
    CanvasItem m_first;
    QRectF m_ghost;
    std::optional<double> m_verticalGuide;
    std::optional<double> m_horizontalGuide;
};

/// The positions that put a host or a network, which may be new, at a point among the others of its
/// kind. Empty if it is there already.
[[nodiscard]] QHash<QString, QPointF> orderWith(
    const Scene &scene, CanvasLook::Shape shape, const QString &key, const QPointF &at);

} // namespace castello
