// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/runview/runtree.h"

#include "app/panels/runview/rundelegate.h"
#include "app/panels/runview/runmodel.h"
#include "model/base/duration.h"
#include "qml/theme/theme.h"

#include <QHeaderView>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kLongestStep {659};
constexpr int kConditionLetters = 16; ///< fewer say nothing
constexpr int kTitleLetters = 36; ///< of a step, with its indentation

} // namespace

RunTree::RunTree(RunModel *model, QWidget *parent)
    : QTreeView(parent)
{
    setObjectName(u"runSteps"_s);
    setAccessibleName(tr("Steps of the run"));
    setToolTip(tr("Select a machine or a step to see its messages"));
    setModel(model);
    setItemDelegate(new RunDelegate(this));
    setHeaderHidden(true);
    // A hovered cell would paint over the title that continues in it.
    setStyleSheet(u"QTreeView::item { background: transparent; border: none; }"_s);
    setAllColumnsShowFocus(true);
    setUniformRowHeights(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(RunModel::ConditionColumn, QHeaderView::Stretch);
    connect(Theme::instance(), &Theme::changed, viewport(), qOverload<>(&QWidget::update));
}

void RunTree::fitColumns()
{
    for (const int column : {RunModel::NameColumn, RunModel::StepsColumn}) {
        setColumnHidden(column, false);
        resizeColumnToContents(column);
    }
    m_nameWidth = columnWidth(RunModel::NameColumn);
    m_boxesWidth = columnWidth(RunModel::StepsColumn);
    const QString longest = durationText(kLongestStep);
    m_timeWidth = fontMetrics().horizontalAdvance(longest + longest);
    setColumnWidth(RunModel::TimeColumn, m_timeWidth);
    showWhatFits();
}

void RunTree::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    showWhatFits();
}

void RunTree::showWhatFits()
{
    const int condition = kConditionLetters * fontMetrics().averageCharWidth();
    const int left = viewport()->width() - m_nameWidth - condition;
    const bool hasTime = left >= m_timeWidth;
    const bool hasBoxes = left >= m_timeWidth + m_boxesWidth;
    setColumnHidden(RunModel::TimeColumn, !hasTime);
    setColumnHidden(RunModel::StepsColumn, !hasBoxes);
    // The title of a step continues in the column of the boxes.
    const int more = std::clamp(kTitleLetters * fontMetrics().averageCharWidth() - m_nameWidth,
        0,
        std::max(0, left - (hasTime ? m_timeWidth : 0)));
    setColumnWidth(RunModel::NameColumn, m_nameWidth + (hasBoxes ? 0 : more));
    if (hasBoxes) {
        setColumnWidth(RunModel::StepsColumn, std::max(m_boxesWidth, more));
    }
}

} // namespace castello
