// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/steadyscroll.h"

#include <QLayout>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

namespace castello {

namespace {

/// Sees each resize of the viewport before the area shortens the range of its scroll bar.
class ScrollKeeper : public QObject
{
public:
    explicit ScrollKeeper(QScrollArea *area)
        : QObject(area)
        , m_area(area)
    { }

    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Resize) {
            const auto *resize = static_cast<QResizeEvent *>(event);
            const QScrollBar *bar = m_area->verticalScrollBar();
            const int growth = resize->size().height() - resize->oldSize().height();
            const int below = bar->maximum() - bar->value() - m_padding;
            setPadding(bar->value() == 0 ? 0 : std::max(0, growth - below));
        }
        return false;
    }

private:
    void setPadding(int padding)
    {
        QLayout *layout = m_area->widget()->layout();
        layout->setContentsMargins(layout->contentsMargins()
            + QMargins(0, 0, 0, padding - std::exchange(m_padding, padding)));
    }

    QScrollArea *m_area;
    int m_padding = 0;
};

} // namespace

void keepScrollPosition(QScrollArea *area)
{
    area->viewport()->installEventFilter(new ScrollKeeper(area));
}

} // namespace castello
