// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/painting/dotgrid.h"

#include <QPainter>
#include <QQuickWindow>
#include <QSGImageNode>

namespace castello {

namespace {

constexpr double kDotSize = 2;

} // namespace

DotGrid::DotGrid(QQuickItem *parent)
    : QQuickItem(parent)
{
    setFlag(ItemHasContents);
    connect(this, &DotGrid::changed, this, &DotGrid::update);
    connect(this, &DotGrid::widthChanged, this, &DotGrid::update);
    connect(this, &DotGrid::heightChanged, this, &DotGrid::update);
}

void DotGrid::itemChange(ItemChange change, const ItemChangeData &data)
{
    if (change == ItemDevicePixelRatioHasChanged) {
        update();
    }
    QQuickItem::itemChange(change, data);
}

QImage DotGrid::paintRow(double ratio) const
{
    const int size = std::max(1, qRound(kDotSize * ratio));
    QImage row(qCeil(width() * ratio), size, QImage::Format_ARGB32_Premultiplied);
    row.fill(Qt::transparent);
    QPainter painter(&row);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_color);
    for (int column = 0; column * m_spacing < width(); ++column) {
        painter.drawEllipse(
            qRound(((column + 0.5) * m_spacing - kDotSize / 2) * ratio), 0, size, size);
    }
    return row;
}

QSGNode *DotGrid::updatePaintNode(QSGNode *old, UpdatePaintNodeData *)
{
    delete old;
    if (size().isEmpty() || m_spacing <= 0) {
        return nullptr;
    }
    const double ratio = window()->effectiveDevicePixelRatio();
    const QImage picture = paintRow(ratio);
    QSGTexture *texture = window()->createTextureFromImage(picture);
    auto *rows = new QSGNode;
    for (int line = 0; line * m_spacing < height(); ++line) {
        const double top = std::round(((line + 0.5) * m_spacing - kDotSize / 2) * ratio) / ratio;
        QSGImageNode *row = window()->createImageNode();
        row->setTexture(texture);
        row->setOwnsTexture(line == 0);
        row->setRect({QPointF(0, top), QSizeF(picture.size()) / ratio});
        row->setSourceRect(picture.rect());
        rows->appendChildNode(row);
    }
    return rows;
}

} // namespace castello
