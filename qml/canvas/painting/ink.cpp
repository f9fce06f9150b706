// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/painting/ink.h"

#include "model/document/castledocument.h"
#include "qml/canvas/models/examples.h"
#include "qml/diagram/diagramexport.h"
#include "qml/diagram/drawing/marks.h"
#include "qml/diagram/drawing/paintersurface.h"

#include <QFile>
#include <QPainter>

namespace castello {

MarkInk::MarkInk(QQuickItem *parent)
    : QQuickPaintedItem(parent)
{
    connect(this, &MarkInk::changed, this, [this] { update(); });
}

void MarkInk::paint(QPainter *painter)
{
    paintMark(painter, CanvasLook::Mark(m_mark), m_color, boundingRect());
}

IconInk::IconInk(QQuickItem *parent)
    : QQuickPaintedItem(parent)
{
    connect(this, &IconInk::changed, this, [this] { update(); });
}

void IconInk::paint(QPainter *painter)
{
    if (!m_icon.isEmpty()) {
        PainterSurface(painter, 1).icon(boundingRect(), m_icon, m_color);
    }
}

ExampleInk::ExampleInk(QQuickItem *parent)
    : QQuickPaintedItem(parent)
{
    connect(this, &ExampleInk::changed, this, [this] {
        m_image = {};
        update();
    });
}

void ExampleInk::paint(QPainter *painter)
{
    if (QFile file(exampleFile(m_name)); m_image.isNull() && file.open(QIODevice::ReadOnly)) {
        const QList<Example> all = examples();
        m_image = diagramImage({.castle = CastleDocument::fromText(file.readAll()).castle().value(),
                                   .cloud = std::ranges::find(all, m_name, &Example::name)->cloud,
                                   .isDark = m_isDark},
            0.5);
    }
    if (m_image.isNull()) {
        return;
    }
    QRectF area({}, QSizeF(m_image.size()).scaled(size(), Qt::KeepAspectRatio));
    area.moveCenter(boundingRect().center());
    const QSize pixels = painter->deviceTransform().mapRect(area).size().toSize();
    painter->drawImage(
        area, m_image.scaled(pixels, Qt::IgnoreAspectRatio, Qt::SmoothTransformation));
}

} // namespace castello
