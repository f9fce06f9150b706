// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/flowlayout.h"

namespace castello {

FlowLayout::FlowLayout(int spacing)
{
    setSpacing(spacing);
    setContentsMargins({});
}

FlowLayout::~FlowLayout()
{
    qDeleteAll(m_items);
}

QLayoutItem *FlowLayout::takeAt(int index)
{
    return index >= 0 && index < m_items.size() ? m_items.takeAt(index) : nullptr;
}

QList<QRect> FlowLayout::placesFor(int width) const
{
    QList<QRect> places;
    QRect line;
    for (const QLayoutItem *item : m_items) {
        QRect place({line.isNull() ? 0 : line.width() + spacing(), line.top()}, item->sizeHint());
        if (!line.isNull() && place.right() >= width) {
            place.moveTo(0, line.bottom() + 1 + spacing());
            line = {};
        }
        line |= place;
        places.append(place);
    }
    return places;
}

int FlowLayout::heightForWidth(int width) const
{
    QRect whole;
    for (const QRect &place : placesFor(width)) {
        whole |= place;
    }
    return whole.height();
}

QSize FlowLayout::minimumSize() const
{
    QSize size(0, 0);
    for (const QLayoutItem *item : m_items) {
        size = size.expandedTo(item->sizeHint());
    }
    return size;
}

void FlowLayout::setGeometry(const QRect &area)
{
    QLayout::setGeometry(area);
    const QList<QRect> places = placesFor(area.width());
    for (qsizetype i = 0; i < places.size(); ++i) {
        m_items.at(i)->setGeometry(places.at(i).translated(area.topLeft()));
    }
}

} // namespace castello
