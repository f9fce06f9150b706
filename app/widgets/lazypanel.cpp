// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/lazypanel.h"

#include "app/widgets/parts.h"

#include <QShowEvent>
#include <QSizePolicy>

namespace castello {

LazyPanel::LazyPanel(const QString &name, const QString &title, Maker maker)
    : m_maker(std::move(maker))
{
    setObjectName(name);
    setAccessibleName(title);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setLayout(newColumn({}));
}

QWidget *LazyPanel::content()
{
    if (m_content == nullptr) {
        m_content = m_maker();
        m_content->setMinimumSize(1, 1); // a panel never enlarges the window
        layout()->addWidget(m_content);
        m_content->show();
    }
    return m_content;
}

void LazyPanel::setHeld(bool isHeld)
{
    m_isHeld = isHeld;
    if (!isHeld && isVisible()) {
        content();
    }
}

void LazyPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!m_isHeld) {
        content();
    }
}

} // namespace castello
