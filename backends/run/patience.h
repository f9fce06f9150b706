// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/trouble.h"

#include <QMap>
#include <QSet>
#include <QStringList>

#include <chrono>

namespace castello {

/// How long a step is waited for: its deadline, and beyond it while the layer below pulls images or
/// says something new, up to four times as long.
class Patience
{
public:
    explicit Patience(std::chrono::seconds deadline)
        : m_deadline(deadline)
        , m_end(deadline)
    { }

    void spend(std::chrono::seconds time) { m_spent += time; }
    /// Returns the lines that were not said before.
    QStringList hear(const QList<Trouble> &troubles);

    [[nodiscard]] std::chrono::seconds spent() const { return m_spent; }
    [[nodiscard]] std::chrono::seconds left() const { return m_end - m_spent; }
    /// What was heard last.
    [[nodiscard]] const QStringList &lines() const { return m_lines; }
    /// Parts that had trouble and have none now.
    [[nodiscard]] QStringList cameUp() const;

private:
    std::chrono::seconds m_deadline;
    std::chrono::seconds m_end;
    std::chrono::seconds m_spent {0};
    QStringList m_lines;
    QSet<QString> m_heard;
    QMap<QString, bool> m_isUp;
};

} // namespace castello
