// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/canvas/models/canvasviewport.h"

#include <QPointer>
#include <QSortFilterProxyModel>

namespace castello {

/// The items that get a QML delegate, through which screen readers find them: those in view or near
/// it. The view is taken in cells of a coarse grid, so that a small pan changes nothing. Of the
/// machines of a large cluster only the current one has a delegate; the outline lists them all.
class ViewportProxyModel : public QSortFilterProxyModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(
        castello::CanvasViewport *viewport READ viewport WRITE setViewport NOTIFY viewportChanged)

public:
    using QSortFilterProxyModel::QSortFilterProxyModel;

    [[nodiscard]] CanvasViewport *viewport() const { return m_viewport; }
    void setViewport(CanvasViewport *viewport);

Q_SIGNALS:
    void viewportChanged();

protected:
    [[nodiscard]] bool filterAcceptsRow(int row, const QModelIndex &parent) const override;

private:
    void look();

    QPointer<CanvasViewport> m_viewport;
    QRectF m_cells; ///< that are in view
};

} // namespace castello
