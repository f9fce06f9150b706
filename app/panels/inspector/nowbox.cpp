// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/nowbox.h"

#include "app/panels/inspector/factbox.h"
#include "app/widgets/parts.h"
#include "qml/theme/theme.h"

#include <QAction>
#include <QGridLayout>
#include <QLabel>
#include <QToolButton>

namespace castello {

using namespace Qt::StringLiterals;

NowBox::NowBox(QWidget *parent)
    : QWidget(parent)
    , m_buttons(new QGridLayout)
    , m_facts(new FactBox(this))
    , m_empty(newParagraph(
          tr("There is no live data for this selection. Deploy the castle, and select one item."),
          u"muted"_s))
{
    setObjectName(u"inspectorNow"_s);

    m_buttons->setSpacing(Theme::instance()->smallGap());
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(16, 12, 16, 12);
    column->setSpacing(Theme::instance()->gap());
    column->addWidget(m_empty);
    column->addLayout(m_buttons); // above the facts, which come and go
    column->addWidget(m_facts);
    column->addStretch(1);
}

void NowBox::tell(const QList<InspectorFact> &facts, const QList<QAction *> &commands)
{
    m_facts->setFacts(facts);
    m_empty->setVisible(facts.isEmpty() && commands.isEmpty());
    if (std::exchange(m_commands, commands) == commands) {
        return;
    }
    for (QToolButton *old : findChildren<QToolButton *>()) {
        m_buttons->removeWidget(old);
        old->hide();
        old->deleteLater(); // it may be what was clicked
    }
    for (int place = 0; QAction * command : commands) {
        auto *button = new QToolButton(this);
        button->setObjectName(u"now."_s + command->objectName());
        button->setProperty("role", u"command"_s);
        button->setDefaultAction(command);
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        m_buttons->addWidget(button, place / 2, place % 2);
        button->show();
        ++place;
    }
}

} // namespace castello
