// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/canvas/models/canvasviewmodel.h"

#include <QQuickPaintedItem>
#include <QTimer>

namespace castello {

/// The part of the diagram that is in view, on its dotted background.
class ScenePicture : public QQuickPaintedItem
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(castello::CanvasViewModel *canvas READ canvas WRITE setCanvas NOTIFY canvasChanged)

public:
    explicit ScenePicture(QQuickItem *parent = nullptr);

    [[nodiscard]] CanvasViewModel *canvas() const { return m_canvas; }
    void setCanvas(CanvasViewModel *canvas);
    void paint(QPainter *painter) override;

Q_SIGNALS:
    void canvasChanged();

protected:
    QSGNode *updatePaintNode(QSGNode *old, UpdatePaintNodeData *data) override;

private:
    void paintDots(QPainter *painter) const;
    void turnSpinners();

    CanvasViewModel *m_canvas = nullptr;
    QTimer m_turn;
    int m_spinnerAngle = 0;
};

} // namespace castello
