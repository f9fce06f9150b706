// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/log/calllog.h"

namespace castello {

CallLog::CallLog(LogCategory category, QString method, const QString &target)
    : m_category(category)
    , m_call(std::move(method) + u' ' + target.section(u'?', 0, 0))
{
    m_timer.start();
}

void CallLog::finish(const QString &status) const
{
    if (m_category != nullptr) {
        qCInfo(m_category).noquote()
            << QStringLiteral("%1 -> %2 (%3 ms)")
                   .arg(m_call, status, QString::number(m_timer.elapsed()));
    }
}

} // namespace castello
