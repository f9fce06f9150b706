// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/palette/palettetile.h"

#include "app/widgets/itemmarks.h"
#include "qml/theme/theme.h"

#include <QApplication>
#include <QMouseEvent>
#include <QPainter>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kIconSide = 24;
constexpr double kDisabledOpacity = 0.55;

} // namespace

PaletteTile::PaletteTile(PaletteEntry entry, QWidget *parent)
    : QAbstractButton(parent)
    , m_entry(std::move(entry))
{
    setObjectName(u"paletteTile."_s + m_entry.id);
    setText(m_entry.label);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(m_entry.label);
    setReason({});
    connect(Theme::instance(), &Theme::changed, this, qOverload<>(&QWidget::update));
}

void PaletteTile::setReason(const QString &reason)
{
    setEnabled(reason.isEmpty());
    setAccessibleDescription(reason.isEmpty() ? m_entry.help : reason);
    setToolTip(reason.isEmpty()
            ? tr("%1\nClick to add it, or drag it onto the canvas.").arg(m_entry.help)
            : tr("%1\n%2", "what it is, and why it cannot be added").arg(m_entry.help, reason));
}

bool PaletteTile::matches(const QString &words) const
{
    return m_entry.label.contains(words, Qt::CaseInsensitive)
        || m_entry.help.contains(words, Qt::CaseInsensitive);
}

QSize PaletteTile::sizeHint() const
{
    return {kIconSide + 18 + fontMetrics().horizontalAdvance(text()),
        std::max(kIconSide, fontMetrics().height()) + 6};
}

void PaletteTile::paintEvent(QPaintEvent *)
{
    const Theme *theme = Theme::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setOpacity(isEnabled() ? 1 : kDisabledOpacity);
    const bool isHot = isEnabled() && (underMouse() || m_drag == Drag::Dragging);
    painter.setPen(hasFocus() ? QPen(theme->accent(), 2) : Qt::NoPen);
    painter.setBrush(isHot ? QBrush(theme->accentSoft()) : Qt::NoBrush);
    painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), theme->radius(), theme->radius());
    itemTile(m_entry.icon).paint(&painter, 4, (height() - kIconSide) / 2, kIconSide, kIconSide);
    const QRect label = rect().adjusted(kIconSide + 14, 0, 0, 0);
    painter.setPen(theme->text());
    painter.drawText(
        label, Qt::AlignVCenter, fontMetrics().elidedText(text(), Qt::ElideRight, label.width()));
}

void PaletteTile::mousePressEvent(QMouseEvent *event)
{
    if (m_drag == Drag::Dragging && event->button() != Qt::LeftButton) {
        cancelDrag();
    } else if (event->button() == Qt::LeftButton) {
        m_drag = Drag::Pressed;
        m_pressedAt = event->position().toPoint();
    }
}

void PaletteTile::mouseMoveEvent(QMouseEvent *event)
{
    const QPoint distance = event->position().toPoint() - m_pressedAt;
    if (m_drag == Drag::Pressed
        && distance.manhattanLength() >= QApplication::startDragDistance()) {
        m_drag = Drag::Dragging;
        setCursor(Qt::ClosedHandCursor);
    }
    if (m_drag == Drag::Dragging) {
        Q_EMIT dragged(m_entry.kind, event->globalPosition().toPoint());
    }
}

void PaletteTile::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const Drag drag = std::exchange(m_drag, Drag::None);
    unsetCursor();
    update();
    if (drag == Drag::Dragging) {
        Q_EMIT dropped(m_entry.kind, event->globalPosition().toPoint());
    } else if (drag == Drag::Pressed) {
        click();
    }
}

// Its first click has added one.
void PaletteTile::mouseDoubleClickEvent(QMouseEvent *) { }

void PaletteTile::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_drag == Drag::Dragging) {
        cancelDrag();
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        click();
    } else {
        QAbstractButton::keyPressEvent(event);
    }
}

void PaletteTile::focusOutEvent(QFocusEvent *event)
{
    if (m_drag == Drag::Dragging) {
        cancelDrag();
    }
    QAbstractButton::focusOutEvent(event);
}

void PaletteTile::cancelDrag()
{
    m_drag = Drag::Cancelled;
    unsetCursor();
    update();
    Q_EMIT dragCancelled();
}

} // namespace castello
