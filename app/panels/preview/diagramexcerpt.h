// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"

#include <QWidget>

namespace castello {

/// The part of the diagram around one item. It hides itself if the item is not drawn.
class DiagramExcerpt : public QWidget
{
public:
    void showItem(const Scene &scene, const QString &item);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Scene m_scene;
    QString m_item;
    QRectF m_area;
};

} // namespace castello
