// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthitem.h"
#include "model/health/observedcastle.h"

namespace castello {

/// What has to be done again and again on this computer: etcd snapshots, and exported configs.

inline constexpr int kRenewalDays = 30; ///< before its end a certificate is renewed

/// `last` is invalid when there is none. A little early, so that a timer of the same interval never
/// misses one.
[[nodiscard]] bool isEtcdSnapshotDue(
    const Castle &castle, const QDateTime &last, const QDateTime &now);

[[nodiscard]] QList<HealthItem> upkeepHealth(const ObservedCastle &seen);

} // namespace castello
