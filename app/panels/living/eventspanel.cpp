// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/eventspanel.h"

#include "app/panels/living/livingtable.h"
#include "app/widgets/focus.h"
#include "app/workspace.h"

#include <QCheckBox>
#include <QLineEdit>

namespace castello {

using namespace Qt::StringLiterals;

EventsPanel::EventsPanel(Workspace *workspace, QWidget *parent)
    : LivingPanel(workspace,
          tr("Events from the provider, Talos, Kubernetes, Flux and Longhorn are kept for a week."),
          parent)
    , m_search(makeSearch(u"eventsFilter"_s, tr("Filter the events")))
    , m_warnings(new QCheckBox(tr("Only warnings")))
    , m_table(new LivingTable(u"eventsTable"_s,
          tr("Events"),
          monitor().events(),
          {u"Wed 00:00:00 MM"_s, u"controlplane-1/kubelet"_s, u"FailedScheduling"_s, QString()}))
    , m_details(new RowDetails(u"eventDetails"_s, tr("Event details")))
{
    m_warnings->setObjectName(u"eventsWarnings"_s);
    m_table->setPlaceholder(tr("No matching events in the last week."));
    m_details->setFixedHeight(fontMetrics().height() * 4);
    fill({m_search, m_warnings, makeScopeBox()}, {m_table, m_details});
    connect(m_search, &QLineEdit::textChanged, this, &EventsPanel::filter);
    connect(m_warnings, &QCheckBox::toggled, this, &EventsPanel::filter);
    connect(this, &LivingPanel::scopeChanged, this, &EventsPanel::filter);
    connect(m_table, &LivingTable::chosen, this, &EventsPanel::showChosen);
    connect(m_table->model(), &QAbstractItemModel::modelReset, this, &EventsPanel::showChosen);
    connect(m_table, &LivingTable::opened, this, [this, workspace] {
        if (const int row = m_table->chosenRow(); row >= 0) {
            workspace->selection.reveal(monitor().events()->at(row).items.value(0));
        }
    });
    filter();
    showChosen();
}

EventsPanel::~EventsPanel()
{
    m_table->disconnect(this);
}

void EventsPanel::filter()
{
    m_table->setFilter([model = monitor().events(),
                           text = m_search->text(),
                           item = scope(),
                           isAll = !m_warnings->isChecked()](int row) {
        const CastleEvent &event = model->at(row);
        const auto hasText
            = [&text](const QString &part) { return part.contains(text, Qt::CaseInsensitive); };
        return (isAll || event.isWarning) && concerns(event.items, item)
            && (hasText(event.subject) || hasText(event.reason) || hasText(event.message)
                || hasText(stableName(event.source)));
    });
}

void EventsPanel::showChosen()
{
    const int row = m_table->chosenRow();
    setShown(m_details, row >= 0, m_table);
    if (row >= 0) {
        const CastleEvent &event = monitor().events()->at(row);
        const QString time = monitor().timeText(event.time);
        m_details->tell(QStringList {event.subject, stableName(event.source), time}.join(u" · "_s),
            {event.reason + u": "_s + messageOf(event)});
    }
}

LivingPanel *EventsPanel::narrowedToSelection()
{
    m_table->hideColumn(EventsModel::SubjectColumn); // the details of a row have both
    m_table->hideColumn(EventsModel::ReasonColumn);
    m_details->setFixedHeight(fontMetrics().height() * 9);
    return LivingPanel::narrowedToSelection();
}

} // namespace castello
