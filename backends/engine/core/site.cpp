// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/site.h"

#include <QTimeZone>

namespace castello {

QDateTime wholeSeconds(std::chrono::system_clock::time_point time)
{
    const auto whole = std::chrono::floor<std::chrono::seconds>(time);
    return QDateTime::fromSecsSinceEpoch(whole.time_since_epoch().count(), QTimeZone::UTC);
}

QDateTime Site::now() const
{
    return wholeSeconds(time());
}

SuggestedCommand Site::suggest(Suggestion kind, QStringList arguments) const
{
    return {kind, scope, std::move(arguments)};
}

} // namespace castello
