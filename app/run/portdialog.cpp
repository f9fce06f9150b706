// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/portdialog.h"

#include "qml/theme/theme.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// What needs a person first.
QString pageOf(const PortReport &report)
{
    using enum PortRow::Fate;
    QString page;
    for (const PortRow::Fate fate : {Refused, Manual, Changed, Same}) {
        QString rows;
        for (const PortRow &row : report.rows) {
            if (row.fate == fate) {
                rows += u"<tr><td width='32%'><code>%1</code></td><td>%2</td></tr>"_s.arg(
                    row.subject.toHtmlEscaped(), row.outcome.toHtmlEscaped());
            }
        }
        if (!rows.isEmpty()) {
            page += u"<h3>%1</h3><table width='100%' cellpadding='3'>%2</table>"_s.arg(
                titleOf(fate).toHtmlEscaped(), rows);
        }
    }
    return page;
}

} // namespace

PortDialog::PortDialog(const Castle &castle, const QString &cloud, QWidget *parent)
    : QDialog(parent)
    , m_buttons(new QDialogButtonBox(QDialogButtonBox::Close))
{
    setObjectName(u"portDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(
        tr("Castle %1 on provider %2: cloud portability report").arg(castle.name, cloud));
    const PortReport report = portReport(castle, cloud);
    auto *page = new QTextBrowser;
    page->setObjectName(u"portRows"_s);
    page->setAccessibleName(tr("Cloud portability report"));
    page->setHtml(pageOf(report));
    auto *cost = new QLabel(tr("Cost: %1").arg(report.cost));
    cost->setObjectName(u"portCost"_s);
    cost->setTextFormat(Qt::PlainText);
    cost->setWordWrap(true);
    auto *column = new QVBoxLayout(this);
    column->setSpacing(Theme::instance()->wideGap());
    column->addWidget(page);
    column->addWidget(cost);
    column->addWidget(m_buttons);
    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    resize(760, 620);
}

void PortDialog::askToContinue()
{
    m_buttons->setStandardButtons(QDialogButtonBox::Cancel);
    m_buttons->addButton(tr("C&ontinue the deploy"), QDialogButtonBox::AcceptRole)
        ->setObjectName(u"portContinue"_s);
}

} // namespace castello
