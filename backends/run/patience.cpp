// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/run/patience.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

QStringList Patience::hear(const QList<Trouble> &troubles)
{
    constexpr std::chrono::seconds kMore = std::chrono::minutes(5);
    // Times, counts and ids make no news.
    static const QRegularExpression numbers(uR"(\S*\d\S*)"_s);
    QStringList news;
    m_lines.clear();
    for (bool &isUp : m_isUp) {
        isUp = true;
    }
    for (const Trouble &trouble : troubles) {
        m_isUp.insert(trouble.part, false);
        m_lines.append(trouble.toString());
        if (const QString gist = QString(m_lines.last()).remove(numbers); !m_heard.contains(gist)) {
            m_heard.insert(gist);
            news.append(m_lines.last());
        }
    }
    if (!news.isEmpty() || std::ranges::any_of(troubles, &Trouble::isUnderWay)) {
        m_end = std::clamp(m_spent + kMore, m_end, 4 * m_deadline);
    }
    return news;
}

QStringList Patience::cameUp() const
{
    return m_isUp.keys(true);
}

} // namespace castello
