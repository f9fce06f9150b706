// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/importpage.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

void fillImportTable(QTreeWidget *table, const QList<ImportNote> &notes)
{
    using Kind = ImportNote::Kind;
    for (const Kind kind : {Kind::Read, Kind::Assumed, Kind::LeftOut, Kind::PassedBy}) {
        QList<QTreeWidgetItem *> rows;
        for (const ImportNote &note : notes) {
            if (note.kind == kind) {
                rows.append(new QTreeWidgetItem(
                    {note.subject, note.before, note.after, note.where(), note.reason}));
            }
        }
        if (rows.isEmpty()) {
            continue;
        }
        auto *section
            = new QTreeWidgetItem(table, {u"%1 (%2)"_s.arg(titleOf(kind)).arg(rows.size())});
        QFont bold = table->font();
        bold.setBold(true);
        section->setFont(0, bold);
        section->addChildren(rows);
        section->setFirstColumnSpanned(true);
        section->setExpanded(kind != Kind::PassedBy);
    }
}

/// Cells are cut; this has all of a row.
QString wholeRow(const QTreeWidgetItem *row)
{
    return row == nullptr || row->parent() == nullptr
        ? QString()
        : ImportNote {{}, {row->text(3)}, row->text(0), row->text(4), row->text(1), row->text(2)}
              .toString();
}

} // namespace

ImportPage::ImportPage(const QList<ImportNote> &notes, bool mayAsk, QWidget *parent)
    : QDialog(parent)
{
    setObjectName(u"importReport"_s);
    setWindowTitle(tr("Import"));
    auto *heading = new QLabel(tr("This castle was imported from your cluster. Nothing is saved or "
                                  "deployed yet; review what was assumed and left out."));
    heading->setWordWrap(true);
    auto *table = new QTreeWidget;
    table->setAccessibleName(tr("Settings that the import read, assumed or left out"));
    table->setHeaderLabels(
        {tr("Item"), tr("Original value"), tr("In the castle"), tr("Source"), tr("Reason")});
    table->setUniformRowHeights(true);
    table->setTabKeyNavigation(false);
    fillImportTable(table, notes);
    auto *detail = new QLabel;
    detail->setObjectName(u"importRow"_s);
    detail->setTextFormat(Qt::PlainText);
    detail->setWordWrap(true);
    detail->setAlignment(Qt::AlignTop);
    detail->setFixedHeight(3 * fontMetrics().lineSpacing());
    connect(table, &QTreeWidget::currentItemChanged, detail, [detail](const QTreeWidgetItem *row) {
        detail->setText(wholeRow(row));
    });

    auto *buttons = new QDialogButtonBox;
    QPushButton *open = buttons->addButton(tr("&Open the castle"), QDialogButtonBox::AcceptRole);
    open->setObjectName(u"importOpen"_s);
    open->setDefault(true);
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    connect(buttons->addButton(tr("Co&py the table"), QDialogButtonBox::ActionRole),
        &QPushButton::clicked,
        this,
        [notes] {
            QString text;
            for (const ImportNote &note : notes) {
                text += titleOf(note.kind) + u": "_s + note.toString() + u'\n';
            }
            QGuiApplication::clipboard()->setText(text);
        });
    if (mayAsk) {
        QPushButton *ask
            = buttons->addButton(tr("Query the m&achines"), QDialogButtonBox::ActionRole);
        ask->setObjectName(u"importAsk"_s);
        ask->setToolTip(tr("Reads from the machines in the talosconfig, without changing them"));
        connect(ask, &QPushButton::clicked, this, [this] {
            reject();
            Q_EMIT machinesWanted();
        });
    }
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *layout = new QVBoxLayout(this);
    layout->addWidget(heading);
    layout->addWidget(table);
    layout->addWidget(detail);
    layout->addWidget(buttons);
    resize(QSize(1200, 720).boundedTo(parent->size()));
    for (int column = 0; column < 4; ++column) {
        table->setColumnWidth(column, width() * (column == 0 ? 22 : 16) / 100);
    }
    table->setFocus();
}

} // namespace castello
