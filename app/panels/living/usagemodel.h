// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/usage.h"

#include <QAbstractTableModel>

namespace castello {

/// What machines, pods or claims used at their last measuring.
class UsageModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column { NameColumn, CpuColumn, MemoryColumn, DiskColumn, NetworkColumn, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void setSeries(const QList<UsageSeries> &series, const QDateTime &now);
    [[nodiscard]] const QList<UsageSeries> &series() const { return m_series; }
    /// By a column; by an amount the greatest first, and what is no longer measured last.
    [[nodiscard]] bool comesFirst(int row, int other, int column) const;

    [[nodiscard]] static QString titleOf(int column);
    /// Of any column but the name; nothing where it has none.
    [[nodiscard]] static std::optional<qint64> amountAt(
        const UsageSeries &series, qsizetype point, int column);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role) const override;

private:
    QList<UsageSeries> m_series;
    QDateTime m_now;
};

} // namespace castello
