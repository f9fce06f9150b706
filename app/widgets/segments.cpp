// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/segments.h"

#include "app/widgets/parts.h"

#include <QPushButton>
#include <QSizePolicy>

namespace castello {

using namespace Qt::StringLiterals;

Segments::Segments(const QString &spokenName)
{
    setProperty("role", u"segments"_s);
    setAccessibleName(spokenName);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setLayout(newRow({}, 0, {2, 2, 2, 2}));
}

QPushButton *Segments::add(const QString &name, const QString &text)
{
    const int index = int(m_buttons.size());
    QPushButton *button = m_buttons.emplace_back(newButton(name, text, u"segment"_s));
    button->setCheckable(true);
    button->setChecked(index == m_current);
    button->setFocusPolicy(Qt::TabFocus);
    layout()->addWidget(button);
    // Not clicked(): a screen reader toggles a checkable button without a click.
    connect(button, &QPushButton::toggled, this, [this, index](bool isChecked) {
        if (isChecked != (index == m_current)) {
            setCurrent(index);
            Q_EMIT chosen(index);
        }
    });
    return button;
}

void Segments::setCurrent(int index)
{
    m_current = index;
    for (int at = 0; at < m_buttons.size(); ++at) {
        m_buttons.at(at)->setChecked(at == index);
    }
}

} // namespace castello
