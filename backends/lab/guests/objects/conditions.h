// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/scheduler.h"

#include <QJsonObject>
#include <QString>

namespace castello::lab {

/// As Kubernetes writes times.
[[nodiscard]] QString timeText(Scheduler::Time time);

struct Condition
{
    QString type = QStringLiteral("Ready");
    QString status; ///< `True`, `False`, `Unknown`
    QString reason;
    QString message;
};

/// The status with the condition in place of an older one of its type; the time of its last change
/// stays while it says the same.
[[nodiscard]] QJsonObject withCondition(
    QJsonObject status, const Condition &condition, Scheduler::Time now);

/// Whether the object's condition is True and about its present generation.
[[nodiscard]] bool isTrue(const QJsonObject &object, const QString &type = QStringLiteral("Ready"));

} // namespace castello::lab
