// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/lifetime.h"

#include <QCoreApplication>

#include <array>
#include <utility>

namespace castello {

using namespace std::chrono;

namespace {

constexpr minutes kLongest = days(3650);
constexpr std::array kUnits {
    std::pair {u'd', minutes(days(1))},
    std::pair {u'h', minutes(hours(1))},
    std::pair {u'm', minutes(1)},
};

} // namespace

Result<Lifetime> Lifetime::parse(QStringView text)
{
    for (const auto &[letter, unit] : kUnits) {
        bool isNumber = false;
        const int number = text.endsWith(letter) ? text.chopped(1).toInt(&isNumber) : 0;
        if (isNumber && number > 0 && number <= kLongest / unit) {
            return Lifetime {number * unit};
        }
    }
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate("castello::Lifetime",
            "“%1” is not a valid duration; use a whole number followed by m (minutes), h (hours) "
            "or d (days), for example 12h")
            .arg(text));
}

QString Lifetime::toString() const
{
    for (const auto &[letter, unit] : kUnits) {
        if (length >= unit && length % unit == minutes(0)) {
            return QString::number(length / unit) + letter;
        }
    }
    return QStringLiteral("0m");
}

} // namespace castello
