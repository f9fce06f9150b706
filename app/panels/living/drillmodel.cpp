// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/drillmodel.h"

#include "app/run/monitor/healthmodel.h"
#include "model/base/duration.h"
#include "qml/theme/theme.h"

#include <QPainter>

namespace castello {

void DrillModel::clear()
{
    beginResetModel();
    m_samples.clear();
    endResetModel();
}

void DrillModel::add(const Vitals &sample)
{
    if (m_samples.isEmpty()) {
        beginResetModel();
        m_samples.append(sample);
        endResetModel();
    } else {
        m_samples.append(sample);
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
        Q_EMIT headerDataChanged(Qt::Horizontal, CourseColumn, CourseColumn);
    }
}

std::chrono::milliseconds DrillModel::elapsed() const
{
    return m_samples.isEmpty() ? std::chrono::milliseconds()
                               : m_samples.last().time - m_samples.first().time;
}

int DrillModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() || m_samples.isEmpty() ? 0 : int(m_samples.first().gauges.size());
}

int DrillModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant DrillModel::data(const QModelIndex &index, int role) const
{
    const Gauge gauge = m_samples.last().gauges.value(index.row());
    if (role == Qt::DecorationRole && index.column() == TitleColumn) {
        return healthIcon(gauge.isWhole() ? HealthState::Healthy
                : gauge.isServing()       ? HealthState::Degraded
                                          : HealthState::Failed);
    }
    return role == Qt::DisplayRole
        ? QStringList {gauge.title(), gauge.stateText()}.value(index.column())
        : QVariant();
}

QVariant DrillModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    const QString course = m_samples.size() < 2
        ? tr("State over time")
        : tr("Last %1").arg(durationText(elapsed() < std::chrono::minutes(1)
                  ? elapsed()
                  : std::chrono::round<std::chrono::minutes>(elapsed())));
    return orientation == Qt::Horizontal && role == Qt::DisplayRole
        ? QStringList {tr("Component"), tr("Now"), course}.value(section)
        : QVariant();
}

CourseDelegate::CourseDelegate(DrillModel *model)
    : QStyledItemDelegate(model)
    , m_model(model)
{ }

void CourseDelegate::paint(
    QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    constexpr int kLeast = 3; // pixels
    constexpr QRgb kAmber = 0xf59e0b; // the theme's warning is for text, and looks brown as an area
    const Theme &theme = *Theme::instance();
    const QRect area = option.rect.adjusted(6, 3, -12, -3);
    const QList<Vitals> &samples = m_model->samples();
    const int start = area.left() + area.width() / 8; // left of it is the state before the drill
    const auto xOf = [&](const Vitals &it) {
        return start
            + int((area.right() - start) * (it.time - samples.first().time)
                / std::max(m_model->elapsed(), std::chrono::milliseconds(1)));
    };
    painter->fillRect(area, theme.raised());
    for (qsizetype at = 0; at + 1 < samples.size(); ++at) {
        const Gauge gauge = samples.at(at).gauges.value(index.row());
        const int height = gauge.isWhole() || !gauge.isServing()
            ? area.height()
            : std::max(kLeast, area.height() * gauge.up / gauge.wanted);
        const int left = at == 0 ? area.left() : xOf(samples.at(at));
        QColor colour = gauge.isWhole() ? theme.ok()
            : gauge.isServing()         ? QColor(kAmber)
                                        : theme.error();
        colour.setAlphaF(!gauge.isServing() ? 1.0F
                : theme.isDark()            ? 0.75F
                                            : 0.55F); // an outage stands out
        painter->fillRect(
            left, area.bottom() + 1 - height, xOf(samples.at(at + 1)) - left, height, colour);
    }
    painter->fillRect(start, option.rect.top(), 1, option.rect.height(), theme.error());
}

} // namespace castello
