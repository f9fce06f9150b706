// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSortFilterProxyModel>
#include <QTableView>
#include <QTextEdit>

namespace castello {

/// Rows of one height, so that it costs the same however many there are. Ctrl+C copies the current
/// one.
class LivingTable : public QTableView
{
    Q_OBJECT
public:
    /// All translated but `name`. `samples`: for each column a text as wide as it is; the empty one
    /// takes the rest.
    LivingTable(const QString &name,
        const QString &spokenName,
        QAbstractItemModel *source,
        const QStringList &samples);

    /// Both are asked about rows of the source, now and whenever these change.
    void setFilter(std::function<bool(int row)> accepts);
    void setOrder(std::function<bool(int row, int other, int column)> comesFirst);
    /// Shown where no row is.
    void setPlaceholder(const QString &text);
    /// Lower rows, for a table that must show all of them in little room.
    void makeDense();

    /// Of the source; -1 = none.
    [[nodiscard]] int chosenRow() const;
    void chooseRow(int row);

Q_SIGNALS:
    void chosen();
    void opened(); ///< by Enter or a double click

protected:
    void keyPressEvent(QKeyEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;

private:
    class Rows;

    Rows *m_rows;
    QStringList m_samples;
    QString m_placeholder;
};

/// All about one row, to be read and copied. Nothing in it is taken for markup.
class RowDetails : public QTextEdit
{
    Q_OBJECT
public:
    RowDetails(const QString &name, const QString &spokenName);
    /// The title stands out, as does what comes before the colon of each further line.
    void tell(const QString &title, const QStringList &lines);

private:
    QStringList m_told;
};

} // namespace castello
