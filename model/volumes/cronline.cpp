// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/volumes/cronline.h"

#include <QRegularExpression>
#include <QTimeZone>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Zero if the text is not a field with values in this range.
quint64 readCronField(const QString &text, int lowest, int highest)
{
    static const QRegularExpression form(uR"(\A(?:\*|(\d\d?)(?:-(\d\d?))?)(?:/([1-9]\d?))?\z)"_s);
    quint64 values = 0;
    for (const QString &term : text.split(u',')) {
        const auto match = form.match(term);
        const int first = match.hasCaptured(1) ? match.captured(1).toInt() : lowest;
        const bool isOpen = !match.hasCaptured(1) || match.hasCaptured(3);
        const int last = match.hasCaptured(2) ? match.captured(2).toInt()
            : isOpen                          ? highest
                                              : first;
        if (!match.hasMatch() || first < lowest || last < first || last > highest) {
            return 0;
        }
        for (int value = first; value <= last; value += std::max(match.captured(3).toInt(), 1)) {
            values |= quint64(1) << value;
        }
    }
    return values;
}

} // namespace

std::optional<CronLine> CronLine::parse(const QString &text)
{
    constexpr std::array kRanges {
        std::pair(0, 59), std::pair(0, 23), std::pair(1, 31), std::pair(1, 12), std::pair(0, 6)};
    const QStringList fields = text.split(u' ');
    if (fields.size() != qsizetype(kRanges.size())) {
        return std::nullopt;
    }
    CronLine line;
    for (size_t i = 0; i < kRanges.size(); ++i) {
        line.m_values.at(i)
            = readCronField(fields.at(qsizetype(i)), kRanges.at(i).first, kRanges.at(i).second);
        if (line.m_values.at(i) == 0) {
            return std::nullopt;
        }
    }
    line.m_needsBothDays = fields.at(Day) == u"*" || fields.at(Weekday) == u"*";
    return line;
}

bool CronLine::has(Field field, int value) const
{
    return ((m_values.at(field) >> value) & 1U) != 0;
}

bool CronLine::isDueOn(QDate date) const
{
    const bool isDay = has(Day, date.day());
    const bool isWeekday = has(Weekday, date.dayOfWeek() % 7);
    return has(Month, date.month()) && (m_needsBothDays ? isDay && isWeekday : isDay || isWeekday);
}

QDateTime CronLine::next(const QDateTime &time) const
{
    constexpr int kMinutesPerDay = 24 * 60;
    const QDateTime from = time.toUTC();
    const QDate end = from.date().addYears(5);
    int minute = from.time().msecsSinceStartOfDay() / 60'000 + 1;
    for (QDate date = from.date(); date < end; date = date.addDays(1), minute = 0) {
        for (minute = isDueOn(date) ? minute : kMinutesPerDay; minute < kMinutesPerDay; ++minute) {
            if (has(Hour, minute / 60) && has(Minute, minute % 60)) {
                return {date, QTime(minute / 60, minute % 60), QTimeZone::UTC};
            }
        }
    }
    return {};
}

} // namespace castello
