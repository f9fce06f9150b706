// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/usagemodel.h"

namespace castello {

void UsageModel::setSeries(const QList<UsageSeries> &series, const QDateTime &now)
{
    m_now = now;
    if (!series.isEmpty()
        && std::ranges::equal(
            series, m_series, [](const UsageSeries &one, const UsageSeries &other) {
                return one.name == other.name && one.kind == other.kind;
            })) {
        m_series = series;
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
        return;
    }
    beginResetModel();
    m_series = series;
    endResetModel();
}

bool UsageModel::comesFirst(int row, int other, int column) const
{
    const auto amountOf = [this, column](const UsageSeries &series) {
        return series.isCurrent(m_now) ? amountAt(series, series.points.size() - 1, column)
                                       : std::nullopt;
    };
    return column == NameColumn ? row < other
                                : amountOf(m_series.at(row)) > amountOf(m_series.at(other));
}

QString UsageModel::titleOf(int column)
{
    return QStringList {tr("Name"), tr("CPU"), tr("Memory"), tr("Disk"), tr("Network")}.value(
        column);
}

std::optional<qint64> UsageModel::amountAt(const UsageSeries &series, qsizetype point, int column)
{
    const UsagePoint &at = series.points.at(point);
    if (column == DiskColumn) {
        return at.disk;
    }
    if (series.kind == UsageSeries::Kind::Claim) {
        return std::nullopt;
    }
    if (column == NetworkColumn) {
        return series.trafficAt(point).transform(
            [](const auto &both) { return both.first + both.second; });
    }
    return column == CpuColumn ? at.millicores : at.memory;
}

int UsageModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_series.size());
}

int UsageModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant UsageModel::data(const QModelIndex &index, int role) const
{
    const UsageSeries &series = m_series.at(index.row());
    if (role != Qt::DisplayRole) {
        return {};
    }
    if (index.column() == NameColumn) {
        return series.name;
    }
    if (!series.isCurrent(m_now)) {
        return index.column() == CpuColumn ? tr("not measured") : QString();
    }
    return series.textsAt(series.points.size() - 1).at(index.column() - 1);
}

QVariant UsageModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return orientation == Qt::Horizontal && role == Qt::DisplayRole ? titleOf(section) : QVariant();
}

} // namespace castello
