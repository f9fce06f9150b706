// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/usagepanel.h"

#include "app/panels/living/livingtable.h"
#include "app/panels/living/usagechart.h"
#include "app/panels/living/usagemodel.h"
#include "app/widgets/spokenlabel.h"
#include "app/workspace.h"
#include "model/edit/itempath.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>

namespace castello {

using namespace Qt::StringLiterals;

UsagePanel::UsagePanel(Workspace *workspace, QWidget *parent)
    : LivingPanel(workspace, tr("Shows the last day's usage of machines, pods and PVCs."), parent)
    , m_search(makeSearch(u"usageFilter"_s, tr("Filter by name")))
    , m_kind(new QComboBox)
    , m_model(new UsageModel(this))
    , m_table(new LivingTable(u"usageTable"_s,
          tr("Usage"),
          m_model,
          {QString(),
              u"00000m (000%)"_s,
              u"000.0 MiB (00%)"_s,
              u"00.0 GiB (00%)"_s,
              u"00.0 KiB/s in, 00.0 KiB/s out"_s}))
    , m_chart(new UsageChart)
{
    m_kind->setObjectName(u"usageKind"_s);
    m_kind->addItems({tr("Machines"), tr("Pods"), tr("PVCs")}); // as UsageSeries::Kind
    auto *order = new QComboBox;
    order->setObjectName(u"usageOrder"_s);
    order->addItems(
        {tr("By name"), tr("By CPU"), tr("By memory"), tr("By disk"), tr("By network")});
    m_table->setOrder([model = m_model](int row, int other, int column) {
        return model->comesFirst(row, other, column);
    });
    m_table->setPlaceholder(tr("No measurements for this kind of resource."));
    fill({m_search, makeScopeBox(), m_kind, order}, {m_table, m_chart});
    setSpokenLabel(m_kind, tr("Kind of resource"));
    setSpokenLabel(order, tr("Sort order"));

    connect(order, &QComboBox::currentIndexChanged, this, [this](int column) {
        m_table->model()->sort(column);
    });
    connect(m_table->horizontalHeader(),
        &QHeaderView::sectionClicked,
        order,
        &QComboBox::setCurrentIndex);
    connect(m_search, &QLineEdit::textChanged, this, &UsagePanel::refresh);
    connect(m_kind, &QComboBox::currentIndexChanged, this, &UsagePanel::refresh);
    connect(m_table, &LivingTable::chosen, this, &UsagePanel::showChosen);
    connect(this, &LivingPanel::frontChanged, this, &UsagePanel::refresh);
    connect(this, &LivingPanel::scopeChanged, this, [this] {
        if (itemKindAt(scope()) >= ItemKind::Longhorn && m_kind->currentIndex() == 0) {
            m_kind->setCurrentIndex(int(UsageSeries::Kind::Pod)); // it has no machines of its own
        }
        refresh();
    });
    connect(&monitor(), &CastleMonitor::usageChanged, this, &UsagePanel::refresh);
    refresh();
}

UsagePanel::~UsagePanel()
{
    m_table->disconnect(this);
}

void UsagePanel::refresh()
{
    if (!isInFront()) {
        return;
    }
    const QString chosen = m_model->series().value(m_table->chosenRow()).name;
    const auto kind = UsageSeries::Kind(m_kind->currentIndex());
    QList<UsageSeries> listed;
    for (const UsageSeries &series : monitor().usage()) {
        if (series.kind == kind && concerns(series.items, scope())
            && series.name.contains(m_search->text(), Qt::CaseInsensitive)) {
            listed.append(series);
        }
    }
    m_model->setSeries(listed, monitor().health()->now());
    if (const auto again = std::ranges::find(listed, chosen, &UsageSeries::name);
        again != listed.end()) {
        m_table->chooseRow(int(again - listed.begin()));
    } else if (!listed.isEmpty()) {
        m_table->selectRow(0);
    }
    showChosen();
}

void UsagePanel::showChosen()
{
    const int row = m_table->chosenRow();
    m_chart->setSeries(row < 0 ? std::nullopt : std::optional(m_model->series().at(row)));
}

} // namespace castello
