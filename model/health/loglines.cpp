// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/loglines.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

QString LogSource::toString() const
{
    switch (kind) {
    case Kind::Kernel:
        return machine;
    case Kind::Service:
        return machine + u'/' + name;
    case Kind::Container:
        break;
    }
    return QStringList {space, pod, name}.join(u'/');
}

QString withPlainTime(QString line)
{
    static const QRegularExpression prefix(
        uR"(\A(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.\d+)?Z(?: std(?:out|err) [FP](?= |\z))?)"_s);
    return line.replace(prefix, u"\\1Z"_s);
}

QStringList LogLines::take(QByteArrayView bytes)
{
    QStringList lines;
    m_rest.append(bytes);
    QByteArrayView rest = m_rest;
    for (;;) {
        const qsizetype end = rest.first(std::min(rest.size(), kLongestLine + 1)).indexOf('\n');
        if (end < 0 && rest.size() <= kLongestLine) {
            break;
        }
        give(rest.first(end < 0 ? kLongestLine : end), lines);
        rest = rest.sliced(end < 0 ? kLongestLine : end + 1);
    }
    m_rest = rest.toByteArray();
    return lines;
}

QStringList LogLines::finish()
{
    return m_rest.isEmpty() ? QStringList() : take("\n");
}

void LogLines::beginAgain()
{
    m_rest.clear();
    m_expectedAgain.clear();
    for (const size_t hash : m_given) {
        ++m_expectedAgain[hash];
    }
}

void LogLines::give(QByteArrayView line, QStringList &lines)
{
    const size_t hash = qHash(line);
    if (m_expectedAgain.value(hash) > 0) {
        --m_expectedAgain[hash];
        return;
    }
    m_expectedAgain.clear();
    m_given.push_back(hash);
    if (m_given.size() > kRemembered) {
        m_given.pop_front();
    }
    lines.append(printable(QString::fromUtf8(line)));
}

} // namespace castello
