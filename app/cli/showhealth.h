// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "model/health/castleevent.h"

namespace castello::cli {

/// A line each, and below those that need attention what they mean.
void showHealthItems(const Console &console, const QList<HealthItem> &items, const QDateTime &now);

void showEvents(const Console &console, const QList<CastleEvent> &events);

/// What machines, claims and pods use now; of pods only the ten with most memory, unless `isAll`.
void showUsage(const Console &console, QList<UsageSeries> current, bool isAll);
/// One line a point, of those after `since`.
void showUsageOverTime(const Console &console, const UsageSeries &series, qint64 since = 0);

} // namespace castello::cli
