// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/usage.h"

#include <QWidget>

namespace castello {

/// What one machine, pod or claim used over time, a plot for each amount. The pointer or the arrow
/// keys choose the moment whose values are written; screen readers get these as its description.
class UsageChart : public QWidget
{
    Q_OBJECT
public:
    explicit UsageChart(QWidget *parent = nullptr);

    void setSeries(const std::optional<UsageSeries> &series);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;

private:
    [[nodiscard]] QList<int> columns() const;
    [[nodiscard]] QRectF plotArea(qsizetype place) const;
    [[nodiscard]] double xOf(qint64 time, const QRectF &area) const;
    [[nodiscard]] qsizetype point() const;
    void choose(std::optional<qint64> time);
    void paintPlot(QPainter &painter, int column, const QRectF &area) const;

    std::optional<UsageSeries> m_series;
    std::optional<qint64> m_moment; ///< nothing = the newest
};

} // namespace castello
