// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/healthpanel.h"

#include "app/panels/living/backupcard.h"
#include "app/panels/living/livingtable.h"
#include "app/panels/living/rootcauseview.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"
#include "app/widgets/segments.h"
#include "app/workspace.h"

#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QSplitter>
#include <QStackedLayout>

namespace castello {

using namespace Qt::StringLiterals;

HealthPanel::HealthPanel(Workspace *workspace, QWidget *parent)
    : LivingPanel(workspace,
          tr("Hosts, machines, services, volumes and applications are listed here, with what is "
             "wrong and what to do."),
          parent)
    , m_workspace(workspace)
    , m_causes(new RootCauseView(&workspace->monitor))
    , m_foot(newColumn({}, 0, {16, 8, 16, 12}))
    , m_search(makeSearch(u"healthFilter"_s, tr("Filter the health list")))
    , m_actions(new QPushButton(tr("Actions")))
    , m_menu(new QMenu(this))
    , m_table(new LivingTable(u"healthTable"_s,
          tr("Health"),
          monitor().health(),
          {QString(), u"Deployment"_s, toText(HealthState::Progressing), u"00 h 00 min"_s}))
    , m_details(new RowDetails(u"healthDetails"_s, tr("Cause, consequence and remedy")))
{

    m_actions->setObjectName(u"healthActions"_s);
    m_actions->setMenu(m_menu);
    m_menu->setToolTipsVisible(true);
    m_table->setOrder([model = monitor().health()](int row, int other, int) {
        return comesBefore(model->items().at(row), model->items().at(other));
    });
    m_table->setPlaceholder(tr("Nothing matches the filter."));
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    auto *halves = new QSplitter(Qt::Vertical);
    halves->addWidget(m_table);
    halves->addWidget(m_details);
    halves->setSizes({6300, 3700});
    auto *pages = new QStackedLayout;
    QFrame *content = newFrame({}, pages);
    pages->addWidget(m_causes);
    pages->addWidget(newFrame(
        {}, newColumn({newRow({{m_search, 1}, m_actions}, 8, {16, 4, 16, 0}), {halves, 1}})));
    auto *view = new Segments(tr("Health"));
    view->add(u"healthByCause"_s, tr("By root cause"));
    QPushButton *all = view->add(u"healthAllItems"_s, tr("All items"));
    connect(m_causes, &RootCauseView::detailsWanted, all, &QPushButton::click);
    connect(m_causes, &RootCauseView::rebuilt, this, [this, all] { chainTab(all, {m_causes}); });
    connect(view, &Segments::chosen, this, [pages](int page) { turnPage(pages, page); });
    for (QShortcut *shortcut : addPageKeys(m_causes->findChild<QScrollArea *>(), this)) {
        // The table of all items needs these keys itself.
        connect(view, &Segments::chosen, shortcut, [shortcut](int page) {
            shortcut->setEnabled(page == 0);
        });
    }
    fill({newFrame(
             {}, newRow({newLabel(tr("Health"), u"heading"_s), nullptr, view}, 8, {4, 4, 4, 0}))},
        {content, newFrame({}, m_foot)});

    connect(&monitor(), &CastleMonitor::attentionChanged, this, [this](int before) {
        if (monitor().health()->attentionCount() > before && !m_table->underMouse()
            && !m_table->hasFocus()) {
            m_table->scrollToTop(); // where the trouble is
        }
    });
    connect(m_search, &QLineEdit::textChanged, this, &HealthPanel::filter);
    connect(m_menu, &QMenu::aboutToShow, this, &HealthPanel::fillMenu);
    connect(m_table, &QWidget::customContextMenuRequested, this, [this](const QPoint &point) {
        m_menu->popup(m_table->viewport()->mapToGlobal(point));
    });
    connect(m_table, &LivingTable::chosen, this, [this] {
        const int row = m_table->chosenRow();
        monitor().setSubject(row < 0 ? QString() : monitor().health()->items().at(row).id());
    });
    connect(m_table, &LivingTable::opened, this, &HealthPanel::reveal);
    connect(&monitor(), &CastleMonitor::changed, this, &HealthPanel::showNews);
    connect(&monitor(), &CastleMonitor::subjectChanged, this, &HealthPanel::showSubject);
    showNews();
}

HealthPanel::~HealthPanel()
{
    m_table->disconnect(this);
}

void HealthPanel::addBackupCard(QAction *backUp, QAction *restore)
{
    m_foot->addWidget(newBackupCard(m_workspace, backUp, restore));
}

void HealthPanel::filter()
{
    m_table->setFilter([model = monitor().health(), text = m_search->text()](int row) {
        const HealthItem &item = model->items().at(row);
        return text.isEmpty()
            || QStringList {item.name, kindText(item), toText(item.state), item.reason}
                   .join(u' ')
                   .contains(text, Qt::CaseInsensitive);
    });
}

void HealthPanel::showNews()
{

    m_table->viewport()->update(); // the ages
    showSubject();
}

// Of what is selected, and without a subject, it explains the worst trouble: a person came for
// that.
void HealthPanel::showSubject()
{
    const HealthModel &model = *monitor().health();
    std::optional<HealthItem> item = monitor().subject();
    {
        const QSignalBlocker quiet(m_table); // a subject may be filtered away
        m_table->chooseRow(item ? model.rowOf(item->id()) : -1);
    }
    m_actions->setEnabled(item.has_value());
    if (monitor().isSubjectSelected()) {
        const auto trouble = monitor().troubleOf(m_workspace->selection.current());
        item = trouble ? trouble : item;
    }
    if (!item && model.attentionCount() > 0) {
        item = model.troubles().first();
    }
    if (!item) {
        m_details->tell({}, {});
        m_details->setPlaceholderText(tr("Select a row for details and actions."));
        return;
    }
    const QString state = item->reason.isEmpty()
        ? toText(item->state)
        : u"%1 (%2)"_s.arg(toText(item->state), item->reason);
    const QString time = monitor().timeText(item->since);
    m_details->tell(u"%1 %2: %3"_s.arg(kindText(*item), item->name, state),
        explanationOf(*item)
            << (item->isSinceExact ? tr("Since: %1") : tr("First seen: %1")).arg(time));
}

void HealthPanel::reveal()
{
    if (const auto item = monitor().subject(); item && !item->items.isEmpty()) {
        m_workspace->selection.reveal(item->items.first());
        monitor().setSubject(item->id()); // which the selection has just changed
    }
}

void HealthPanel::fillMenu()
{
    m_menu->clear();
    const auto item = monitor().subject();
    m_menu->addAction(tr("Show on the canvas"), this, &HealthPanel::reveal)
        ->setEnabled(item && !item->items.isEmpty());
    m_menu->addActions(m_commands());
}

} // namespace castello
