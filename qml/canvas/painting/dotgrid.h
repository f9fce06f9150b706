// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QColor>
#include <QQuickItem>

namespace castello {

/// The dots that things land on, `spacing` pixels apart. One row is painted and shown many times: a
/// picture of all would take twice the canvas's memory.
class DotGrid : public QQuickItem
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QColor color MEMBER m_color NOTIFY changed)
    Q_PROPERTY(double spacing MEMBER m_spacing NOTIFY changed)
public:
    explicit DotGrid(QQuickItem *parent = nullptr);

Q_SIGNALS:
    void changed();

protected:
    QSGNode *updatePaintNode(QSGNode *old, UpdatePaintNodeData *data) override;
    void itemChange(ItemChange change, const ItemChangeData &data) override;

private:
    /// In pixels of the screen, which has `ratio` of them for one of ours.
    [[nodiscard]] QImage paintRow(double ratio) const;

    QColor m_color;
    double m_spacing = 20;
};

} // namespace castello
