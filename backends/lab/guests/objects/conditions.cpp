// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/conditions.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTimeZone>

namespace castello::lab {

using namespace Qt::StringLiterals;

QString timeText(Scheduler::Time time)
{
    return QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count(), QTimeZone::UTC)
        .toString(Qt::ISODate);
}

QJsonObject withCondition(QJsonObject status, const Condition &condition, Scheduler::Time now)
{
    // Controllers set their conditions at every tick, and most of the time nothing changes.
    const QJsonArray before = status.value("conditions"_L1).toArray();
    if (const QJsonObject last = before.at(before.size() - 1).toObject();
        last["type"_L1] == condition.type && last["status"_L1] == condition.status
        && last["reason"_L1] == condition.reason && last["message"_L1] == condition.message) {
        return status;
    }
    QString since;
    QJsonArray conditions;
    for (const auto old : before) {
        if (old["type"_L1].toString() != condition.type) {
            conditions.append(old);
        } else if (old["status"_L1].toString() == condition.status) {
            since = old["lastTransitionTime"_L1].toString();
        }
    }
    conditions.append(QJsonObject {{u"type"_s, condition.type},
        {u"status"_s, condition.status},
        {u"reason"_s, condition.reason},
        {u"message"_s, condition.message},
        {u"lastTransitionTime"_s, since.isEmpty() ? timeText(now) : since}});
    status["conditions"_L1] = conditions;
    return status;
}

bool isTrue(const QJsonObject &object, const QString &type)
{
    const QJsonValue seen = object["status"_L1]["observedGeneration"_L1];
    if (!seen.isUndefined() && seen != object["metadata"_L1]["generation"_L1]) {
        return false;
    }
    for (const auto condition : object["status"_L1]["conditions"_L1].toArray()) {
        if (condition["type"_L1].toString() == type) {
            return condition["status"_L1].toString() == u"True";
        }
    }
    return false;
}

} // namespace castello::lab
