// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/drill.h"

#include <QAbstractTableModel>
#include <QStyledItemDelegate>

namespace castello {

/// A row for each gauge of a drill: how it is now, and its course.
class DrillModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column { TitleColumn, NowColumn, CourseColumn, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void clear();
    void add(const Vitals &sample);
    [[nodiscard]] const QList<Vitals> &samples() const { return m_samples; }
    [[nodiscard]] std::chrono::milliseconds elapsed() const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role) const override;

private:
    QList<Vitals> m_samples;
};

/// Draws a gauge's course as a strip in the colour of its state. While the gauge is degraded, the
/// strip is as high as its share that is up.
class CourseDelegate : public QStyledItemDelegate
{
    Q_OBJECT
public:
    /// The model is its parent.
    explicit CourseDelegate(DrillModel *model);
    void paint(QPainter *painter,
        const QStyleOptionViewItem &option,
        const QModelIndex &index) const override;

private:
    const DrillModel *m_model;
};

} // namespace castello
