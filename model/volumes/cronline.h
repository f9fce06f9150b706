// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

#include <array>
#include <optional>

namespace castello {

/// A schedule of five numeric fields, in UTC. Source: Kubernetes, CronJob schedule syntax.
class CronLine
{
public:
    /// Nothing for any other text, including names of months and macros such as `@daily`.
    [[nodiscard]] static std::optional<CronLine> parse(const QString &text);

    /// The first scheduled time after `time`; invalid if there is none within five years.
    [[nodiscard]] QDateTime next(const QDateTime &time) const;

private:
    enum Field { Minute, Hour, Day, Month, Weekday };
    [[nodiscard]] bool has(Field field, int value) const;
    [[nodiscard]] bool isDueOn(QDate date) const;

    std::array<quint64, 5> m_values {}; ///< one bit for each value of a field
    bool m_needsBothDays = false; ///< otherwise either the day or the weekday suffices
};

} // namespace castello
