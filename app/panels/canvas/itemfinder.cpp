// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/itemfinder.h"

#include "model/providers/providerkind.h"
#include "qml/canvas/models/canvasviewmodel.h"
#include "qml/canvas/models/itemsearch.h"
#include "qml/theme/theme.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kWidth = 280;

} // namespace

ItemFinder::ItemFinder(CanvasViewModel *canvas, QWidget *view)
    : QFrame(view)
    , m_canvas(canvas)
    , m_text(new QLineEdit(this))
    , m_count(new QLabel(this))
{
    setObjectName(u"itemFinder"_s);
    setProperty("role", u"card"_s);
    setFixedWidth(kWidth);
    setContextMenuPolicy(Qt::PreventContextMenu); // the canvas's is about something else
    m_text->setObjectName(u"itemFinderText"_s);
    m_text->setPlaceholderText(tr("Name, address or %1").arg(usualKind().words().id));
    m_text->setAccessibleName(tr("Item to find"));
    m_count->setObjectName(u"itemFinderCount"_s);
    m_count->setProperty("role", u"muted"_s);
    auto *row = new QHBoxLayout(this);
    const int gap = Theme::instance()->gap();
    row->setContentsMargins(gap, gap, gap, gap);
    row->addWidget(m_text, 1);
    row->addWidget(m_count);
    connect(m_text, &QLineEdit::textEdited, this, &ItemFinder::search);
    hide();
}

void ItemFinder::open()
{
    show();
    raise();
    m_text->selectAll();
    m_text->setFocus(Qt::ShortcutFocusReason);
}

void ItemFinder::close()
{
    parentWidget()->setFocus(Qt::OtherFocusReason); // before the field goes, and takes it elsewhere
    hide();
}

void ItemFinder::search()
{
    m_canvas->selection()->clear();
    step(1);
}

/// From what is selected, so that a click in between counts; the first hit when that is none.
void ItemFinder::step(int direction)
{
    m_canvas->catchUp();
    const QStringList hits
        = searchItems(m_canvas->items()->items(), m_canvas->session()->castle(), m_text->text());
    const qsizetype count = hits.size();
    const qsizetype now = hits.indexOf(m_canvas->selection()->current());
    const qsizetype next = now < 0 || count == 0 ? 0 : (now + direction + count) % count;
    if (count > 0) {
        m_canvas->selection()->reveal(hits.at(next));
    }
    m_count->setText(m_text->text().isEmpty() ? QString()
            : count == 0                      ? tr("none", "hits of a search")
                         : tr("%1 of %2", "hits of a search").arg(next + 1).arg(count));
}

void ItemFinder::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape) {
        close();
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        step(event->modifiers().testFlag(Qt::ShiftModifier) ? -1 : 1);
    } else {
        QFrame::keyPressEvent(event);
    }
}

} // namespace castello
