// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/palette/palettepanel.h"

#include "app/panels/palette/palettetile.h"
#include "app/widgets/parts.h"

#include <QApplication>
#include <QBoxLayout>
#include <QEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>

namespace castello {

using namespace Qt::StringLiterals;

PalettePanel::PalettePanel(Workspace *workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_search(new QLineEdit)
    , m_nothing(newParagraph(
          tr("Nothing matches. Any chart can be added as “Other Helm chart”."), u"muted"_s))
{
    setObjectName(u"palettePanel"_s);
    setAccessibleName(tr("Palette"));
    m_search->setObjectName(u"paletteSearch"_s);
    m_search->setPlaceholderText(tr("Find an item or chart"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_search->installEventFilter(this);
    m_nothing->hide();
    QBoxLayout *groups = newColumn({m_nothing}, 10, {12, 4, 4, 8});
    m_scroll = newScrollArea(newFrame({}, groups));
    setLayout(newColumn({newRow({m_search}, 0, {12, 10, 12, 0}), {m_scroll, 1}}));
    const QList<PaletteEntry> entries = paletteEntries();
    for (const PaletteGroup &group : paletteGroups()) {
        QBoxLayout *tiles
            = newColumn({newRow({newLabel(group.title, u"overline"_s)}, 0, {4, 0, 0, 4})}, 0);
        groups->addWidget(m_groups.emplace_back(newFrame({}, tiles)));
        m_groups.last()->setAccessibleName(group.title);
        for (const PaletteKind kind : group.kinds) {
            addTile(new PaletteTile(
                *std::ranges::find(entries, kind, &PaletteEntry::kind), m_groups.last()));
            tiles->addWidget(m_tiles.last());
        }
    }
    groups->addStretch(1);
    connect(m_search, &QLineEdit::textChanged, this, &PalettePanel::filter);
    connect(m_search, &QLineEdit::returnPressed, this, [this] { focusTile(0, 1); });
    connect(&workspace->session, &DocumentSession::documentChanged, this, &PalettePanel::offer);
    offer();
}

void PalettePanel::showGroup(int index)
{
    m_search->setFocus();
    if (const QWidget *group = m_groups.value(index)) {
        m_search->clear();
        focusTile(m_tiles.indexOf(group->findChild<PaletteTile *>()), 1);
        // A palette that was just opened has no geometry yet.
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        m_scroll->verticalScrollBar()->setValue(group->y());
    }
}

void PalettePanel::addTile(PaletteTile *tile)
{
    tile->installEventFilter(this);
    m_tiles.append(tile);
    connect(tile, &PaletteTile::dragged, this, &PalettePanel::tileDragged);
    connect(tile, &PaletteTile::dropped, this, &PalettePanel::tileDropped);
    connect(tile, &PaletteTile::dragCancelled, this, &PalettePanel::tileDragCancelled);
    connect(tile, &PaletteTile::clicked, this, [this, tile] { Q_EMIT tileChosen(tile->kind()); });
}

void PalettePanel::filter()
{
    const QString words = m_search->text().trimmed();
    for (QWidget *group : std::as_const(m_groups)) {
        const QList<PaletteTile *> tiles = group->findChildren<PaletteTile *>();
        for (PaletteTile *tile : tiles) {
            tile->setVisible(tile->matches(words)
                || group->accessibleName().contains(words, Qt::CaseInsensitive));
        }
        group->setHidden(std::ranges::all_of(tiles, &QWidget::isHidden));
    }
    m_nothing->setVisible(std::ranges::all_of(m_groups, &QWidget::isHidden));
}

/// What cannot be added now says why.
void PalettePanel::offer()
{
    const qsizetype focused = m_tiles.indexOf(QApplication::focusWidget());
    if (focused >= 0) {
        m_tiles[focused]
            ->clearFocus(); // handed on by Qt, it would scroll the tiles under the pointer
    }
    for (PaletteTile *tile : std::as_const(m_tiles)) {
        tile->setReason(m_workspace->session.isReadable()
                ? obstacleToAdding(m_workspace->session.castle(), tile->kind())
                : tr("The castle file has errors; fix them first."));
    }
    if (focused >= 0 && focusTile(focused, 1) == nullptr && focusTile(focused, -1) == nullptr) {
        m_search->setFocus();
    }
}

PaletteTile *PalettePanel::focusTile(qsizetype place, int direction)
{
    for (; place >= 0 && place < m_tiles.size(); place += direction) {
        if (PaletteTile *tile = m_tiles.at(place); tile->isEnabled() && !tile->isHidden()) {
            tile->setFocus();
            return tile;
        }
    }
    return nullptr;
}

bool PalettePanel::eventFilter(QObject *watched, QEvent *event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
    if (key != Qt::Key_Up && key != Qt::Key_Down) {
        return QWidget::eventFilter(watched, event);
    }
    const int direction = key == Qt::Key_Up ? -1 : 1;
    if (PaletteTile *tile = focusTile(m_tiles.indexOf(watched) + direction, direction)) {
        m_scroll->ensureWidgetVisible(tile, 0, 0);
    } else if (direction < 0) {
        m_search->setFocus();
    }
    return true;
}

} // namespace castello
