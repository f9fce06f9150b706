// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthitem.h"

namespace castello {

/// How a castle was at one look.
struct HealthReport
{
    QDateTime time {};
    QList<HealthItem> items {}; ///< the worst first, then from the ground up; none = not deployed

    [[nodiscard]] bool needsAttention() const;
    /// Translated, one sentence: that all is well and since when, or what is not.
    [[nodiscard]] QString summary() const;
};

/// The report after `before`. Every item gets its `since`. What was degraded or had failed stays so
/// while it is merely tried again: else every retry would be a recovery and a new alarm. What
/// progresses for too long is degraded.
[[nodiscard]] HealthReport nextReport(
    const HealthReport &before, QList<HealthItem> items, const QDateTime &now);

/// What lies between two reports.
struct HealthChanges
{
    QList<HealthItem> changed; ///< new ones too
    QStringList gone; ///< ids
};
[[nodiscard]] HealthChanges changesBetween(const HealthReport &before, const HealthReport &after);

[[nodiscard]] QJsonObject toJson(const HealthReport &report);
/// As much of it as nextReport needs. What cannot be read is left out.
[[nodiscard]] HealthReport reportFromJson(const QJsonObject &json);

} // namespace castello
