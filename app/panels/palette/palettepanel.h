// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/workspace.h"
#include "model/edit/gestures.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QScrollArea;

namespace castello {

class PaletteTile;

/// What can be dragged onto the canvas, or added by Enter. Whoever shows the canvas follows its
/// signals.
class PalettePanel : public QWidget
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit PalettePanel(Workspace *workspace, QWidget *parent = nullptr);

    /// Scrolls to this one of paletteGroups(), and focuses its first tile. −1 focuses the search.
    void showGroup(int index);

Q_SIGNALS:
    void tileDragged(castello::PaletteKind kind, const QPoint &global);
    void tileDropped(castello::PaletteKind kind, const QPoint &global);
    void tileDragCancelled();
    /// To be added without a place: by key, click or a screen reader.
    void tileChosen(castello::PaletteKind kind);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Focuses the first usable tile from `place` on, in this direction; null if there is none.
    PaletteTile *focusTile(qsizetype place, int direction);
    void addTile(PaletteTile *tile);
    void offer();
    void filter();

    Workspace *m_workspace;
    QLineEdit *m_search;
    QLabel *m_nothing;
    QScrollArea *m_scroll = nullptr;
    QList<QWidget *> m_groups;
    QList<PaletteTile *> m_tiles;
};

} // namespace castello
