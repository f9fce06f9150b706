// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFrame>

class QPushButton;

namespace castello {

/// A row of buttons, of which at most one is current.
class Segments : public QFrame
{
    Q_OBJECT
public:
    explicit Segments(const QString &spokenName);

    QPushButton *add(const QString &name, const QString &text);
    [[nodiscard]] QPushButton *at(int index) const { return m_buttons.at(index); }
    [[nodiscard]] int current() const { return m_current; }
    /// Does not emit chosen().
    void setCurrent(int index);

Q_SIGNALS:
    void chosen(int index);

private:
    QList<QPushButton *> m_buttons;
    int m_current = 0;
};

} // namespace castello
