// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/monitor/eventsmodel.h"

#include "app/widgets/style/icons.h"

#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;

void EventsModel::reset(const QList<CastleEvent> &events)
{
    beginResetModel();
    m_events
        = {events.crbegin(), events.crbegin() + std::min<qsizetype>(events.size(), kMostEvents)};
    m_ids.clear();
    for (const CastleEvent &event : std::as_const(m_events)) {
        m_ids.insert(event.id);
    }
    endResetModel();
}

void EventsModel::add(const QList<CastleEvent> &events)
{
    for (const CastleEvent &event : events) {
        if (m_ids.contains(event.id)) {
            remove(int(std::ranges::find(m_events, event.id, &CastleEvent::id) - m_events.begin()));
        }
        const int row
            = int(std::ranges::lower_bound(m_events, event.time, std::greater(), &CastleEvent::time)
                - m_events.begin());
        beginInsertRows({}, row, row);
        m_events.insert(row, event);
        m_ids.insert(event.id);
        endInsertRows();
        if (rowCount() > kMostEvents) {
            remove(kMostEvents);
        }
    }
}

void EventsModel::remove(int row)
{
    beginRemoveRows({}, row, row);
    m_ids.remove(m_events.takeAt(row).id);
    endRemoveRows();
}

int EventsModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_events.size());
}

int EventsModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant EventsModel::data(const QModelIndex &index, int role) const
{
    const CastleEvent &event = at(index.row());
    if (role == Qt::DisplayRole) {
        switch (index.column()) {
        case TimeColumn:
            return weekTimeText(event.time);
        case SubjectColumn:
            return event.subject;
        case ReasonColumn:
            return event.reason;
        default:
            return messageOf(event);
        }
    }
    if (index.column() == TimeColumn && role == Qt::DecorationRole) {
        return event.isWarning ? icon(u"warning"_s, IconTint::Warning)
                               : icon(u"ring"_s, IconTint::Muted);
    }
    if (index.column() == TimeColumn && role == Qt::AccessibleTextRole) {
        const QString line
            = QStringList {weekTimeText(event.time), event.subject, event.reason, messageOf(event)}
                  .join(", "_L1);
        return event.isWarning ? tr("Warning: %1").arg(line) : line;
    }
    return {};
}

QVariant EventsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
        ? QStringList {m_isLabTime ? tr("Lab time") : tr("Time"),
              tr("Object"),
              tr("Reason"),
              tr("Message")}
              .value(section)
        : QVariant();
}

void EventsModel::setLabTime(bool isLabTime)
{
    m_isLabTime = isLabTime;
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, 0);
}

QString weekTimeText(const QDateTime &time)
{
    return QLocale().toString(time.toLocalTime(), u"ddd HH:mm:ss");
}

} // namespace castello
