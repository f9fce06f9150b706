// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/usagechart.h"

#include "app/panels/living/usagemodel.h"
#include "app/run/monitor/eventsmodel.h"
#include "qml/theme/theme.h"

#include <QAccessibleWidget>
#include <QKeyEvent>
#include <QPainter>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString momentText(qint64 time)
{
    return weekTimeText(QDateTime::fromSecsSinceEpoch(time)).chopped(3);
}

/// What the top of a plot stands for: the limit, or else a little more than the peak.
double ceilingOf(const UsageSeries &series, int column)
{
    const UsageSeries limits {series.kind, {}, {}, {}, {series.limit}};
    qint64 peak = 1;
    for (qsizetype point = 0; point < series.points.size(); ++point) {
        peak = std::max(peak, UsageModel::amountAt(series, point, column).value_or(0));
    }
    const qint64 limit = UsageModel::amountAt(limits, 0, column).value_or(0);
    return limit >= peak ? double(limit) : double(peak) * 1.2;
}

} // namespace

UsageChart::UsageChart(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(u"usageChart"_s);
    setAccessibleName(tr("Usage over time; the arrow keys choose the moment"));
    QAccessible::registerAccessibleInterface(new QAccessibleWidget(this, QAccessible::Chart));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(Theme::instance(), &Theme::changed, this, qOverload<>(&QWidget::update));
}

void UsageChart::setSeries(const std::optional<UsageSeries> &series)
{
    const bool isSame = series && m_series && series->id() == m_series->id();
    m_series = series;
    choose(isSame ? m_moment : std::nullopt);
}

QSize UsageChart::sizeHint() const
{
    return {0, fontMetrics().height() * 5};
}

QList<int> UsageChart::columns() const
{
    return m_series->kind == UsageSeries::Kind::Claim ? QList<int> {UsageModel::DiskColumn}
                                                      : QList<int> {UsageModel::CpuColumn,
                                                            UsageModel::MemoryColumn,
                                                            UsageModel::DiskColumn,
                                                            UsageModel::NetworkColumn};
}

QRectF UsageChart::plotArea(qsizetype place) const
{
    const int gap = Theme::instance()->gap();
    const int line = fontMetrics().height();
    const double step = double(width() - gap) / double(columns().size());
    return {gap + step * double(place), line + 4.0, step - gap, height() - 2.0 * line - 6};
}

double UsageChart::xOf(qint64 time, const QRectF &area) const
{
    const qint64 end = m_series->points.last().time;
    const qint64 span = std::max<qint64>(end - m_series->points.first().time, 1);
    return area.right() - area.width() * double(end - time) / double(span);
}

qsizetype UsageChart::point() const
{
    const QList<UsagePoint> &points = m_series->points;
    const auto found = m_moment ? std::ranges::lower_bound(points, *m_moment, {}, &UsagePoint::time)
                                : points.end();
    return std::min<qsizetype>(found - points.begin(), points.size() - 1);
}

void UsageChart::choose(std::optional<qint64> time)
{
    m_moment = time;
    QStringList said;
    if (m_series) {
        said << m_series->name << momentText(m_series->points.at(point()).time);
        for (const int column : columns()) {
            said << UsageModel::titleOf(column) + u' ' + m_series->textsAt(point()).at(column - 1);
        }
    }
    setAccessibleDescription(said.join(", "_L1));
    update();
}

void UsageChart::paintEvent(QPaintEvent *)
{
    const Theme &theme = *Theme::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QFont small = font();
    small.setPixelSize(theme.smallTextSize());
    painter.setFont(small);
    painter.setPen(hasFocus() ? theme.accent() : theme.border());
    hasFocus() ? painter.drawRect(rect().adjusted(1, 1, -1, -1))
               : painter.drawLine(0, 0, width(), 0);
    if (!m_series) {
        return;
    }
    for (qsizetype place = 0; const int column : columns()) {
        paintPlot(painter, column, plotArea(place++));
    }
    const QRectF foot(
        theme.gap(), plotArea(0).bottom(), width() - 2 * theme.gap(), fontMetrics().height());
    painter.setPen(theme.textMuted());
    painter.drawText(foot,
        Qt::AlignLeft | Qt::AlignVCenter,
        tr("Period: %1 to %2", "times")
            .arg(momentText(m_series->points.first().time),
                momentText(m_series->points.last().time)));
    if (m_moment) {
        painter.setPen(theme.text());
        painter.drawText(foot,
            Qt::AlignRight | Qt::AlignVCenter,
            tr("Usage at %1").arg(momentText(m_series->points.at(point()).time)));
    }
}

void UsageChart::paintPlot(QPainter &painter, int column, const QRectF &area) const
{
    const Theme &theme = *Theme::instance();
    const QList<UsagePoint> &points = m_series->points;
    painter.fillRect(area, theme.raised());
    const double ceiling = ceilingOf(*m_series, column);
    QList<QPolygonF> stretches; // with gaps between them, where nobody looked
    for (qsizetype at = 0; at < points.size(); ++at) {
        const auto amount = UsageModel::amountAt(*m_series, at, column);
        if (!amount || at == 0 || points.at(at).time - points.at(at - 1).time > kUsageGapSeconds) {
            stretches.emplace_back();
        }
        if (amount) {
            stretches.last() << QPointF(xOf(points.at(at).time, area),
                area.bottom() - area.height() * double(*amount) / ceiling);
        }
    }
    for (const QPolygonF &stretch : std::as_const(stretches)) {
        painter.setPen(
            QPen(theme.accent(), stretch.size() == 1 ? 4 : 1.5, Qt::SolidLine, Qt::RoundCap));
        stretch.size() == 1 ? painter.drawPoints(stretch) : painter.drawPolyline(stretch);
    }
    painter.setPen(theme.text());
    if (m_moment) {
        const double x = xOf(points.at(point()).time, area);
        painter.drawLine(QLineF(x, area.top(), x, area.bottom()));
    }
    const QString value = m_series->textsAt(point()).at(column - 1);
    const QString title = column == UsageModel::NetworkColumn && !value.isEmpty()
        ? value
        : UsageModel::titleOf(column) + u' ' + value;
    painter.drawText(QRectF(area.left(), 2, area.width(), area.top() - 2),
        Qt::AlignVCenter,
        painter.fontMetrics().elidedText(title, Qt::ElideRight, int(area.width())));
}

void UsageChart::keyPressEvent(QKeyEvent *event)
{
    const qsizetype all = m_series ? m_series->points.size() : 0;
    const QHash<int, qsizetype> steps {{Qt::Key_Left, -1},
        {Qt::Key_Right, 1},
        {Qt::Key_PageUp, -12},
        {Qt::Key_PageDown, 12},
        {Qt::Key_Home, -all},
        {Qt::Key_End, all}};
    if (!m_series || !steps.contains(event->key())) {
        QWidget::keyPressEvent(event);
        return;
    }
    const qsizetype next = std::max<qsizetype>(point() + steps[event->key()], 0);
    choose(next < all - 1 ? std::optional(m_series->points.at(next).time) : std::nullopt);
}

void UsageChart::mouseMoveEvent(QMouseEvent *event)
{
    for (qsizetype place = 0; m_series && place < columns().size(); ++place) {
        const QRectF area = plotArea(place);
        const double share = (event->position().x() - area.left()) / area.width();
        if (share >= 0 && share <= 1) {
            choose(qint64(std::lerp(double(m_series->points.first().time),
                double(m_series->points.last().time),
                share)));
        }
    }
}

void UsageChart::leaveEvent(QEvent *)
{
    choose({});
}

} // namespace castello
