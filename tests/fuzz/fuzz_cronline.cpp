// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/volumes/cronline.h"

#include <QTimeZone>

#include <cstdint>
#include <cstdlib>

/// The next time of a schedule is a whole minute in the future.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const auto line
        = castello::CronLine::parse(QString::fromUtf8(QByteArrayView(data, qsizetype(size))));
    const QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'001, QTimeZone::UTC);
    const QDateTime next = line ? line->next(now) : QDateTime();
    if (next.isValid() && (next <= now || next.time().second() != 0)) {
        std::abort();
    }
    return 0;
}
