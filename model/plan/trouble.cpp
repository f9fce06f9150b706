// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/trouble.h"

#include "model/validate/clearsecrets.h"

#include <QJsonArray>

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

bool Trouble::isUnderWay() const
{
    // etcd is Preparing also while it waits for a bootstrap.
    return state == u"ContainerCreating" || state == u"PodInitializing" || state == u"Installing"
        || (part == u"kubelet" && state == u"Preparing");
}

QString Trouble::toString() const
{
    constexpr qsizetype kLongest = 2000;
    const QString said = withoutClearSecrets(words).simplified().left(kLongest);
    QString line = u"%1 [%2]"_s.arg(part, state) + (said.isEmpty() ? said : u": "_s + said);
    return line.removeIf([](QChar letter) { return letter.category() == QChar::Other_Control; });
}

// One that is started again and again spends most of its time as `Running`: then the error before
// that counts. Source: Talos v1.13.9 machined, system/runner/restart.
std::optional<Trouble> TalosService::trouble() const
{
    const bool isRunning = state == u"Running";
    if (state == u"Finished" || state == u"Skipped" || (isRunning && isHealthy.value_or(false))) {
        return std::nullopt;
    }
    for (const Event &event : events | std::views::reverse | std::views::take(isRunning ? 3 : 1)) {
        if (event.message.startsWith(u"Error running")) {
            return Trouble {id, event.state, event.message};
        }
    }
    if (isRunning && !isHealthy.has_value()) {
        return std::nullopt;
    }
    return Trouble {id, state, events.isEmpty() ? healthMessage : events.last().message};
}

QList<Trouble> containerTroubles(const QJsonObject &podStatus)
{
    QList<Trouble> troubles;
    for (const QStringView list : {u"initContainerStatuses", u"containerStatuses"}) {
        for (const QJsonValue container : podStatus[list].toArray()) {
            const QJsonValue state = container[u"state"];
            const QJsonValue why
                = state[u"waiting"].isObject() ? state[u"waiting"] : state[u"terminated"];
            const QString reason = why[u"reason"].toString(u"NotReady"_s);
            if (!container[u"ready"].toBool() && reason != u"Completed"
                && (reason != u"PodInitializing" || troubles.isEmpty())) {
                troubles.append({container[u"name"].toString(),
                    reason,
                    container[u"lastState"][u"terminated"][u"message"].toString(
                        why[u"message"].toString())});
            }
        }
    }
    return troubles;
}

} // namespace castello
