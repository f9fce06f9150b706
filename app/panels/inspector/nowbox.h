// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QGridLayout;

namespace castello {

class FactBox;
struct InspectorFact;

/// The Live tab: what can be done with the item as it lives, and how it is.
class NowBox : public QWidget
{
    Q_OBJECT
public:
    explicit NowBox(QWidget *parent = nullptr);

    void tell(const QList<InspectorFact> &facts, const QList<QAction *> &commands);

private:
    QGridLayout *m_buttons;
    FactBox *m_facts;
    QWidget *m_empty;
    QList<QAction *> m_commands;
};

} // namespace castello
