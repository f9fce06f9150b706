// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/monitor/healthmodel.h"

#include "app/widgets/style/icons.h"

namespace castello {

using namespace Qt::StringLiterals;

void HealthModel::reset(const QList<HealthItem> &items, const QDateTime &now)
{
    beginResetModel();
    m_items.clear();
    m_rows.clear();
    m_counts.clear();
    m_troubled.clear();
    m_now = now;
    for (const HealthItem &item : items) {
        add(item);
    }
    endResetModel();
}

void HealthModel::apply(const HealthChanges &changes, const QDateTime &now)
{
    m_now = now;
    for (const HealthItem &item : changes.changed) {
        if (const int row = rowOf(item.id()); row >= 0) {
            --m_counts[std::exchange(m_items[row], item).state];
            count(item);
            Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
        } else {
            beginInsertRows({}, rowCount(), rowCount());
            add(item);
            endInsertRows();
        }
    }
    for (const QString &id : changes.gone) {
        if (const int row = rowOf(id); row >= 0) {
            remove(row);
        }
    }
}

void HealthModel::add(const HealthItem &item)
{
    m_rows.insert(item.id(), rowCount());
    m_items.append(item);
    count(item);
}

void HealthModel::count(const HealthItem &item)
{
    ++m_counts[item.state];
    item.needsAttention() ? void(m_troubled.insert(item.id())) : void(m_troubled.remove(item.id()));
}

void HealthModel::remove(int row)
{
    beginRemoveRows({}, row, row);
    const HealthItem item = m_items.takeAt(row);
    m_rows.remove(item.id());
    m_troubled.remove(item.id());
    --m_counts[item.state];
    for (int &other : m_rows) {
        other -= other > row ? 1 : 0;
    }
    endRemoveRows();
}

QList<HealthItem> HealthModel::troubles() const
{
    QList<HealthItem> troubles;
    for (const QString &id : m_troubled) {
        troubles.append(m_items.at(rowOf(id)));
    }
    std::ranges::sort(troubles, comesBefore);
    return troubles;
}

HealthState HealthModel::worstState() const
{
    HealthState worst = HealthState::Healthy;
    for (const auto &[state, count] : m_counts.asKeyValueRange()) {
        worst = count > 0 ? state : worst;
    }
    return worst;
}

int HealthModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_items.size());
}

int HealthModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant HealthModel::data(const QModelIndex &index, int role) const
{
    const HealthItem &item = m_items.at(index.row());
    if (role == Qt::DisplayRole) {
        switch (index.column()) {
        case NameColumn:
            return item.name;
        case KindColumn:
            return kindText(item);
        case StateColumn:
            return toText(item.state);
        default:
            return ageText(item, m_now);
        }
    }
    if (index.column() != NameColumn) {
        return {};
    }
    switch (role) {
    case Qt::DecorationRole:
        return healthIcon(item.state);
    case Qt::AccessibleTextRole:
        return QStringList {item.name, kindText(item), toText(item.state), ageText(item, m_now)}
            .join(", "_L1);
    case Qt::AccessibleDescriptionRole:
        return explanationOf(item).join(u'\n');
    default:
        return {};
    }
}

QVariant HealthModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
        ? QStringList {tr("Name"), tr("Kind"), tr("State"), tr("Duration", "how long")}.value(
              section)
        : QVariant();
}

QIcon healthIcon(HealthState state)
{
    switch (state) {
    case HealthState::Healthy:
        return icon(u"success"_s, IconTint::Ok);
    case HealthState::Progressing:
        return icon(u"ring"_s, IconTint::Accent);
    case HealthState::Suspended:
        return icon(u"stop"_s, IconTint::Warning);
    case HealthState::Unknown:
        return icon(u"information"_s, IconTint::Warning);
    case HealthState::Degraded:
        return icon(u"warning"_s, IconTint::Warning);
    case HealthState::Failed:
        break;
    }
    return icon(u"error"_s, IconTint::Error);
}

bool comesBefore(const HealthItem &one, const HealthItem &other)
{
    return std::tie(other.state, one.kind, one.name) < std::tie(one.state, other.kind, other.name);
}

} // namespace castello
