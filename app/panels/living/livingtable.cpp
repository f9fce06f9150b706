// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/livingtable.h"

#include "qml/theme/theme.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QToolTip>

namespace castello {

using namespace Qt::StringLiterals;

class LivingTable::Rows : public QSortFilterProxyModel
{
public:
    using QSortFilterProxyModel::invalidateRowsFilter;
    using QSortFilterProxyModel::QSortFilterProxyModel;

    std::function<bool(int)> accepts = [](int) { return true; };
    std::function<bool(int, int, int)> comesFirst;

protected:
    bool filterAcceptsRow(int row, const QModelIndex &) const override { return accepts(row); }
    bool lessThan(const QModelIndex &one, const QModelIndex &other) const override
    {
        return comesFirst(one.row(), other.row(), one.column());
    }
};

LivingTable::LivingTable(const QString &name,
    const QString &spokenName,
    QAbstractItemModel *source,
    const QStringList &samples)
    : m_rows(new Rows(this))
    , m_samples(samples)
{
    setObjectName(name);
    setAccessibleName(spokenName);
    m_rows->setSourceModel(source);
    // Before the view hears of it, which would choose a neighbour that nobody asked for.
    connect(m_rows,
        &Rows::rowsAboutToBeRemoved,
        this,
        [this](const QModelIndex &, int first, int last) {
            if (currentIndex().row() >= first && currentIndex().row() <= last) {
                selectionModel()->clear();
            }
        });
    setModel(m_rows);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 10);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionResizeMode(int(samples.indexOf(QString())), QHeaderView::Stretch);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, &LivingTable::chosen);
    connect(this, &QTableView::doubleClicked, this, &LivingTable::opened);
}

void LivingTable::setFilter(std::function<bool(int)> accepts)
{
    m_rows->accepts = std::move(accepts);
    m_rows->invalidateRowsFilter();
}

void LivingTable::setOrder(std::function<bool(int, int, int)> comesFirst)
{
    m_rows->comesFirst = std::move(comesFirst);
    m_rows->sort(0);
}

void LivingTable::setPlaceholder(const QString &text)
{
    m_placeholder = text;
    viewport()->update();
}

void LivingTable::makeDense()
{
    verticalHeader()->setMinimumSectionSize(0);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 6);
}

int LivingTable::chosenRow() const
{
    return m_rows->mapToSource(selectedIndexes().value(0)).row();
}

void LivingTable::chooseRow(int row)
{
    if (row != chosenRow()) {
        const QModelIndex index = m_rows->mapFromSource(m_rows->sourceModel()->index(row, 0));
        selectionModel()->setCurrentIndex(
            index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
}

void LivingTable::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy)) {
        QStringList cells;
        for (const QModelIndex &cell : selectedIndexes()) {
            cells.append(cell.data().toString());
        }
        QGuiApplication::clipboard()->setText(cells.join(u'\t'));
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        Q_EMIT opened();
    } else if (event->key() == Qt::Key_Home || event->key() == Qt::Key_End) {
        selectRow(event->key() == Qt::Key_Home ? 0 : m_rows->rowCount() - 1);
    } else {
        QTableView::keyPressEvent(event);
    }
}

bool LivingTable::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip) {
        return QTableView::viewportEvent(event);
    }
    const auto *help = static_cast<QHelpEvent *>(event);
    const QModelIndex cell = indexAt(help->pos());
    const bool isElided
        = cell.isValid() && sizeHintForIndex(cell).width() > columnWidth(cell.column());
    QToolTip::showText(help->globalPos(), isElided ? cell.data().toString() : QString(), this);
    return true;
}

void LivingTable::paintEvent(QPaintEvent *event)
{
    QTableView::paintEvent(event);
    if (m_rows->rowCount() == 0) {
        QPainter painter(viewport());
        painter.setPen(Theme::instance()->textMuted());
        painter.drawText(viewport()->rect(), Qt::AlignCenter | Qt::TextWordWrap, m_placeholder);
    }
}

// Where room is short all columns give way, so that the one without a sample keeps its share.
void LivingTable::resizeEvent(QResizeEvent *event)
{
    QList<int> widths;
    for (const QString &sample : std::as_const(m_samples)) {
        widths.append(sample.isEmpty() || isColumnHidden(int(widths.size()))
                ? 0
                : fontMetrics().horizontalAdvance(sample) + 2 * Theme::instance()->wideGap());
    }
    const double share
        = std::min(1.0, viewport()->width() * 0.72 / std::reduce(widths.begin(), widths.end()));
    for (int column = 0; column < widths.size(); ++column) {
        if (widths.at(column) > 0) {
            setColumnWidth(column, int(widths.at(column) * share));
        }
    }
    QTableView::resizeEvent(event);
}

void LivingTable::focusInEvent(QFocusEvent *event)
{
    QTableView::focusInEvent(event);
    if (event->reason() == Qt::TabFocusReason && chosenRow() < 0) {
        selectRow(currentIndex().row()); // or the first arrow would pass over it
    }
}

RowDetails::RowDetails(const QString &name, const QString &spokenName)
{
    setObjectName(name);
    setAccessibleName(spokenName);
    setReadOnly(true);
    setUndoRedoEnabled(false);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
}

void RowDetails::tell(const QString &title, const QStringList &lines)
{
    const QStringList all = QStringList {title} + lines;
    if (std::exchange(m_told, all) == all) {
        return; // somebody may be reading it
    }
    clear();
    QTextCharFormat strong;
    strong.setFontWeight(QFont::DemiBold);
    QTextBlockFormat apart;
    apart.setTopMargin(Theme::instance()->smallGap());
    static const QRegularExpression beforeUnit(uR"((?<=\d) (?=(s|min|h)\b))"_s);
    QTextCursor cursor(document());
    cursor.insertText(title, strong);
    for (const QString &line : lines) {
        const qsizetype head = line.indexOf(u": ") + 1;
        cursor.insertBlock(apart);
        cursor.insertText(line.first(head), strong);
        cursor.insertText(line.sliced(head).replace(beforeUnit, u"\u00a0"_s), {});
    }
    moveCursor(QTextCursor::Start);
}

} // namespace castello
