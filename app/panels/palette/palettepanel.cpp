// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/palette/palettepanel.h"

#include "app/panels/palette/palettetile.h"
#include "qml/theme/theme.h"

#include <QApplication>
#include <QGridLayout>
#include <QKeyEvent>
#include <QScrollArea>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {
constexpr int kColumns = 2; ///< so the tile beside another is at `place ^ 1`
}

PalettePanel::PalettePanel(Workspace *workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
{
    setObjectName(u"palettePanel"_s);
    setAccessibleName(tr("Palette"));
    makeGrid();
    for (const PaletteEntry &entry : paletteEntries()) {
        addTile(new PaletteTile(entry, this));
    }
    m_grid->setRowStretch(m_grid->rowCount(), 1);
    connect(&workspace->session, &DocumentSession::documentChanged, this, &PalettePanel::offer);
    offer();
}

/// Scrolled, so that a low window cuts no tile off.
void PalettePanel::makeGrid()
{
    const Theme *theme = Theme::instance();
    auto *content = new QWidget;
    m_grid = new QGridLayout(content);
    m_grid->setContentsMargins(theme->wideGap(), theme->smallGap(), theme->wideGap(), theme->gap());
    m_grid->setSpacing(theme->gap() - 2);
    auto *scroll = new QScrollArea(this);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(content);
    auto *all = new QVBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->addWidget(scroll);
}

void PalettePanel::addTile(PaletteTile *tile)
{
    const int place = int(m_tiles.size());
    m_grid->addWidget(tile, place / kColumns, place % kColumns);
    tile->installEventFilter(this);
    m_tiles.append(tile);
    connect(tile, &PaletteTile::dragged, this, &PalettePanel::tileDragged);
    connect(tile, &PaletteTile::dropped, this, &PalettePanel::tileDropped);
    connect(tile, &PaletteTile::dragCancelled, this, &PalettePanel::tileDragCancelled);
    connect(tile, &PaletteTile::clicked, this, [this, tile] { Q_EMIT tileChosen(tile->kind()); });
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
        QString reason;
        if (!m_workspace->session.isReadable()) {
            reason = tr("The text has errors; fix them first.");
        } else if (const auto added = addFromPalette(m_workspace->session.castle(), tile->kind());
            !added) {
            reason = added.error().message;
        }
        tile->setReason(reason);
    }
    if (focused >= 0) {
        focusFirstOf({focused,
            focused ^ 1,
            focused + kColumns,
            (focused ^ 1) + kColumns,
            focused - kColumns,
            (focused ^ 1) - kColumns,
            0});
    }
}

PaletteTile *PalettePanel::focusFirstOf(const QList<qsizetype> &places)
{
    for (const qsizetype place : places) {
        if (PaletteTile *tile = m_tiles.value(place); tile != nullptr && tile->isEnabled()) {
            tile->setFocus();
            return tile;
        }
    }
    return nullptr;
}

// Up and down go by rows, and change the column only where the tile there cannot be added.
bool PalettePanel::eventFilter(QObject *watched, QEvent *event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
    if (key != Qt::Key_Up && key != Qt::Key_Down) {
        return QWidget::eventFilter(watched, event);
    }
    const qsizetype step = key == Qt::Key_Up ? -kColumns : kColumns;
    QList<qsizetype> places;
    for (qsizetype at = m_tiles.indexOf(watched) + step; at >= 0 && at <= m_tiles.size();
        at += step) {
        places << at << (at ^ 1);
    }
    if (PaletteTile *tile = focusFirstOf(places)) {
        findChild<QScrollArea *>()->ensureWidgetVisible(tile, 0, 0);
    }
    return true;
}

} // namespace castello
