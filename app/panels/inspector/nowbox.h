// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QGridLayout;

namespace castello {

class FactBox;
struct InspectorFact;

/// The top of the inspector: what can be done with the item as it lives, and how it is.
class NowBox : public QWidget
{
    Q_OBJECT
public:
    explicit NowBox(QWidget *parent = nullptr);

    /// It hides while it has neither.
    void tell(const QList<InspectorFact> &facts, const QList<QAction *> &commands);

private:
    QGridLayout *m_buttons;
    FactBox *m_facts;
    QList<QAction *> m_commands;
};

} // namespace castello
