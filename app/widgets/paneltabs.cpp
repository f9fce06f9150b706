// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/paneltabs.h"

#include "app/widgets/parts.h"

#include <QStackedLayout>
#include <QTabBar>

namespace castello {

using namespace Qt::StringLiterals;

PanelTabs::PanelTabs(const QString &name, const QString &spokenName)
    : m_tabs(new QTabBar)
    , m_bar(newRow({}, 4, {4, 2, 8, 0}))
    , m_pages(new QStackedLayout)
{
    setObjectName(name);
    m_tabs->setObjectName(name + u"Tabs"_s);
    m_tabs->setAccessibleName(spokenName);
    m_tabs->setExpanding(false);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setElideMode(Qt::ElideRight);
    m_bar->addWidget(m_tabs, 1, Qt::AlignBottom);
    setLayout(newColumn({newFrame(u"bar"_s, m_bar), {m_pages, 1}}, 0));
    connect(m_tabs, &QTabBar::currentChanged, m_pages, &QStackedLayout::setCurrentIndex);
    connect(m_tabs, &QTabBar::currentChanged, this, &PanelTabs::currentChanged);
}

void PanelTabs::add(QWidget *page, const QString &title)
{
    m_pages->addWidget(page);
    m_tabs->addTab(title);
}

void PanelTabs::addButton(QWidget *button)
{
    m_bar->addWidget(button);
}

void PanelTabs::setTitle(QWidget *page, const QString &title)
{
    m_tabs->setTabText(m_pages->indexOf(page), title);
}

void PanelTabs::setCurrent(QWidget *page)
{
    m_tabs->setCurrentIndex(m_pages->indexOf(page));
}

QWidget *PanelTabs::current() const
{
    return m_pages->currentWidget();
}

} // namespace castello
