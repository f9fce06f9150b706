// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/castleevent.h"

#include <QAbstractTableModel>
#include <QSet>

namespace castello {

/// A castle's events, the newest first; beyond kMostEvents the oldest go.
class EventsModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column { TimeColumn, SubjectColumn, ReasonColumn, MessageColumn, ColumnCount };
    static constexpr int kMostEvents = 20'000;

    using QAbstractTableModel::QAbstractTableModel;

    /// Both take them oldest first.
    void reset(const QList<CastleEvent> &events);
    void setLabTime(bool isLabTime); ///< for the header
    void add(const QList<CastleEvent> &events);

    [[nodiscard]] const CastleEvent &at(int row) const { return m_events.at(row); }

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(
        int section, Qt::Orientation orientation, int role) const override;

private:
    void remove(int row);

    QList<CastleEvent> m_events;
    QSet<QString> m_ids;
    bool m_isLabTime = false;
};

/// Weekday and local time: enough within a week.
[[nodiscard]] QString weekTimeText(const QDateTime &time);

} // namespace castello
