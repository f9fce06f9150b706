// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthreport.h"

#include <QAbstractTableModel>
#include <QIcon>
#include <QSet>

namespace castello {

/// The items of a castle's health, in no order. A change costs the same however many there are.
class HealthModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column { NameColumn, KindColumn, StateColumn, AgeColumn, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void reset(const QList<HealthItem> &items, const QDateTime &now);
    /// Ages follow `now` without a signal.
    void apply(const HealthChanges &changes, const QDateTime &now);

    [[nodiscard]] const QList<HealthItem> &items() const { return m_items; }
    [[nodiscard]] int rowOf(const QString &id) const { return m_rows.value(id, -1); }
    [[nodiscard]] const QDateTime &now() const { return m_now; } ///< by the castle's clock
    [[nodiscard]] int attentionCount() const { return int(m_troubled.size()); }
    /// Those that need attention, the worst first.
    [[nodiscard]] QList<HealthItem> troubles() const;
    [[nodiscard]] HealthState worstState() const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role) const override;

private:
    void add(const HealthItem &item);
    void count(const HealthItem &item);
    void remove(int row);

    QList<HealthItem> m_items;
    QHash<QString, int> m_rows; ///< by id
    QMap<HealthState, int> m_counts;
    QSet<QString> m_troubled; ///< ids
    QDateTime m_now;
};

/// Each state has a shape of its own besides its colour.
[[nodiscard]] QIcon healthIcon(HealthState state);
/// The worst first, then from the ground up.
[[nodiscard]] bool comesBefore(const HealthItem &one, const HealthItem &other);

} // namespace castello
